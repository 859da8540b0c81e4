package fams.streaming;

import static fams.streaming.SnapshotTest.offsets;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.Collections;
import org.junit.Test;

public class RecoveryTest {
  private static final Snapshot LAST = new Snapshot(4, 1, "2026-11-23", offsets(0, 0), offsets(50, 60), Collections.emptyMap(), 0);

  private static Snapshot recover(Snapshot last, long[] earliest, long[] latest) {
    return Recovery.startingSnapshot(last, Collections.emptyMap(), 5, "t", offsets(earliest), offsets(latest));
  }

  @Test
  public void startsAtTheLogStartWithoutASnapshot() {
    Snapshot start = recover(null, new long[] {3, 4}, new long[] {9, 9});
    assertEquals(offsets(3, 4), start.next);
    assertEquals(offsets(3, 4), start.from);
    assertEquals("", start.day);
  }

  @Test
  public void resumesAtTheSnapshotOffsets() {
    assertEquals(offsets(50, 60), recover(LAST, new long[] {50, 0}, new long[] {50, 99}).next);
  }

  @Test
  public void readsAnAddedPartitionFromItsStart() {
    Snapshot start = recover(LAST, new long[] {0, 0, 0}, new long[] {50, 60, 7});
    assertEquals(offsets(50, 60, 0), start.next);
    assertEquals(offsets(0, 0, 0), start.from);
  }

  @Test
  public void failsIfRetentionDeletedUnprocessedRecords() {
    FatalException deleted = assertThrows(FatalException.class, () -> recover(LAST, new long[] {0, 61}, new long[] {99, 99}));
    assertTrue(deleted.getMessage(), deleted.getMessage().startsWith("1 records were deleted") && deleted.getMessage().endsWith(Recovery.RESET_INSTRUCTIONS));
    assertFalse(deleted instanceof FatalException.AfterRetries);
    assertThrows(FatalException.class, () -> recover(LAST, new long[] {0, 0, 1}, new long[] {99, 99, 99}));
  }

  @Test
  public void detectsARecreatedTopic() {
    assertThrows(FatalException.AfterRetries.class, () -> recover(LAST, new long[] {0, 0}, new long[] {49, 99}));
    assertThrows(FatalException.AfterRetries.class, () -> recover(LAST, new long[] {0}, new long[] {99}));
  }

  @Test
  public void failsIfRecordsToReplayAreMissing() {
    assertEquals(offsets(50, 60), Recovery.startingSnapshot(LAST, offsets(55, 60), 5, "t", offsets(0, 0), offsets(55, 60)).next);
    FatalException lost = assertThrows(
        FatalException.AfterRetries.class, () -> Recovery.startingSnapshot(LAST, offsets(55, 60), 5, "t", offsets(0, 0), offsets(54, 60)));
    assertTrue(lost.getMessage(), lost.getMessage().startsWith("t/0 was processed up to offset 55"));
  }

  @Test
  public void rejectsASnapshotDatedAfterTomorrow() {
    Recovery.checkDay("", LocalDate.parse("2026-11-23"));
    Recovery.checkDay("2026-11-24", LocalDate.parse("2026-11-23"));
    assertThrows(FatalException.class, () -> Recovery.checkDay("2026-11-25", LocalDate.parse("2026-11-23")));
  }

  @Test
  public void rejectsTotalsOfTomorrowExceptShortlyBeforeMidnight() {
    Recovery.checkClock("2026-11-24", ZonedDateTime.parse("2026-11-23T23:10:00+08:00"));
    assertThrows(FatalException.class, () -> Recovery.checkClock("2026-11-24", ZonedDateTime.parse("2026-11-23T22:50:00+08:00")));
  }
}
