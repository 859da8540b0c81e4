// Which failed runs count as writing the same records again.
package fams.connect;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.TopicPartition;
import org.junit.Test;

public class RepeatsTest {
  private static final String TOO_LARGE = "ConnectException: failed\n\tat A.b(A.java:1)\nCaused by: RecordTooLargeException: 1600123 bytes";

  private static byte[] bytes(Object value) {
    return String.valueOf(value).getBytes(StandardCharsets.UTF_8);
  }

  /** Each value differs from that of every other run, as one with a timestamp does. */
  private static TaskRun source(int firstKey, int count, boolean isSnapshot) {
    TaskRun run = new TaskRun(false);
    for (int key = firstKey; key < firstKey + count; key++) run.onSend("t", bytes(key), bytes(System.nanoTime()));
    run.onOffsetSend(bytes("p"), bytes(System.nanoTime()), isSnapshot);
    run.onOffsetAcknowledged();
    return run;
  }

  private static TaskRun sink(boolean isRefused, boolean commits) {
    TaskRun run = new TaskRun(true);
    run.onConsume(new TopicPartition("t", 0), 0, 499, 500);
    if (commits) run.onCommit(new TopicPartition("t", 0), 100);
    if (isRefused) run.onBadRecord();
    return run;
  }

  private static boolean givesUpAfter(TaskRun... runs) {
    Repeats repeats = new Repeats();
    for (TaskRun run : runs) repeats.onFailure(run.output(), TOO_LARGE);
    return repeats.isAtLimit();
  }

  @Test
  public void givesUpOnASourceThatCommitsTheSameKeysThreeTimes() {
    assertFalse(givesUpAfter(source(0, 500, false), source(0, 500, false)));
    assertTrue(givesUpAfter(source(0, 500, false), source(0, 510, false), source(0, 490, false)));
  }

  @Test
  public void givesUpOnASmallSnapshotByItsOffsets() {
    assertTrue(givesUpAfter(source(0, 2, true), source(0, 2, true), source(0, 2, true)));
  }

  @Test
  public void restartsASourceThatContinuesOrGetsFurther() {
    assertFalse(givesUpAfter(source(0, 500, false), source(500, 500, false), source(1000, 500, false)));
    assertFalse(givesUpAfter(source(0, 500, true), source(0, 900, true), source(0, 2000, true)));
  }

  @Test
  public void restartsASourceThatWritesOnlyHeartbeats() {
    assertFalse(givesUpAfter(source(0, 1, false), source(0, 1, false), source(0, 1, false)));
  }

  @Test
  public void restartsASourceWhoseSystemIsDown() {
    TaskRun down = new TaskRun(false);
    assertFalse(givesUpAfter(down, down, down, down));
    assertFalse(givesUpAfter(source(0, 500, true), down, source(0, 500, true), down, source(0, 500, true)));
  }

  @Test
  public void ignoresRecordsWhoseTransactionWasNotCommitted() {
    TaskRun aborted = new TaskRun(false);
    for (int key = 0; key < 500; key++) aborted.onSend("t", bytes(key), bytes(key));
    assertFalse(givesUpAfter(aborted, aborted, aborted));
  }

  @Test
  public void givesUpOnASinkOnlyIfItsRecordsAreRefusedAndItCommitsNothing() {
    assertTrue(givesUpAfter(sink(true, false), sink(true, false), sink(true, false)));
    assertFalse(givesUpAfter(sink(false, false), sink(false, false), sink(false, false)));
    assertFalse(givesUpAfter(sink(true, true), sink(true, true), sink(true, true)));
  }
}
