// Which uncommitted records of a sink count as skipped, and which as not delivered.
package fams.connect;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import org.apache.kafka.common.TopicPartition;
import org.junit.Test;

public class DeliveriesTest {
  private static final TopicPartition A = new TopicPartition("t", 0);
  private static final TopicPartition B = new TopicPartition("t", 1);

  private final Deliveries deliveries = new Deliveries();

  @Test
  public void expectsNoCommitOfSkippedRecordsAtTheEnd() {
    deliveries.onConsume(A, 0, 63, 64);
    deliveries.onBatchEnd(60);
    assertFalse(deliveries.isSkippedFrom(A, 0));
    deliveries.onCommit();
    assertFalse(deliveries.isSkippedFrom(A, 59));
    assertTrue(deliveries.isSkippedFrom(A, 63));
  }

  @Test
  public void expectsACommitWhileThePluginHasNotTakenTheBatch() {
    deliveries.onConsume(A, 0, 9, 10);
    assertFalse(deliveries.isSkippedFrom(A, 0));
    deliveries.onBatchEnd(0);
    assertTrue(deliveries.isSkippedFrom(A, 0));
  }

  @Test
  public void expectsACommitOfEveryRecordIfNoneWasSkipped() {
    deliveries.onConsume(A, 0, 19, 10);
    deliveries.onBatchEnd(10);
    deliveries.onCommit();
    assertFalse(deliveries.isSkippedFrom(A, 19));
  }

  @Test
  public void expectsSomeCommitIfAFilterLetsFewRecordsThrough() {
    deliveries.onConsume(A, 0, 9, 10);
    deliveries.onConsume(B, 0, 9, 10);
    deliveries.onBatchEnd(1);
    assertFalse(deliveries.isSkippedFrom(A, 0));
    deliveries.onCommit();
    assertTrue(deliveries.isSkippedFrom(A, 0));
  }
}
