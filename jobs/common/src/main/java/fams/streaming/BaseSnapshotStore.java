package fams.streaming;

import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;

/**
 * Stores the calculator's state in the snapshot topic and publishes its rankings, with fencing: once another calculator has become active,
 * every commit fails. Large snapshots are not written for every batch. The batches in between commit only their offsets, and the next
 * calculator replays up to them, so that a ranking never goes backwards and no record is counted on two days.
 */
abstract class BaseSnapshotStore {
  static final int PARTITION = 0;
  /** Added to snapshot.max.bytes for the producer's max.request.size. */
  static final int RECORD_OVERHEAD_BYTES = 1024;

  final CalculatorSettings settings;
  volatile long committedOffset = -1;
  Map<Integer, Long> processedOffsets = Collections.emptyMap();

  BaseSnapshotStore(CalculatorSettings settings) {
    this.settings = settings;
  }

  /**
   * Blocks as a standby until this calculator is the active one, then fences all previous ones.
   * @return the committed snapshot, or null if there is none or the operator reset the totals
   */
  abstract Snapshot acquire(CalculatorStatus status) throws Exception;

  /** Increases with every takeover. */
  abstract long epoch();

  /** The offset of the committed snapshot in the snapshot topic, or -1 if there is none. */
  final long committedOffset() {
    return committedOffset;
  }

  /** The input offsets that the previous calculator had reached. They can be ahead of its snapshot. */
  final Map<Integer, Long> processedOffsets() {
    return processedOffsets;
  }

  /** Connects the producers in advance, to speed up the first batch. */
  void connect() {}

  /** Whether the next batch must commit a snapshot even if it is empty. */
  boolean requiresSnapshot() {
    return false;
  }

  /**
   * Commits a snapshot and publishes the ranking, unless that is null.
   * @return the time that serialization took, in milliseconds
   * @throws FatalException if the snapshot does not fit into one record
   */
  long commit(Snapshot snapshot, ProducerRecord<byte[], byte[]> ranking) throws Exception {
    long startNs = System.nanoTime();
    byte[] bytes = SnapshotCodec.write(snapshot);
    long serializationMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    if (bytes.length > settings.snapshotMaxBytes) throw new SnapshotTooLarge(tooLarge(snapshot, bytes.length, "the limit is " + settings.snapshotMaxBytes));
    try {
      committedOffset = writeSnapshot(bytes, ranking);
    } catch (RecordTooLargeException e) {
      throw new FatalException(tooLarge(snapshot, bytes.length, "the brokers rejected it as too large"));
    }
    return serializationMs;
  }

  /** @return the offset of the committed snapshot */
  abstract long writeSnapshot(byte[] snapshot, ProducerRecord<byte[], byte[]> ranking) throws Exception;

  /** Commits the offsets of a batch without a snapshot, and publishes its ranking. */
  abstract void commitOffsets(long batchTime, DaySummary position, ProducerRecord<byte[], byte[]> ranking) throws Exception;

  /** Publishes the ranking of an empty batch. */
  abstract void publish(ProducerRecord<byte[], byte[]> ranking) throws Exception;

  /** Fails if this calculator was fenced, where that can be checked without a write. */
  void checkNotFenced() throws Exception {}

  /** Releases the lock, so that a standby takes over without waiting for the session timeout. */
  abstract void close() throws Exception;

  static String standbyReason(String activeHost) {
    return "the calculator on " + activeHost + " is active";
  }

  final String missingSnapshot(long offset) {
    return describe(offset) + " is missing. " + Recovery.RESET_INSTRUCTIONS;
  }

  final FatalException corruptSnapshot(long offset, IOException cause) {
    return new FatalException(describe(offset) + " is corrupt: " + cause.getMessage() + ". " + Recovery.RESET_INSTRUCTIONS);
  }

  private String describe(long offset) {
    return "the committed snapshot (" + settings.snapshotTopic + "/" + PARTITION + ", offset " + offset + ")";
  }

  private static String tooLarge(Snapshot snapshot, int bytes, String limit) {
    return "the snapshot of " + snapshot.day + " (" + snapshot.pages.size() + " pages) has " + bytes + " bytes, but " + limit
        + ": raise message.max.bytes on the brokers, or check the input for unintended page names. No data is lost: the calculator "
        + "resumes from the previous snapshot";
  }

  /** Nothing was sent, so the commit can be repeated with a smaller snapshot. */
  static final class SnapshotTooLarge extends FatalException {
    private static final long serialVersionUID = 1L;

    SnapshotTooLarge(String message) {
      super(message);
    }
  }
}
