package fams.streaming;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * The snapshot store for Kafka 4. Each batch is one transaction ({@link Fence}) with the ranking and one record in the snapshot topic:
 * <ul>
 * <li>key `EPOCH HOST`: a full snapshot;
 * <li>key `EPOCH HOST OFFSET`: only the input offsets processed since the full snapshot at OFFSET.
 * </ul>
 */
final class SnapshotStore extends BaseSnapshotStore {
  private static final Pattern KEY = Pattern.compile("(?<epoch>[0-9]{1,15}) (?<host>\\S+)(?: (?<snapshot>[0-9]{1,18}))?");
  /** A transaction occupies two offsets: its record and its commit marker. */
  private static final long INITIAL_LOOKBACK = 2;
  private static final long LOOKBACK_FACTOR = 8;
  private final Brokers brokers;
  private final Fence fence;
  private final ConsumerGroupLock lock;
  private final TopicPartition partition;
  private long epoch;
  private boolean epochPersisted;

  SnapshotStore(CalculatorSettings settings, Brokers brokers, Fence fence, ConsumerGroupLock lock) {
    super(settings);
    this.brokers = brokers;
    this.fence = fence;
    this.lock = lock;
    this.partition = new TopicPartition(settings.snapshotTopic, PARTITION);
  }

  /** @param onFenced receives the reason when this calculator is no longer the active one */
  static SnapshotStore create(CalculatorSettings settings, Brokers brokers, CalculatorStatus status, Consumer<String> onFenced) throws Exception {
    brokers.await(settings.snapshotTopic, status::setReason);
    TopicPartition partition = new TopicPartition(settings.snapshotTopic, PARTITION);
    return new SnapshotStore(settings, brokers, Fence.of(settings), ConsumerGroupLock.of(settings, partition, onFenced));
  }

  @Override
  Snapshot acquire(CalculatorStatus status) throws InterruptedException {
    lock.acquire(() -> status.setState("standby", describeActive()), reason -> status.setState("starting", reason));
    status.setState("starting", "waiting for the brokers to complete the previous calculator's transaction");
    return takeOver();
  }

  /** The part of {@link #acquire} that runs once the lock is held. */
  Snapshot takeOver() {
    fence.fencePrevious();
    LatestCommit latest = latestCommit();
    if (latest == null) {
      epoch = 1;
      return null;
    }
    epoch = Long.parseLong(latest.keyField("epoch")) + 1;
    Snapshot committed = decode(latest.record);
    committedOffset = latest.record.offset();
    processedOffsets = committed.next;
    String snapshotOffset = latest.keyField("snapshot");
    if (snapshotOffset == null) return committed;
    committedOffset = Long.parseLong(snapshotOffset);
    List<ConsumerRecord<byte[], byte[]>> records = committedOffset < logStartOffset() ? List.of() : read(committedOffset, committedOffset + 1);
    if (records.isEmpty()) throw new FatalException(missingSnapshot(committedOffset));
    return decode(records.get(0));
  }

  @Override
  long epoch() {
    return epoch;
  }

  /** The epoch is stored only in the snapshot topic. Publishing before it is stored would let two calculators use the same epoch. */
  @Override
  boolean requiresSnapshot() {
    return !epochPersisted;
  }

  /** @throws IllegalStateException if the brokers are unavailable */
  String describeActive() {
    LatestCommit latest = latestCommit();
    return latest == null ? "another calculator is active" : standbyReason(latest.keyField("host"));
  }

  @Override
  long writeSnapshot(byte[] snapshot, ProducerRecord<byte[], byte[]> ranking) throws Exception {
    long offset = commitTransaction(epoch + " " + settings.host, snapshot, ranking);
    epochPersisted = true;
    return offset;
  }

  @Override
  void commitOffsets(long batchTime, DaySummary position, ProducerRecord<byte[], byte[]> ranking) throws Exception {
    Snapshot offsetsOnly = new Snapshot(epoch, batchTime, position.day, position.from, position.next, Map.of(), 0);
    commitTransaction(epoch + " " + settings.host + " " + committedOffset, SnapshotCodec.write(offsetsOnly), ranking);
  }

  @Override
  void publish(ProducerRecord<byte[], byte[]> ranking) throws Exception {
    fence.commit(List.of(ranking));
  }

  @Override
  void close() throws InterruptedException {
    lock.close();
  }

  private long commitTransaction(String key, byte[] value, ProducerRecord<byte[], byte[]> ranking) throws Exception {
    ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(partition.topic(), PARTITION, key.getBytes(StandardCharsets.UTF_8), value);
    return fence.commit(ranking == null ? List.of(record) : List.of(record, ranking));
  }

  private Snapshot decode(ConsumerRecord<byte[], byte[]> record) {
    try {
      return SnapshotCodec.read(record.value());
    } catch (IOException e) {
      throw corruptSnapshot(record.offset(), e);
    }
  }

  /** Searches backwards from the end of the log for a record written by a calculator. Returns null if there is none. */
  private LatestCommit latestCommit() {
    long start = logStartOffset();
    long end = brokers.latest(partition.topic()).get(PARTITION);
    for (long lookback = INITIAL_LOOKBACK; ; lookback *= LOOKBACK_FACTOR) {
      ConsumerRecord<byte[], byte[]> latest = null;
      for (ConsumerRecord<byte[], byte[]> record : read(Math.max(start, end - lookback), end)) {
        if (KEY.matcher(text(record.key())).matches()) latest = record;
      }
      if (latest != null) return new LatestCommit(latest);
      if (end - lookback <= start) return null;
    }
  }

  private long logStartOffset() {
    return brokers.earliest(partition.topic()).get(PARTITION);
  }

  private List<ConsumerRecord<byte[], byte[]>> read(long from, long until) {
    List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
    brokers.read(partition, from, until, records::add);
    return records;
  }

  private static String text(byte[] bytes) {
    return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
  }

  private record LatestCommit(ConsumerRecord<byte[], byte[]> record) {
    /** Returns null if the key lacks the field. */
    String keyField(String name) {
      Matcher key = KEY.matcher(text(record.key()));
      return key.matches() ? key.group(name) : null;
    }
  }
}
