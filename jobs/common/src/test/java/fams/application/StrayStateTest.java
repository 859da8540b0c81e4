package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;

import fams.streaming.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class StrayStateTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private LaunchSettings settings;
  private Path checkpoint;
  private Path tmp;
  private long clockMs;

  @Before
  public void install() throws IOException {
    checkpoint = folder.newFolder("checkpoint").toPath();
    tmp = folder.newFolder("tmp").toPath();
    settings = Installation.in(folder.newFolder("cluster", "run"), "name=billing", "checkpoint=" + checkpoint, "arg.0=count.json");
    write(settings.code().resolve("app/main.py"));
    write(settings.version().resolve("shipped/code/app/main.py"));
  }

  private Path write(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.setLastModifiedTime(Files.write(file, "1".getBytes(StandardCharsets.UTF_8)), FileTime.fromMillis(clockMs += 1000));
  }

  private SupersededFile start() throws IOException {
    SupersededFile superseded = new SupersededFile(settings);
    superseded.beforeStart(null);
    return superseded;
  }

  @Test
  public void reportsAFileThatWasBegunAnewUntilTheEarlierOneIsGone() throws IOException {
    for (Path directory : Arrays.asList(settings.code().resolve("app"), checkpoint)) {
      Path earlier = write(settings.code().resolve("former/state.json"));
      SupersededFile superseded = start();
      Path current = write(directory.resolve("state.json"));
      assertEquals(Arrays.asList(earlier.toString(), current.toString()), superseded.look(null));
      assertEquals(Arrays.asList(earlier.toString(), current.toString()), start().look(null));
      Files.delete(earlier);
      assertNull(superseded.look(null));
      Files.delete(current);
    }
  }

  @Test
  public void acceptsFilesThatOnlyShareAName() throws IOException {
    Path used = write(settings.code().resolve("state.json"));
    for (String name : Arrays.asList("job.log", "out/monday/sums.csv")) write(settings.code().resolve(name));
    SupersededFile superseded = start();
    write(used);
    for (String name : Arrays.asList("app/state.json", "app/job.log", "out/tuesday/sums.csv")) write(settings.code().resolve(name));
    write(checkpoint.resolve("main.py"));
    assertNull(superseded.look(null));
  }

  private String lostBy(StrayState stray, Path elsewhere) throws IOException {
    stray.look(elsewhere != null && Files.exists(elsewhere) ? elsewhere.toString() : null);
    Json state = new Json();
    stray.describe(state);
    return state.toString().contains("lostFile") ? state.toString().replaceFirst(".*\"path\":\"([^\"]*).*", "$1") : null;
  }

  /** @return the file that the run reports as lost */
  private String runWriting(Path file) throws IOException {
    StrayState stray = new StrayState(settings, tmp);
    stray.beforeStart(null);
    stray.look(Files.exists(file) && !file.startsWith(tmp) ? file.toString() : null);
    write(file);
    return lostBy(stray, file.startsWith(tmp) ? null : file);
  }

  @Test
  public void reportsATemporaryFileThatHasGoneUntilThatIsAccepted() throws IOException {
    Path file = tmp.resolve("count.json");
    assertNull(runWriting(file));
    Files.delete(file);
    assertEquals(file.toString(), runWriting(file));
    assertEquals(file.toString(), runWriting(file));
    Files.delete(settings.runFile("lost-file"));
    assertNull(runWriting(file));
  }

  @Test
  public void missesNoTemporaryFileThatTheProgramHasDeletedOrDoesNotName() throws IOException {
    StrayState stray = new StrayState(settings, tmp);
    stray.beforeStart(null);
    Path other = write(tmp.resolve("other.json"));
    Path own = write(tmp.resolve("count.json"));
    stray.look(null);
    Files.delete(own);
    stray.look(null);
    Files.delete(other);
    assertNull(runWriting(own));
  }

  @Test
  public void missesTheFileOfAScheduledProgramOnceAndThenOnlyIfItHasOutlastedARun() throws IOException {
    for (Path file : Arrays.asList(tmp.resolve("count.json"), folder.newFolder("home").toPath().resolve("count.json"))) {
      settings = Installation.in(folder.newFolder().toPath().resolve("run").toFile(), "name=billing", "checkpoint=" + checkpoint, "arg.0=count.json", "everyMs=1000");
      assertNull(runWriting(file));
      Files.delete(file);
      assertEquals(file.toString(), runWriting(file));
      Files.delete(settings.runFile("lost-file"));
      Files.delete(file);
      for (int run = 0; run < 2; run++) {
        assertNull(runWriting(file));
        Files.delete(file);
      }
      assertNull(runWriting(file));
      assertNull(runWriting(file));
      Files.delete(file);
      assertEquals(file.toString(), lostBy(new StrayState(settings, tmp), null));
      assertEquals(file.toString(), runWriting(file));
    }
  }
}
