package fams.connect;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the offsets that a sink's plugin cannot be expected to commit. Many plugins commit only the records that they were given, so
 * filtered and dead-lettered records at the end of a partition stay uncommitted. Connect counts deliveries only for the whole task.
 */
final class Deliveries {
  private record Read(long first, long last, int count) {}

  /** The last poll, until it is known how many of its records the plugin got. */
  private final Map<TopicPartition, Read> batch = new HashMap<>();
  /** The plugin has got a record at or after the offset before this one. */
  private final Map<TopicPartition, Long> dueOffsets = new HashMap<>();
  private long delivered;
  private boolean hasCommitted;
  /** Whether the plugin has got records, of any partition, and has committed nothing since. */
  private boolean isCommitDue;

  void onConsume(TopicPartition partition, long first, long last, int count) {
    hasCommitted = false;
    batch.merge(partition, new Read(first, last, count), (before, next) -> new Read(before.first(), last, before.count() + count));
  }

  void onCommit() {
    hasCommitted = true;
    isCommitDue = false;
  }

  boolean hasOpenBatch() {
    return !batch.isEmpty();
  }

  /** @param total the records that the plugin has got since the task's start */
  void onBatchEnd(long total) {
    long skipped = batch.values().stream().mapToLong(Read::count).sum() - (total - delivered);
    batch.forEach((partition, read) -> {
      if (skipped < read.count()) dueOffsets.put(partition, skipped <= 0 ? read.last() + 1 : read.first() + read.count() - skipped);
    });
    if (total > delivered && !hasCommitted) isCommitDue = true;
    delivered = total;
    batch.clear();
  }

  /** Whether all records that the task has read from this offset on may have been kept from the plugin. */
  boolean isSkippedFrom(TopicPartition partition, long offset) {
    return !isCommitDue && !batch.containsKey(partition) && offset >= dueOffsets.getOrDefault(partition, 0L);
  }
}
