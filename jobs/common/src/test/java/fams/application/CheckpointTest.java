package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.attribute.FileTime;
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

  private String decide(String record, boolean hasState, boolean hasOffsets, String stamp, String reset) throws Exception {
    Path dir = folder.newFolder().toPath();
    Path run = folder.newFolder().toPath();
    if (!record.equals("-"))
      LocalFiles.replace(dir.resolve(Checkpoint.RECORD), String.format("cluster=%s%nhost=%s%nstart=%s%nstartedAt=%s%n", (Object[]) record.split("/")), false);
    if (hasState) Files.createFile(dir.resolve("state"));
    if (!stamp.equals("-")) LocalFiles.replace(run.resolve("stamp"), dir + "\n" + stamp.replace('/', '\n') + "\n", false);
    if (!reset.equals("-")) LocalFiles.replace(run.resolve("reset"), dir + "\n" + reset.replace('/', '\n') + "\n", false);
    Checkpoint checkpoint = new Checkpoint(new DirectoryStorage(dir), dir.toString(), "a", run.resolve("stamp"));
    checkpoint.resetIfRequested(run.resolve("reset"), checkpoint::eraseDirectory);
    assertFalse(Files.exists(run.resolve("reset")));
    try {
      checkpoint.open("c", hasOffsets);
      return Files.exists(dir.resolve("state")) ? "resumes" : "starts-empty";
    } catch (Hold hold) {
      return hold.problem.label();
    }
  }

  @Test
  public void decidesAsTheTableSays() throws Exception {
    for (String row : Files.readAllLines(Paths.get("../common/src/test/resources/launcher-decisions.txt"))) {
      String[] cells = row.split(" +");
      if (!row.startsWith("#")) assertEquals(row, cells[5], decide(cells[0], cells[1].equals("yes"), cells[2].equals("yes"), cells[3], cells[4]));
    }
  }

  private String decideOnNewHost(StateMarker marker, String stamp) throws Exception {
    Path dir = folder.newFolder().toPath();
    Path file = folder.newFolder().toPath().resolve("stamp");
    if (stamp != null) LocalFiles.replace(file, dir + "\n" + stamp, false);
    Checkpoint checkpoint = new Checkpoint(new DirectoryStorage(dir), dir.toString(), "a", file);
    try {
      checkpoint.requireNoLostState(marker, false);
      checkpoint.open("c", false);
      return "starts";
    } catch (Hold hold) {
      return hold.problem.label();
    }
  }

  @Test
  public void holdsForLostStateOnlyIfThereMayHaveBeenAny() throws Exception {
    assertEquals("missing", decideOnNewHost(StateMarker.STATEFUL, null));
    assertEquals("starts", decideOnNewHost(StateMarker.STATEFUL, "fresh\n"));
    assertEquals("starts", decideOnNewHost(StateMarker.UNKNOWN, null));
    for (String stamp : new String[] {"", "lost\nmoved\n"}) {
      assertEquals("starts", decideOnNewHost(StateMarker.STATELESS, stamp));
      assertEquals("missing", decideOnNewHost(StateMarker.UNKNOWN, stamp));
      assertEquals("missing", decideOnNewHost(StateMarker.STATEFUL, stamp));
    }
    for (String stamp : new String[] {"s1\n", "none\nmoved\n"}) assertEquals("missing", decideOnNewHost(StateMarker.STATELESS, stamp));
  }

  @Test
  public void missesTheFilesOfAProgramUnlessItDeletesItsOwn() throws Exception {
    Path dir = folder.newFolder().toPath();
    Checkpoint checkpoint = new Checkpoint(new DirectoryStorage(dir), dir.toString(), "a", folder.newFolder().toPath().resolve("stamp"));
    checkpoint.open("c", false);
    checkpoint.requireFiles(false, null);
    checkpoint.noteFiles(true);
    checkpoint.requireFiles(true, null);
    assertEquals(Hold.Problem.MISSING, assertThrows(Hold.class, () -> checkpoint.requireFiles(false, null)).problem);
    checkpoint.noteFiles(false);
    checkpoint.noteFiles(true);
    checkpoint.requireFiles(false, null);
  }

  @Test
  public void countsNeitherItsOwnRecordNorACacheAsState() throws Exception {
    Path dir = folder.newFolder().toPath();
    Files.createFile(dir.resolve(Checkpoint.RECORD));
    Path cache = Files.createDirectories(dir.resolve("streams/totals"));
    Files.createFile(cache.resolve("kafka-streams-process-metadata"));
    Files.createFile(cache.resolve("store"));
    Files.createSymbolicLink(dir.resolve("link"), cache);
    for (String name : new String[] {"app.pid", "app.log", "app.log.1"}) Files.createFile(dir.resolve(name));
    assertFalse(StateMarker.hasStateIn(dir, false));
    assertTrue(StateMarker.hasStateIn(dir, true));
    Files.createFile(dir.resolve("streams/own.db"));
    assertTrue(StateMarker.hasStateIn(dir, false));
  }

  @Test
  public void aResetRequestOfTheEarlierFormatCountsFromWhenItWasWritten() throws Exception {
    for (long writtenAt : new long[] {1000, System.currentTimeMillis() + 600_000}) {
      Checkpoint checkpoint = movedCheckpoint("b", null);
      Path request = folder.newFile().toPath();
      LocalFiles.replace(request, checkpoint.location() + "\n", false);
      Files.setLastModifiedTime(request, FileTime.fromMillis(writtenAt));
      checkpoint.resetIfRequested(request, checkpoint::eraseDirectory);
      assertEquals(writtenAt == 1000, checkpoint.storage().names().contains("state"));
    }
  }

  @Test
  public void refusesACheckpointFromBeforeTheLastStart() throws Exception {
    for (Checkpoint checkpoint : new Checkpoint[] {movedCheckpoint("a", "later"), movedCheckpoint("b", "later"), movedCheckpoint("a", "lost")})
      assertTrue(assertThrows(Hold.class, () -> checkpoint.open("cluster", false)).getMessage().contains("is outdated"));
  }

  @Test
  public void refusesACheckpointThatHasMissedAFailoverUntilItIsReset() throws Exception {
    Path dir = folder.newFolder().toPath();
    Path run = folder.newFolder().toPath();
    Checkpoint checkpoint = new Checkpoint(new DirectoryStorage(dir), dir.toString(), "a", run.resolve("app-a.checkpoint"));
    checkpoint.open("c", false);
    Files.createFile(dir.resolve("state"));
    LocalFiles.replace(run.resolve("app-a.failovers"), "1\n", false);
    assertEquals(Hold.Problem.LEFT_BEHIND, assertThrows(Hold.class, () -> checkpoint.open("c", false)).problem);
    LocalFiles.replace(run.resolve("reset"), dir + "\n\n" + Long.MAX_VALUE + "\n", false);
    checkpoint.resetIfRequested(run.resolve("reset"), checkpoint::eraseDirectory);
    checkpoint.open("c", false);
    Files.createFile(dir.resolve("state"));
    checkpoint.open("c", false);
  }

  @Test
  public void dropsARequestForACheckpointWithTheHeartbeatOfAnotherCluster() throws Exception {
    Checkpoint checkpoint = movedCheckpoint("b", null);
    Heartbeat production = new Heartbeat(checkpoint, 0);
    production.write();
    Path request = folder.newFile().toPath();
    new Heartbeat(checkpoint, 1).requireNoneOfOtherCluster("drill", request);
    Thread writer = new Thread(() -> {
      while (Files.exists(request)) Threads.quietly(production::write);
    });
    writer.setDaemon(true);
    writer.start();
    new Heartbeat(checkpoint, 1000).requireNoneOfOtherCluster("cluster", request);
    assertTrue(Files.exists(request));
    assertEquals(Hold.Problem.IN_USE, assertThrows(Hold.class, () -> new Heartbeat(checkpoint, 2000).requireNoneOfOtherCluster("drill", request)).problem);
    assertFalse(Files.exists(request));
    writer.join(60_000);
  }

  @Test
  public void takesACurrentCopyAndKeepsItAfterARestart() throws Exception {
    for (Checkpoint checkpoint : new Checkpoint[] {movedCheckpoint("b", null), movedCheckpoint("b", "lost")}) {
      assertTrue(checkpoint.open("cluster", false));
      assertFalse(checkpoint.open("cluster", false));
    }
  }
}
