package fams.connect.mirror;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.serialization.Deserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the primary in batches of a limited size. */
final class Reader {
  private static final Logger LOG = LoggerFactory.getLogger(Reader.class);

  /** Short, so that {@link Saturation} sees a response while it arrives. */
  private static final Duration POLL = Duration.ofMillis(100);
  private static final long READ_MS = 1_000;
  /** The consumer names a corrupt partition only in the text of its exception. */
  private static final Pattern CORRUPT_PARTITION =
      Pattern.compile("(?:next record from|reading messages at|corrupt message .* topic-partition) ([\\w.-]+)-(\\d+)");

  /** A consumer tells its deserializers of each metadata response. */
  private final class Listener extends BatchLimit implements ClusterResourceListener {
    Listener(long maxBytes) {
      super(maxBytes);
    }

    @Override
    public void onUpdate(ClusterResource cluster) {
      hasNewMetadata = true;
    }
  }

  private final BatchLimit limit;
  private final Consumer<byte[], byte[]> consumer;
  private final Saturation saturation = new Saturation();
  private final Map<String, Metric> bytesByBroker = new HashMap<>();
  private final Map<String, Metric> responsesByBroker = new HashMap<>();
  private long nextMetricsAt = now();
  private boolean hasNewMetadata;
  private Set<TopicPartition> corrupt = Set.of();

  Reader(long batchBytes, Function<Deserializer<byte[]>, Consumer<byte[], byte[]>> newConsumer) {
    limit = new Listener(batchBytes);
    consumer = newConsumer.apply(limit);
  }

  private static long now() {
    return System.nanoTime() / 1_000_000;
  }

  /** The fetches of the other partitions go on, which may have taken minutes so far. */
  void add(Map<TopicPartition, Long> offsets) {
    Set<TopicPartition> all = new HashSet<>(consumer.assignment());
    all.addAll(offsets.keySet());
    consumer.assign(all);
    // Without a seek, it begins at the log start.
    offsets.forEach((partition, offset) -> {
      if (offset > 0) consumer.seek(partition, offset);
    });
  }

  void retain(Set<TopicPartition> partitions) {
    Set<TopicPartition> rest = new HashSet<>(consumer.assignment());
    if (rest.retainAll(partitions)) consumer.assign(rest);
  }

  /** Waits only for the first records. */
  List<ConsumerRecord<byte[], byte[]>> read() throws InterruptedException {
    limit.reset();
    List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
    long deadline = now() + READ_MS;
    try {
      while (!limit.isReached() && now() < deadline) {
        ConsumerRecords<byte[], byte[]> polled = poll(records.isEmpty() ? POLL : Duration.ZERO);
        if (polled.isEmpty() && !records.isEmpty()) break;
        for (ConsumerRecord<byte[], byte[]> record : polled) {
          if (record.key() == null && record.value() == null) limit.countRecord(record.headers());
          records.add(record);
        }
      }
    } catch (KafkaException e) {
      LOG.warn("Could not read from the primary", e);
      corrupt = corruptPartitionsOf(e);
      Thread.sleep(POLL.toMillis());
    }
    return records;
  }

  private Set<TopicPartition> corruptPartitionsOf(KafkaException e) {
    Matcher named = CORRUPT_PARTITION.matcher(String.valueOf(e.getMessage()));
    if (named.find()) return Set.of(new TopicPartition(named.group(1), Integer.parseInt(named.group(2))));
    return e instanceof CorruptRecordException ? Set.copyOf(consumer.assignment()) : Set.of();
  }

  /** Until such a partition is unassigned, the consumer keeps its corrupt batch, and returns no records of any partition. */
  Set<TopicPartition> takeCorruptPartitions() {
    Set<TopicPartition> result = corrupt;
    corrupt = Set.of();
    return result;
  }

  private ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
    long began = now();
    ConsumerRecords<byte[], byte[]> records = consumer.poll(timeout);
    if (began >= nextMetricsAt) findMetrics();
    Map<String, Saturation.Received> received = new HashMap<>();
    bytesByBroker.forEach((broker, bytes) -> received.put(broker, new Saturation.Received(valueOf(bytes), valueOf(responsesByBroker.get(broker)))));
    saturation.onPoll(began, now(), received);
    return records;
  }

  /** Not in every poll, because each partition has several metrics too. */
  private void findMetrics() {
    nextMetricsAt = now() + READ_MS;
    consumer.metrics().forEach((name, metric) -> {
      String broker = name.tags().get("node-id");
      if (broker != null && name.name().equals("incoming-byte-total")) bytesByBroker.put(broker, metric);
      if (broker != null && name.name().equals("response-total")) responsesByBroker.put(broker, metric);
    });
  }

  private static long valueOf(Metric metric) {
    return metric != null && metric.metricValue() instanceof Number value ? value.longValue() : 0;
  }

  /** Whether the consumer has got metadata since the last call. It fetches by topic id, so only then can a name mean another topic. */
  boolean takeMetadataUpdate() {
    boolean result = hasNewMetadata;
    hasNewMetadata = false;
    return result;
  }

  /** For any thread. It outlives the task, so it must not keep the consumer's buffers. */
  Supplier<Long> saturation() {
    Saturation measured = saturation;
    return () -> measured.bytesPerSecond(now());
  }

  void onCommit() {
    limit.reset();
  }

  /** By default, the consumer would wait for the fetches that are in flight. */
  void close() {
    limit.reset();
    consumer.close(CloseOptions.timeout(Duration.ZERO));
  }
}
