package fams.storage;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class SharedPathsTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private final SharedPaths paths = new SharedPaths();

  @Test
  public void rejectsADirectoryThatTheDriverDoesNotSeeAndLeavesNothing() {
    Path file = folder.getRoot().toPath().resolve("report/_temporary/0/part-0");
    String message = assertThrows(IOException.class, () -> paths.require(file, "h2", (marker, problem) -> false)).getMessage();
    assertTrue(message, message.contains("/report: that is its local disk") && message.contains("spark.storage"));
    assertEquals(0, folder.getRoot().list().length);
  }

  @Test
  public void asksOnceForADirectoryAndThoseBelowIt() throws IOException {
    paths.require(folder.getRoot().toPath().resolve("part-0"), "h2", (marker, problem) -> Files.exists(marker));
    paths.require(folder.newFolder().toPath().resolve("part-1"), "h2", (marker, problem) -> false);
  }
}
