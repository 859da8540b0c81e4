package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class FailingLoopTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final FailingLoop loop = new FailingLoop();
  private final OutputTail tail = new OutputTail();
  private Path script;
  private Path sleep;
  private long faults;
  private long ms;

  @Before
  public void start() throws IOException {
    script = process("dash");
    sleep = process("sleep");
  }

  private Path process(String name) throws IOException {
    Path process = folder.newFolder().toPath();
    Files.createSymbolicLink(process.resolve("exe"), Paths.get("/bin", name));
    LocalFiles.replace(process.resolve("comm"), name + "\n", false);
    LocalFiles.replace(process.resolve("stat"), "1 (a b) S 0 0 0 0 0 0 0 0 0\n", false);
    return process;
  }

  private String poll(Path... children) {
    List<Path> all = new ArrayList<>(Arrays.asList(children));
    all.add(script);
    return loop.observe(script, all, ms += 2000, tail);
  }

  private void collectChild(String... output) throws IOException {
    for (String line : output) tail.add(line);
    LocalFiles.replace(script.resolve("stat"), "1 (a b) S 0 0 0 0 0 0 0 " + ++faults + " 0\n", false);
  }

  /** The worker is seen, prints and ends, and the script sleeps. */
  private String rounds(int count, String... output) throws IOException {
    String found = null;
    for (int i = 0; i < count; i++) {
      collectChild("starting");
      poll(process("python3"));
      collectChild(output);
      poll(sleep);
      found = poll(sleep);
    }
    return found;
  }

  @Test
  public void reportsThreeFailuresInARowUntilARoundSucceeds() throws IOException {
    assertNull(rounds(2, "KeyError: 1", "restarting"));
    assertEquals("{\"failures\":3,\"cause\":\"KeyError: 1\"}", rounds(1, "KeyError: 1", "restarting"));
    assertNull(rounds(1, "done"));
    assertNull(rounds(2, "KeyError: 1"));
  }

  @Test
  public void knowsTheLastWordsOfOtherPrograms() throws IOException {
    String[][] outputs = {{"run.sh: 3: worker: not found"}, {"Killed"}, {"level=ERROR no config"}, {"Error: ENOENT", "errno: -2,", "code: 'ENOENT'", "}", "Node.js v26.10.0"}};
    for (String[] output : outputs) {
      assertNotNull(output[0], rounds(3, output));
      assertNull(rounds(3, "5 records, 0 errors, 0 failed"));
    }
  }

  @Test
  public void endsOnceTheWorkerStaysUp() throws IOException {
    assertNotNull(rounds(3, "KeyError: 1"));
    Path worker = process("python3");
    for (int i = 0; i < 15; i++) poll(worker);
    assertNull(poll(worker));
  }

  @Test
  public void endsOnceTheRoundsAreSilent() throws IOException {
    assertNotNull(rounds(3, "KeyError: 1"));
    for (int i = 0; i < 3; i++) {
      collectChild();
      poll(sleep);
    }
    assertNull(poll(sleep));
  }

  @Test
  public void leavesAProgramAloneThatLogsTheErrorsOfItsTools() throws IOException {
    script = process("python3");
    assertNull(rounds(5, "KeyError: 1"));
  }
}
