package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class CheckpointChangesTest {
  private static final String RECORD = "cluster=old\nhost=a\nstart=s1\nstartedAt=10\nversion=v1\nquery.work\\:/q/\\:id=q1\nquery.work\\:/q/\\:topic.t=X\n";
  /** Adds 100 to the offsets up to 500. */
  private static final String MOVE = "{'kind':'move','id':'m','topic':'t','fromTopicId':'X','toTopicId':'Y','partitions':{'0':[[0,500,100,500]]}}";
  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private Path root;
  private Storage files;
  private Places places;
  private Checkpoint checkpoint;
  private CheckpointChanges changes;
  private QueryCheckpoint query;

  @Before
  public void writeCheckpoint() throws IOException {
    root = folder.newFolder().toPath();
    files = new DirectoryStorage(root);
    places = new Places(root + "/own", root + "/code", root + "/work", null);
    checkpoint = new Checkpoint(files.child("own"), root + "/own", "a", root.resolve("stamp"));
    changes = new CheckpointChanges(checkpoint, places);
    query = places.checkpointAt("work:/q/");
    files.write("own/" + Checkpoint.RECORD, RECORD);
    writeQuery("work/q", 2);
    files.write("work/q/part-0.parquet", "");
  }

  /** Batch N ends at offset 10 N. The batch after the last is planned, and has written its state. */
  private void writeQuery(String dir, int last) throws IOException {
    files.write(dir + "/metadata", "{\"id\":\"q1\"}");
    for (int batch = 0; batch <= last + 1; batch++) {
      files.write(dir + "/offsets/" + batch, "v1\n{}\n7\n{\"t\":{\"0\":" + 10 * batch + "}}");
      files.write(dir + "/state/0/0/" + (batch + 1) + ".delta", "");
      if (batch <= last) files.write(dir + "/commits/" + batch, "");
    }
  }

  private void apply(String... requested) throws Exception {
    files.write("changes", ("{'format':1,'clusterId':'new','changes':[" + String.join(",", requested) + "]}").replace('\'', '"'));
    changes.apply(root.resolve("changes"));
    assertFalse(Files.exists(root.resolve("changes")));
  }

  private long offset() throws IOException {
    return query.positionsAfter(query.lastCommitted()).get(0).path("t").path("0").asLong();
  }

  private String recorded(String key) throws IOException {
    return checkpoint.read().getProperty("query.work:/q/:" + key);
  }

  private String install() throws IOException {
    String from = "own/.fams-ops-incoming/1";
    files.write(from + "/" + Checkpoint.RECORD, RECORD);
    writeQuery(from + "/q", 1);
    return "{'kind':'install','id':'i','chosen':{'start':'s1','at':20},'from':'" + root.resolve(from) + "','queries':{'work:/q/':'" + root.resolve(from) + "/q'}}";
  }

  @Test
  public void aRequestFromBeforeTheLastFailoverIsDiscarded() throws Exception {
    files.write(Checkpoint.FAILOVERS, "1\n");
    apply(install());
    assertEquals(20, offset());
    assertEquals(Hold.Problem.LEFT_BEHIND, assertThrows(Hold.class, () -> checkpoint.open("old", true)).problem);
  }

  @Test
  public void aMoveDiscardsTheUncommittedBatchAndKeepsTheOriginal() throws Exception {
    apply(MOVE);
    assertEquals("v1\n{}\n7\n{\"t\":{\"0\":120}}", files.read("work/q/offsets/2"));
    assertEquals(List.of("Y", query.id()), List.of(recorded("topic.t"), recorded("id")));
    assertNotEquals("q1", query.id());
    assertEquals(List.of("metadata", "offsets/2", "offsets/3", "state/0/0/4.delta"), files.child("work/q/.fams-ops-original/m").files());
    assertEquals(2, query.lastPlanned());
    checkpoint.open("new", true);
  }

  @Test
  public void aMoveWithinOneTopicCountsOnceHoweverOftenItIsRepeated() throws Exception {
    String move = MOVE.replace("'Y'", "'X'");
    apply(move);
    files.write("own/" + Checkpoint.RECORD, RECORD);
    apply(move);
    query.deleteOriginals();
    apply(move, MOVE.replace("'m'", "'n','unlessAfter':'m'"));
    assertEquals(List.of(120L, query.id()), List.of(offset(), recorded("id")));
  }

  @Test
  public void aChangeThatIsKilledAtAnyWriteCanBeRepeated() throws Exception {
    for (int writes = 0; ; writes++) {
      writeCheckpoint();
      writeQuery("copy", 1);
      try {
        replaceAndMove(new QueryCheckpoint(KilledStorage.after(writes, files.child("work/q")), query.location));
        assertTrue(writes > 20);
        return;
      } catch (IOException killed) {
        replaceAndMove(query);
      }
      assertEquals(List.of(110L, 1L), List.of(offset(), query.lastPlanned()));
      assertEquals(2, new QueryCheckpoint(files.child("work/q/.fams-ops-original/i/replaced"), "").lastCommitted());
    }
  }

  private void replaceAndMove(QueryCheckpoint target) throws Exception {
    target.replaceWith("i", new QueryCheckpoint(files.child("copy"), "copy"));
    target.rewrite("i", position -> CheckpointChanges.translate(position, "t", OffsetsFile.parse("{\"0\":[[0,500,100,500]]}")));
  }

  @Test
  public void anInstallReplacesAnOutdatedCheckpointButNotTheOutput() throws Exception {
    files.write("stamp", root + "/own\nfailover\nmoved\n");
    apply(install(), MOVE);
    assertEquals(List.of(110L, query.id(), ""), List.of(offset(), recorded("id"), files.read("work/q/part-0.parquet")));
    assertEquals(List.of(Checkpoint.RECORD), files.child("own").names());
    checkpoint.open("new", true);
  }

  @Test
  public void anInstallCanKeepAQueryThatItsCopyLacks() throws Exception {
    files.write("own/" + Checkpoint.RECORD, RECORD + "query./later/\\:id=q1\n");
    writeQuery("own/later", 5);
    apply(install().replace("'from'", "'keepsOthers':true,'from'"));
    assertEquals(List.of(5L, "q1"), List.of(places.checkpointAt("/later/").lastCommitted(), checkpoint.read().get("query./later/:id")));
  }

  @Test
  public void anInstallChangesNothingUntilItsCopyIsThere() throws Exception {
    String install = install();
    files.delete("own/.fams-ops-incoming/1/q");
    assertEquals(Hold.Problem.MISSING, assertThrows(Hold.class, () -> apply(install)).problem);
    assertEquals(List.of(20L, "q1"), List.of(offset(), query.id()));
  }

  @Test
  public void aChoiceFromBeforeTheLastStartIsVoid() throws Exception {
    checkpoint.open("old", true);
    apply(install());
    assertEquals(List.of(20L, "q1"), List.of(offset(), query.id()));
  }

  @Test
  public void anOffsetInNoRunAndLostFilesStayGuarded() throws Exception {
    apply(MOVE.replace("[0,500", "[21,500"));
    files.write("work/q/metadata", "{\"id\":\"another\"}");
    apply(MOVE);
    assertEquals(List.of(20L, "X", "q1", false), List.of(offset(), recorded("topic.t"), recorded("id"), query.isChanged()));
  }

  @Test
  public void aPositionThatWasChosenForALaterCopyLeavesThisOneOutdated() throws Exception {
    files.write("stamp", root + "/own\ns2\nmoved\n");
    apply(MOVE.replace("'id'", "'chosen':{'start':'s2','at':20},'batchId':9,'id'"));
    assertEquals(Hold.Problem.OUTDATED, assertThrows(Hold.class, () -> checkpoint.open("old", true)).problem);
  }

  @Test
  public void aChoiceIsVoidAfterAStartByALauncherThatIgnoredIt() throws Exception {
    files.write("own/" + Checkpoint.RECORD, RECORD.replace("start=s1\nstartedAt=10", "start=s2"));
    apply(install());
    assertEquals(20, offset());
  }

  @Test
  public void aResetLeavesAPlaceThatTheApplicationHasGivenUp() throws Exception {
    files.write("own/" + Checkpoint.RECORD, RECORD + "query.work\\:/q/\\:isUnused=true\n");
    changes.erase();
    assertEquals(20, offset());
  }

  @Test
  public void aCheckpointThatWasMovedAwayFromAChangeStaysGuardedAtItsNewPlace() throws Exception {
    files.move("work/q", "own/q");
    apply(MOVE.replace("'Y'", "'X'"));
    checkpoint.open("new", true);
    new QueryRecords(checkpoint, null).follow("/q/", "q1", "");
    assertEquals(QueryRecords.UNMOVED, checkpoint.read().get("query./q/:topic.t"));
  }

  @Test
  public void aCopyFromBeforeAChangeIsRefusedAtANewPlace() throws Exception {
    apply(MOVE);
    checkpoint.open("new", true);
    assertThrows(Hold.class, () -> new QueryRecords(checkpoint, null).follow("/q/", "q1", ""));
  }

  @Test
  public void refusesAnUnknownFormat() throws Exception {
    files.write("work/q/offsets/2", "v3\n{}\n{\"t\":{\"0\":20}}");
    assertEquals(Hold.Problem.UNKNOWN_FORMAT, assertThrows(Hold.class, () -> apply(MOVE)).problem);
    assertEquals(List.of("q1", 3L), List.of(query.id(), query.lastPlanned()));
  }

  @Test
  public void beforeTheFirstCommitAMoveSetsTheStartingOffsets() throws Exception {
    files.delete("work/q/commits");
    files.write("work/q/sources/1/0", "\0v1\n{\"t\":{\"0\":5}}");
    apply(MOVE);
    assertEquals(List.of("\0v1\n{\"t\":{\"0\":105}}", -1L), List.of(files.read("work/q/sources/1/0"), query.lastPlanned()));
    assertFalse(query.isStateful());
  }

  @Test
  public void anotherVersionRepeatsAnUncommittedBatchOnlyIfItHasTheSameSources() throws Exception {
    changes.discardBatchesOfOtherVersion("v2");
    assertEquals(3, query.lastPlanned());
    files.write("work/q/offsets/3", "v1\n{}\n7\n{\"t\":{\"0\":30},\"u\":{\"0\":1}}");
    changes.discardBatchesOfOtherVersion("v1");
    assertEquals(3, query.lastPlanned());
    changes.discardBatchesOfOtherVersion("v2");
    assertEquals(List.of(2L, 20L, query.id()), List.of(query.lastPlanned(), offset(), recorded("id")));
  }

  @Test
  public void aResetDeletesOnlyTheFilesOfSpark() throws Exception {
    writeQuery("own/unrecorded", 0);
    for (String name : List.of("own/checkpoint-1000", "own/out/_spark_metadata/0", "work/q/state/part-1.parquet")) files.write(name, "");
    changes.erase();
    assertEquals(List.of("own/" + Checkpoint.RECORD, "own/out/_spark_metadata/0", "work/q/part-0.parquet", "work/q/state/part-1.parquet"), files.files());
  }

  @Test
  public void aPlaceLeadsBackToItsLocation() throws Exception {
    for (String location : List.of(root + "/own", root + "/own/a b", root + "/owner", root + "/code/c", root + "/work/q", "s3a://bucket/q"))
      assertEquals(location, places.locationOf(places.placeOf(location)));
    assertEquals("/sub/", places.placeOf(root + "/own/sub"));
  }

  @Test
  public void anOffsetsFileKeepsWhatItDoesNotUnderstand() {
    Random random = new Random(821);
    List<String> sources = List.of("-", "7", "", "{\"logOffset\": 3}", "{\"t\":{\"0\":9007199254740993}}", "{\"t\":{\"0\":1.5}}", "{\"t\":", "{}");
    for (int i = 0; i < 500; i++) {
      boolean isKeyed = random.nextBoolean();
      StringBuilder text = new StringBuilder(isKeyed ? "v2\n{ }" : "v1\n{ }");
      for (int line = random.nextInt(4); line > 0; line--) text.append(isKeyed ? "\n" + line + ":" : "\n").append(sources.get(random.nextInt(sources.size())));
      assertEquals(text.toString(), new OffsetsFile(text.toString()).text());
    }
    assertEquals(1, new OffsetsFile("v2\n{}\norders:{\"t\":{\"0\":1}}\nrate:7").positions().size());
  }
}
