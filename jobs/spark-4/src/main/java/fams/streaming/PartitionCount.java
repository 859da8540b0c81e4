package fams.streaming;

import fams.records.PageView;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.KafkaConsumer;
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
  private static final Map<TopicPartition, KafkaConsumer<byte[], byte[]>> IDLE_CONSUMERS = new ConcurrentHashMap<>();
  private final HashMap<String, Object> client;
  private final Counting counting;

  /** @param client from {@link ClientSettings} */
  PartitionCount(Map<String, Object> client, Counting counting) {
    this.counting = counting;
    this.client = new HashMap<>(client);
    // The consumer prefetches only once its buffer is drained. Large polls let the next fetch overlap with processing.
    this.client.put("max.partition.fetch.bytes", 4 << 20);
    this.client.put("max.poll.records", 100_000);
  }

  @Override
  public Sums call(OffsetRange range) {
    TopicPartition partition = range.topicPartition();
    KafkaConsumer<byte[], byte[]> cached = IDLE_CONSUMERS.remove(partition);
    KafkaConsumer<byte[], byte[]> consumer = cached == null ? CommittedRecords.consumer(client) : cached;
    Sums sums = new Sums(counting);
    try {
      CommittedRecords.read(consumer, partition, range.fromOffset(), range.untilOffset(),
          record -> sums.add(record.value(), record.timestamp() < 0 ? PageView.NO_TIME : record.timestamp()));
    } catch (RuntimeException failure) {
      consumer.close();
      throw failure;
    }
    // An earlier attempt of this task may have returned its consumer in the meantime.
    KafkaConsumer<byte[], byte[]> displaced = IDLE_CONSUMERS.put(partition, consumer);
    if (displaced != null) displaced.close();
    return sums;
  }
}
