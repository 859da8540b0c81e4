package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class WorkersTest {
  private static final String ONE_FOR_40_S = "{\"count\":1,\"ms\":40000}";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Workers workers = new Workers();
  private final List<Path> processes = new ArrayList<>();
  private long ms;
  private boolean hasException;

  private Path process(int pid) {
    return folder.getRoot().toPath().resolve(Integer.toString(pid));
  }

  private void start(int pid, int parent, String name) throws IOException {
    Files.createSymbolicLink(Files.createDirectory(process(pid)).resolve("exe"), Paths.get("/bin", name));
    writeStat(pid, "S " + parent, 0);
    processes.add(process(pid));
  }

  private void writeStat(int pid, String stateAndParent, int status) throws IOException {
    LocalFiles.replace(process(pid).resolve("stat"), pid + " (a b) " + stateAndParent + String.join("", Collections.nCopies(47, " 0")) + " " + status + "\n", false);
  }

  private void end(int pid) {
    processes.remove(process(pid));
  }

  private String after(int seconds) {
    String lost = null;
    for (int i = 0; i < seconds; i += 2) lost = workers.observe(process(1), processes, ms += 2000, hasException);
    return lost;
  }

  private void startTwoWorkers() throws IOException {
    start(1, 0, "dash");
    start(2, 1, "python3");
    start(3, 1, "node");
    assertNull(after(600));
  }

  @Test
  public void reportsAWorkerOfAScriptUntilAnotherTakesItsPlace() throws IOException {
    startTwoWorkers();
    end(3);
    assertEquals(ONE_FOR_40_S, after(40));
    start(4, 1, "node");
    assertNull(after(60));
    end(4);
    assertEquals(ONE_FOR_40_S, after(40));
  }

  @Test
  public void reportsAWorkerThatHasFailedAtOnceAndWasNotCollected() throws IOException {
    start(1, 0, "python3");
    start(2, 1, "python3");
    start(3, 1, "python3");
    start(4, 1, "sleep");
    writeStat(3, "Z 1", 256);
    writeStat(4, "Z 1", 0);
    assertEquals(ONE_FOR_40_S, after(40));
    end(3);
    assertNull(after(2));
  }

  @Test
  public void reportsAWorkerOfAScriptThatEndsSoonWithAnException() throws IOException {
    start(1, 0, "dash");
    start(2, 1, "python3");
    start(3, 1, "python3");
    after(2);
    end(3);
    hasException = true;
    assertEquals(ONE_FOR_40_S, after(40));
  }

  @Test
  public void findsTheWorkersOfAForkServerBehindAStartScript() throws IOException {
    start(1, 0, "bash");
    start(2, 1, "python3");
    start(3, 2, "python3");
    start(4, 3, "python3");
    start(5, 3, "python3");
    after(100);
    end(4);
    assertEquals(ONE_FOR_40_S, after(40));
  }

  @Test
  public void ignoresTasksThatStartLaterOrEndSoon() throws IOException {
    start(1, 0, "dash");
    start(2, 1, "python3");
    start(3, 1, "curl");
    after(50);
    end(3);
    assertNull(after(100));
    start(4, 1, "gzip");
    after(100);
    end(4);
    assertNull(after(100));
  }

  @Test
  public void ignoresAStepBeforeTheServiceAndAPoolThatWasClosed() throws IOException {
    start(1, 0, "python3");
    start(2, 1, "psql");
    after(20);
    end(2);
    start(3, 1, "python3");
    LocalFiles.replace(process(3).resolve("cmdline"), "python3\0-c\0from multiprocessing.resource_tracker import main", false);
    start(4, 1, "python3");
    start(5, 1, "python3");
    after(30);
    end(4);
    after(10);
    end(5);
    assertNull(after(100));
  }

  @Test
  public void ignoresAStepBesideAHelperOnceTheScriptHasBecomeTheService() throws IOException {
    startTwoWorkers();
    end(3);
    Files.delete(process(1).resolve("exe"));
    Files.createSymbolicLink(process(1).resolve("exe"), Paths.get("/bin/java"));
    assertNull(after(100));
  }

  @Test
  public void ignoresTheProcessesOfATool() throws IOException {
    start(1, 0, "node");
    start(2, 1, "chromium");
    start(3, 2, "chromium");
    start(4, 2, "chromium");
    after(100);
    end(4);
    assertNull(after(100));
  }
}
