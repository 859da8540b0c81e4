package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class FileElsewhereTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path home;
  private LaunchSettings settings;
  private long clockMs;

  @Before
  public void install() throws IOException {
    home = folder.newFolder("home").toPath();
    settings = Installation.in(folder.newFolder("cluster", "run"), "name=billing");
    write(settings.code().resolve("main.py"), "open('state.json'); open('seen.txt'); open('job.log'); open('offset.txt'); open('~/count'); config; f'{name}-orders-{partition}.cursor'");
  }

  private void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.write(file, text.getBytes(StandardCharsets.UTF_8)), FileTime.fromMillis(clockMs += 1000));
  }

  private FileElsewhere start() throws IOException {
    FileElsewhere elsewhere = new FileElsewhere(settings, new Processes("NO_SUCH_VARIABLE=1", false), home, Arrays.asList(folder.getRoot().toPath().resolve("srv")));
    elsewhere.beforeStart();
    return elsewhere;
  }

  private String foundAfter(Path file, String... contents) throws IOException {
    FileElsewhere elsewhere = start();
    for (String content : contents) {
      write(file, content);
      elsewhere.look();
    }
    return elsewhere.path();
  }

  private void assertFound(Path file, String... contents) throws IOException {
    assertEquals(file.toString(), foundAfter(file, contents));
    Files.delete(file);
  }

  @Test
  public void findsAFileThatTheProgramNamesAndWrites() throws IOException {
    assertFound(home.resolve(".local/share/shop/state.json"), "{}\n");
    assertFound(home.resolve("offset.txt"), "1\n");
    assertFound(home.resolve("seen.txt"), "1\n", "1\n2\n");
    assertFound(home.resolve("count"), "1");
  }

  @Test
  public void findsANameThatIsPutTogether() throws IOException {
    assertFound(home.resolve("billing-orders-3.cursor"), "1");
    assertNull(foundAfter(home.resolve("mailer-orders-3.cursor"), "1"));
  }

  @Test
  public void ignoresTheCheckpointOfAnotherApplication() throws IOException {
    Path checkpoint = folder.getRoot().toPath().resolve("srv/checkpoints/shop/totals");
    write(checkpoint.resolve(Checkpoint.RECORD), "format=1");
    assertNull(foundAfter(checkpoint.resolve("state.json"), "{}"));
  }

  @Test
  public void ignoresANewNodeAndTheConfigOfAnotherProgram() throws IOException {
    write(settings.code().resolve("more.py"), "fams-ops orders own.conf");
    assertNull(foundAfter(home.resolve("kafka-controller/fams-ops.json"), "{}"));
    assertNull(foundAfter(home.resolve("orders.conf"), "1"));
  }

  @Test
  public void looksInTheSharedDirectories() throws IOException {
    assertFound(folder.getRoot().toPath().resolve("srv/shop/state.json"), "{}");
  }

  @Test
  public void looksWhereTheArgumentsAndVariablesPoint() {
    String text = "arg.0=--data=/srv/a\narg.1=/tmp/b\narg.2=http://c/d\ncommand.0=/usr/bin/node\nexport PATH='/bin'\nexport DB='/srv/e.db'\n";
    assertEquals("[/srv/a, /srv/e.db]", FileElsewhere.pathsIn(text).toString());
  }

  @Test
  public void findsANameInAJar() throws IOException {
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(settings.code().resolve("job.jar")))) {
      jar.putNextEntry(new ZipEntry("Job.class"));
      jar.write(new byte[(1 << 16) - 4]);
      jar.write("totals.ser".getBytes(StandardCharsets.UTF_8));
    }
    assertFound(home.resolve("totals.ser"), "1");
  }

  @Test
  public void ignoresLogsAndTheFilesOfOthers() throws IOException {
    write(home.resolve("state.json"), "{}");
    assertNull(foundAfter(home.resolve("job.log"), "1\n"));
    assertNull(foundAfter(home.resolve("notes.json"), "1", "2"));
    assertNull(foundAfter(home.resolve(".kube/config"), "1", "2"));
    assertNull(foundAfter(home.resolve(".cache/state.json"), "1", "2"));
  }

  @Test
  public void ignoresTheNamesakeOfAFileThatTheProgramWritesInItsOwnDirectory() throws IOException {
    Path own = folder.newFolder("checkpoint").toPath().resolve("state.json");
    settings = Installation.in(folder.newFolder("other", "run"), "name=billing", "checkpoint=" + own.getParent(), "arg.0=state.json");
    Path other = home.resolve("agent/state.json");
    FileElsewhere elsewhere = start();
    write(own, "from an earlier version");
    write(other, "1");
    elsewhere.look();
    assertEquals(other.toString(), elsewhere.path());
    Files.setLastModifiedTime(own, FileTime.fromMillis(System.currentTimeMillis()));
    for (String content : Arrays.asList("2", "3")) {
      write(other, content);
      elsewhere.look();
      assertNull(elsewhere.path());
    }
  }

  @Test
  public void remembersItUntilItIsGone() throws IOException {
    Path file = home.resolve("state.json");
    foundAfter(file, "{}");
    assertEquals(file.toString(), start().path());
    Files.delete(file);
    assertNull(start().path());
  }
}
