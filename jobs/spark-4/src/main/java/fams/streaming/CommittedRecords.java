package fams.streaming;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads the committed records of one partition by offset range. A range can have gaps, from transaction markers and aborted records. */
final class CommittedRecords {
  private static final Duration POLL = Duration.ofSeconds(1);
  /** A leader election takes about 10 s, or 20 s if the broker's host lost power. */
  private static final long STALL_TIMEOUT_MS = 30_000;
  private static final long NO_OFFSET = -1;

  private final Consumer<byte[], byte[]> consumer;
  private final TopicPartition partition;
  /** Polled, but past the end of the last range. A seek back to them would discard everything that the consumer has fetched. */
  private final Deque<ConsumerRecord<byte[], byte[]>> unread = new ArrayDeque<>();
  private long lastUntil = NO_OFFSET;

  /** Nothing else may use the consumer between two reads. */
  CommittedRecords(Consumer<byte[], byte[]> consumer, TopicPartition partition) {
    this.consumer = consumer;
    this.partition = partition;
  }

  /** @param client from {@link ClientSettings} */
  static KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> client) {
    Map<String, Object> settings = new HashMap<>(client);
    settings.put("isolation.level", "read_committed");
    settings.put("enable.auto.commit", "false");
    settings.put("allow.auto.create.topics", "false");
    // Fail on an out-of-range offset instead of silently skipping records.
    settings.put("auto.offset.reset", "none");
    settings.put("default.api.timeout.ms", "15000");
    return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  /**
   * @param until exclusive
   * @throws IllegalStateException if the consumer makes no progress within the timeout
   */
  void read(long from, long until, java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> handler) {
    if (from != lastUntil) {
      unread.clear();
      consumer.assign(List.of(partition));
      consumer.seek(partition, from);
    }
    lastUntil = NO_OFFSET;
    long lastProgressNs = System.nanoTime();
    for (long offset = from; ; unread.addAll(consumer.poll(POLL).records(partition))) {
      while (!unread.isEmpty() && unread.peek().offset() < until) handler.accept(unread.remove());
      long next = consumer.position(partition);
      if (next >= until) break;
      if (next > offset) lastProgressNs = System.nanoTime();
      else if (System.nanoTime() - lastProgressNs > TimeUnit.MILLISECONDS.toNanos(STALL_TIMEOUT_MS))
        throw new IllegalStateException("could not fetch from " + partition + " at offset " + offset + " within " + STALL_TIMEOUT_MS / 1000 + " s");
      offset = next;
    }
    lastUntil = until;
  }

  void close() {
    consumer.close();
  }
}
