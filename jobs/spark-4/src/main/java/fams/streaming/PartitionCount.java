package fams.streaming;

import fams.records.PageView;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.spark.api.java.function.Function;
import org.apache.spark.streaming.kafka010.OffsetRange;

/**
 * Runs on an executor: sums the records of one partition, so that only per-page totals are sent to the driver. It uses its own consumer
 * because Spark's expects a record at every offset, and transactions leave gaps.
 */
final class PartitionCount implements Function<OffsetRange, Sums> {
  private static final long serialVersionUID = 1L;
  /** Consumers are reused across batches, to keep their connections and prefetched records. */
  private static final Map<TopicPartition, CommittedRecords> IDLE_CONSUMERS = new ConcurrentHashMap<>();
  private final HashMap<String, Object> client;
  private final Counting counting;

  /** @param client from {@link ClientSettings} */
  PartitionCount(Map<String, Object> client, Counting counting) {
    this.counting = counting;
    this.client = new HashMap<>(client);
    this.client.put("max.partition.fetch.bytes", 4 << 20);
    // Records that wait in a larger poll survive young collections, and are no longer in the CPU's cache when they are counted.
    this.client.put("max.poll.records", 1000);
  }

  @Override
  public Sums call(OffsetRange range) {
    TopicPartition partition = range.topicPartition();
    CommittedRecords cached = IDLE_CONSUMERS.remove(partition);
    CommittedRecords consumer = cached == null ? new CommittedRecords(CommittedRecords.consumer(client), partition) : cached;
    Sums sums = new Sums(counting);
    try {
      consumer.read(range.fromOffset(), range.untilOffset(),
          record -> sums.add(record.value(), record.timestamp() < 0 ? PageView.NO_TIME : record.timestamp()));
    } catch (RuntimeException failure) {
      consumer.close();
      throw failure;
    }
    // An earlier attempt of this task may have returned its consumer in the meantime.
    CommittedRecords displaced = IDLE_CONSUMERS.put(partition, consumer);
    if (displaced != null) displaced.close();
    return sums;
  }
}
