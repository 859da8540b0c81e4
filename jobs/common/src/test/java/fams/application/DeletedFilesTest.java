package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class DeletedFilesTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path state;
  private Path process;
  private DeletedFiles files;

  @Before
  public void createDirectories() throws IOException {
    state = folder.newFolder().toPath().toRealPath();
    process = folder.newFolder().toPath();
    Files.createDirectories(process.resolve("fd"));
    LocalFiles.replace(Files.createDirectories(process.resolve("fdinfo")).resolve("3"), "flags:\t02\n", false);
    files = new DeletedFiles(Collections.singletonList(state));
  }

  private void observe(String openFile, long ms) throws IOException {
    Files.deleteIfExists(process.resolve("fd/3"));
    Files.createSymbolicLink(process.resolve("fd/3"), Paths.get(openFile));
    files.observe(Collections.singletonList(process), ms);
  }

  private Path openAndDelete(String name) throws IOException {
    Path file = Files.createFile(state.resolve(name));
    observe(file.toString(), 0);
    Files.delete(file);
    observe(file + " (deleted)", 2000);
    return file;
  }

  @Test
  public void reportsAFileUntilTheProgramClosesIt() throws IOException {
    Path file = openAndDelete("state.db");
    assertTrue(files.hasAny());
    assertNull(files.lasting(4000));
    observe(file + " (deleted)", 12_000);
    files.observe(Collections.emptyList(), 14_000);
    assertEquals(file.toString(), files.lasting(14_000));
    observe("/dev/null", 16_000);
    assertFalse(files.hasAny());
  }

  @Test
  public void ignoresLogsAndTemporaryFiles() throws IOException {
    openAndDelete("application.log");
    assertFalse(files.hasAny());
    observe(state.resolve("tmp1") + " (deleted)", 4000);
    assertFalse(files.hasAny());
  }
}
