package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;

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

  private TemporaryFile startWithTemporary() throws IOException {
    TemporaryFile temporary = new TemporaryFile(settings, tmp);
    temporary.beforeStart();
    return temporary;
  }

  @Test
  public void reportsATemporaryFileThatHasGoneBetweenTwoRuns() throws IOException {
    TemporaryFile first = startWithTemporary();
    Path file = write(tmp.resolve("count.json"));
    first.look();
    assertNull(startWithTemporary().lost());
    Files.delete(file);
    TemporaryFile second = startWithTemporary();
    write(file);
    second.look();
    assertEquals(file.toString(), second.lost());
    assertNull(startWithTemporary().lost());
  }

  @Test
  public void missesNoTemporaryFileThatTheProgramHasDeletedOrDoesNotName() throws IOException {
    TemporaryFile temporary = startWithTemporary();
    Path other = write(tmp.resolve("other.json"));
    Path own = write(tmp.resolve("count.json"));
    temporary.look();
    Files.delete(own);
    temporary.look();
    Files.delete(other);
    assertNull(startWithTemporary().lost());
  }
}
