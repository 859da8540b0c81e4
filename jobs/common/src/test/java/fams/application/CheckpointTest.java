package fams.application;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class CheckpointTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /**
   * The checkpoint that `lastUser` has written, after a move to host a.
   * @param start the id that the move takes along; null for that of the last start
   */
  private Checkpoint movedCheckpoint(String lastUser, String start) throws Exception {
    Path dir = folder.newFolder().toPath();
    Path stamp = folder.newFolder().toPath().resolve("stamp");
    Checkpoint before = new Checkpoint(new DirectoryStorage(dir), dir.toString(), lastUser, stamp);
    before.open("cluster", false);
    Files.createFile(dir.resolve("state"));
    before.requireOwnership();
    LocalFiles.replace(stamp, (start == null ? LocalFiles.read(stamp) : dir + "\n" + start + "\n") + "moved\n", false);
    return new Checkpoint(new DirectoryStorage(dir), dir.toString(), "a", stamp);
  }

  @Test
  public void refusesACheckpointFromBeforeTheLastStart() throws Exception {
    for (Checkpoint checkpoint : new Checkpoint[] {movedCheckpoint("a", "later"), movedCheckpoint("b", "later"), movedCheckpoint("a", "lost")})
      assertTrue(assertThrows(Hold.class, () -> checkpoint.open("cluster", false)).getMessage().contains("is outdated"));
  }

  @Test
  public void takesACurrentCopyAndKeepsItAfterARestart() throws Exception {
    for (Checkpoint checkpoint : new Checkpoint[] {movedCheckpoint("b", null), movedCheckpoint("b", "lost")}) {
      assertTrue(checkpoint.open("cluster", false));
      assertFalse(checkpoint.open("cluster", false));
    }
  }
}
