package fams.streaming;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Metadata, offset and fetch requests to Kafka 4, without a consumer group. Thread-safe. */
final class Brokers {
  private final Supplier<Consumer<byte[], byte[]>> consumerFactory;
  private Consumer<byte[], byte[]> sharedConsumer;

  /** @param list `host:port,host:port` */
  Brokers(String list) {
    this(() -> CommittedRecords.consumer(ClientSettings.of(list)));
  }

  Brokers(Supplier<Consumer<byte[], byte[]>> consumerFactory) {
    this.consumerFactory = consumerFactory;
  }

  /** The log start offset of each partition. */
  Map<Integer, Long> earliest(String topic) {
    return request("fetch the log start offsets of " + topic, consumer -> byPartitionId(consumer.beginningOffsets(partitions(consumer, topic))));
  }

  /** The last stable offset of each partition: its end offset, or the start of its oldest open transaction. */
  Map<Integer, Long> latest(String topic) {
    return request("fetch the end offsets of " + topic, consumer -> byPartitionId(consumer.endOffsets(partitions(consumer, topic))));
  }

  /**
   * Waits until the topic exists.
   * @throws FatalException if the brokers still report it as unknown after the timeout
   */
  void await(String topic, java.util.function.Consumer<String> onRetry) throws Exception {
    Retry.withTimeout(Retry.STARTUP_TIMEOUT_MS, onRetry, () -> request("fetch metadata for topic " + topic, consumer -> partitions(consumer, topic)));
  }

  void read(TopicPartition partition, long from, long until, java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> handler) {
    request("read from " + partition, consumer -> {
      new CommittedRecords(consumer, partition).read(from, until, handler);
      return null;
    });
  }

  /** Synchronized because KafkaConsumer is not thread-safe. */
  private synchronized <T> T request(String action, Function<Consumer<byte[], byte[]>, T> call) {
    try {
      if (sharedConsumer == null) sharedConsumer = consumerFactory.get();
      return call.apply(sharedConsumer);
    } catch (KafkaException failure) {
      throw wrap("could not " + action, failure);
    }
  }

  /** Builds a one-line message for the state file. The client's exception is attached as suppressed, so its stack trace is logged. */
  static IllegalStateException wrap(String action, RuntimeException failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) cause = cause.getCause();
    // Kafka's messages are self-explanatory. Others, such as the bare name of a missing file, need the exception type.
    IllegalStateException wrapped = new IllegalStateException(action + ": " + (cause instanceof KafkaException ? cause.getMessage() : cause));
    wrapped.addSuppressed(failure);
    return wrapped;
  }

  private static List<TopicPartition> partitions(Consumer<byte[], byte[]> consumer, String topic) {
    List<TopicPartition> all = consumer.partitionsFor(topic).stream().map(info -> new TopicPartition(topic, info.partition())).toList();
    // A broker that has just started may not know the topic yet.
    if (all.isEmpty()) throw new FatalException.AfterRetries("topic " + topic + " does not exist: create it, then restart the job");
    return all;
  }

  private static Map<Integer, Long> byPartitionId(Map<TopicPartition, Long> offsets) {
    Map<Integer, Long> sorted = new TreeMap<>();
    offsets.forEach((partition, offset) -> sorted.put(partition.partition(), offset));
    return sorted;
  }
}
