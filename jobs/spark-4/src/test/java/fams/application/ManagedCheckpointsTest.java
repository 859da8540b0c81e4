package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class ManagedCheckpointsTest {
  private static final String MANAGED = "/managed/java.io.tmpdir/q/";
  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private Path root;
  private Storage files;
  private Places places;
  private Checkpoint checkpoint;
  private String temporary;

  @Before
  public void createDirectories() throws IOException {
    root = folder.newFolder().toPath().toRealPath();
    files = new DirectoryStorage(root);
    places = new Places(root + "/own", root + "/code", root + "/work", null);
    temporary = root + "/scratch/q";
  }

  /** A new process, with the record that is on the disk. */
  private ManagedCheckpoints start() throws Exception {
    checkpoint = new Checkpoint(files.child("own"), root + "/own", "a", root.resolve("stamp"));
    checkpoint.open("cluster", false);
    return new ManagedCheckpoints(checkpoint, places, root + "/scratch", "/run/shared");
  }

  private String locate(String location, String name) throws Exception {
    return start().locate(new ManagedCheckpoints.Request(location, name, "foreach-orders")).replace(root + "/own", "");
  }

  private void writeTemporaryQuery(String id) throws IOException {
    files.write("scratch/q/metadata", "{\"id\":\"" + id + "\"}");
    for (String name : List.of("offsets/4", "commits/4", "state/0/0/5.delta", "part-0.parquet")) files.write("scratch/q/" + name, id);
  }

  private void record(String key, String value) throws Exception {
    start();
    checkpoint.replaceSection(key, Map.of("", value));
  }

  private void recordTemporaryQuery() throws Exception {
    record(QueryRecords.prefixOf(places.placeOf(temporary)) + QueryRecords.ID, "q1");
  }

  private void assertMoved() throws Exception {
    assertEquals(MANAGED, locate(temporary, null) + "/");
    assertEquals("q1", files.read("own" + MANAGED + "state/0/0/5.delta"));
    assertEquals(4, places.checkpointAt(MANAGED).lastCommitted());
  }

  /** These places are stored state. */
  @Test
  public void aQueryGetsTheSamePlaceAtEachStart() throws Exception {
    assertEquals("/managed/unnamed/foreach-orders", locate(null, null));
    assertEquals("/managed/unnamed/foreach-orders", locate(null, "run-1767225600"));
    assertEquals("/managed/named/totals", locate(null, "totals"));
    assertEquals("/managed/named/totals", locate("/tmp/tmpk3_x9a0z", "totals"));
    assertEquals("/managed/var/tmp/fams-ops-test/totals", locate("/var/tmp/fams-ops-test/totals", "totals"));
  }

  @Test
  public void aDurableLocationStays() throws Exception {
    for (String location : List.of("/data/q", "/tmpfiles/q", "/run/shared/q", "s3a://bucket/tmp/q", root + "/work/q"))
      assertEquals(location, locate(location, null));
  }

  @Test
  public void aNameIsNoPath() throws Exception {
    assertEquals(4, locate(null, "../../a").split("/").length);
    assertNotEquals(locate(null, "a/b"), locate(null, "a b"));
  }

  @Test
  public void twoQueriesThatLookAlikeAreRefused() throws Exception {
    ManagedCheckpoints managed = start();
    managed.locate(new ManagedCheckpoints.Request(null, null, "foreach-orders"));
    managed.locate(new ManagedCheckpoints.Request(null, null, "kafka-orders"));
    assertThrows(ManagedCheckpoints.AmbiguousQueryException.class, () -> managed.locate(new ManagedCheckpoints.Request(null, null, "foreach-orders")));
  }

  @Test
  public void aRecordedCheckpointMovesWithItsRecordAndLeavesOtherFiles() throws Exception {
    writeTemporaryQuery("q1");
    recordTemporaryQuery();
    assertMoved();
    assertEquals(List.of(MANAGED), QueryRecords.placesIn(checkpoint.section("").keySet()));
    assertEquals(List.of("part-0.parquet"), files.child("scratch/q").files());
  }

  @Test
  public void aMoveThatWasInterruptedAfterTheCopySurvivesAReboot() throws Exception {
    writeTemporaryQuery("q1");
    recordTemporaryQuery();
    assertMoved();
    recordTemporaryQuery();
    files.delete("scratch");
    assertMoved();
    assertEquals(List.of(MANAGED), QueryRecords.placesIn(checkpoint.section("").keySet()));
  }

  @Test
  public void aRestoredCheckpointReplacesTheManagedOne() throws Exception {
    record(QueryRecords.prefixOf(MANAGED) + QueryRecords.ID, "later");
    files.write("own" + MANAGED + "commits/9", "");
    writeTemporaryQuery("q1");
    recordTemporaryQuery();
    assertMoved();
  }

  @Test
  public void anUnknownCheckpointIsCopiedAndKept() throws Exception {
    writeTemporaryQuery("q1");
    assertMoved();
    assertEquals("q1", files.read("scratch/q/commits/4"));
  }

  @Test
  public void aLostOrReplacedCheckpointIsLeftForTheGuards() throws Exception {
    recordTemporaryQuery();
    assertEquals(temporary, locate(temporary, null));
    writeTemporaryQuery("other");
    assertEquals(temporary, locate(temporary, null));
  }

  @Test
  public void aCheckpointThatAResetHasMissedIsLeftForTheGuards() throws Exception {
    writeTemporaryQuery("q1");
    record(Checkpoint.RESET, "true");
    assertEquals(temporary, locate(temporary, null));
  }
}
