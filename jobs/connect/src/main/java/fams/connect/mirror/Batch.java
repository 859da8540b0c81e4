package fams.connect.mirror;

import java.util.AbstractList;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * The records of one poll, which fail the task once a send has timed out. Connect notices a failed send only at the end of the batch, and
 * each record of a topic that has just been deleted would wait for max.block.ms again.
 */
final class Batch extends AbstractList<SourceRecord> {
  private final List<SourceRecord> records;
  private final long maxBlockNanos;
  private SourceRecord previous;
  private long previousAt;

  Batch(List<SourceRecord> records, long maxBlockMs) {
    this.records = records;
    // The producer measures its wait in whole milliseconds, by another clock.
    maxBlockNanos = maxBlockMs * 950_000;
  }

  @Override
  public SourceRecord get(int index) {
    long now = System.nanoTime();
    if (previous != null && now - previousAt >= maxBlockNanos) {
      throw new ConnectException("The standby did not accept a record of topic " + previous.topic() + " within max.block.ms");
    }
    previous = records.get(index);
    previousAt = now;
    return previous;
  }

  @Override
  public int size() {
    return records.size();
  }
}
