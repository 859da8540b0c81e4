package fams.connect.mirror;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.Test;

public class BatchLimitTest {
  private final BatchLimit limit = new BatchLimit(10_000);

  private static int read(BatchLimit limit, Headers headers, int bytes) {
    return limit.deserialize("orders", headers, ByteBuffer.allocate(bytes)).length;
  }

  @Test
  public void endsABatchOnlyBetweenRecords() {
    Headers headers = new RecordHeaders();
    read(limit, headers, 10_000);
    assertEquals(5, read(limit, headers, 5));
    assertThrows(SerializationException.class, () -> read(limit, new RecordHeaders(), 1));
    limit.reset();
    assertEquals(1, read(limit, new RecordHeaders(), 1));
  }

  @Test
  public void countsHeadersAndEmptyRecords() {
    read(limit, new RecordHeaders().add("large", new byte[10_000]).add("null", null), 0);
    assertTrue(limit.isReached());
    limit.reset();
    assertThrows(SerializationException.class, () -> {
      for (int i = 0; i < 100; i++) read(limit, new RecordHeaders(), 0);
    });
  }

  @Test(timeout = 30_000)
  public void letsOneTaskAtATimeCopyARecordThatExceedsABatch() throws InterruptedException {
    assertWaitsForItsTurn(new RecordHeaders(), 50_000);
  }

  @Test(timeout = 30_000)
  public void takesTurnsWithARecordThatIsLargeOnlyInItsHeaders() throws InterruptedException {
    assertWaitsForItsTurn(new RecordHeaders().add("a", new byte[6_000]).add("b", new byte[6_000]), 1);
  }

  private void assertWaitsForItsTurn(Headers headers, int bytes) throws InterruptedException {
    BatchLimit other = new BatchLimit(10_000);
    read(limit, new RecordHeaders(), 50_000);
    read(other, new RecordHeaders(), 1);
    Thread task = new Thread(() -> read(other, headers, bytes));
    task.start();
    while (task.isAlive() && task.getState() != Thread.State.TIMED_WAITING) Thread.yield();
    assertFalse(other.isReached());
    limit.reset();
    task.join();
    assertTrue(other.isReached());
    other.reset();
  }
}
