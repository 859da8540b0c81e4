package fams.connect.mirror;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.Test;

public class PositionTest {
  private static final MirroredTopic PLAIN = new MirroredTopic("orders", 1, -1, "", "");
  private static final MirroredTopic COMPACTED = new MirroredTopic("orders", 1, 1000, "", "");

  private static Map<String, ?> copy(Position position, SourceRecord record, long logStart, long now) {
    assertTrue(position.advance(record, logStart, now));
    return position.attachTo(record).sourceOffset();
  }

  /** As after a restart, with offset 10 as the last copied one. */
  private static Position restarted(MirroredTopic topic) {
    return new Position(topic, copy(new Position(topic, Map.of("offset", 9), 0), Records.at(10), Position.NO_JUMP, 0), 0);
  }

  private static List<String> incidents(MirroredTopic topic, SourceRecord next, long logStart, long now) {
    return copy(restarted(topic), next, logStart, now).keySet().stream().filter(key -> key.endsWith("At")).toList();
  }

  @Test
  public void readsTheLastCopiedRecordAgainWithoutCopyingIt() {
    Position position = restarted(PLAIN);
    assertEquals(10, position.start());
    assertTrue(position.isLastCopied(Records.at(10)));
    assertFalse(position.isLastCopied(Records.of(10, "value 10", 1)));
    assertFalse(position.advance(Records.at(10), Position.NO_JUMP, 0));
    assertTrue(position.advance(Records.at(11), Position.NO_JUMP, 0));
    assertFalse(position.hasIncidents());
  }

  @Test
  public void startsAfterAnOffsetWithoutAChecksum() {
    assertEquals(10, new Position(PLAIN, Map.of("offset", 9), 0).start());
    assertEquals(0, new Position(PLAIN, null, 0).start());
  }

  @Test
  public void notesALogThatIsShorterOrHasReplacedOrLostTheLastRecord() {
    for (SourceRecord next : List.of(Records.at(3), Records.of(10, "other", 0), Records.at(11)))
      assertEquals(List.of("truncatedAt"), incidents(PLAIN, next, 0, 0));
  }

  @Test
  public void acceptsThatRetentionOrCompactionHasRemovedTheLastRecord() {
    assertEquals(List.of(), incidents(PLAIN, Records.at(12), 12, 0));
    assertEquals(List.of(), incidents(COMPACTED, Records.at(20), 0, 0));
  }

  @Test
  public void keepsAGapAcrossRestarts() {
    Position position = new Position(PLAIN, copy(restarted(PLAIN), Records.at(21), 20, 7), 8);
    position.advance(Records.at(21), Position.NO_JUMP, 8);
    Map<String, ?> stored = copy(position, Records.at(22), Position.NO_JUMP, 8);
    assertEquals(List.of(7L, 11L, 20L), List.of(stored.get("gapAt"), stored.get("gapFrom"), stored.get("gapTo")));
  }

  @Test
  public void takesOneMissingOffsetForAMarker() {
    assertFalse(restarted(PLAIN).hasJump(List.of(Records.at(10), Records.at(12))));
    assertTrue(restarted(PLAIN).hasJump(List.of(Records.at(10), Records.at(13))));
    assertTrue(restarted(PLAIN).hasJump(List.of(Records.at(11))));
  }

  @Test
  public void notesCompactedOffsetsOnlyIfATombstoneCanHaveExpired() {
    assertEquals(List.of(), incidents(COMPACTED, Records.at(20), 0, 1000));
    assertEquals(List.of("tombstonesAt"), incidents(COMPACTED, Records.at(20), 0, 1001));
    assertEquals(List.of(), incidents(COMPACTED, Records.of(12, "new", 1001), 0, 1001));
  }
}
