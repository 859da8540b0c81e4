package fams.connect.mirror;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * The last copied record of one partition, and the incidents after which the two logs may differ. MirrorMaker 2 passes over those without
 * a trace. Both are stored in the source offset, which is committed together with the records; src/features/mirror/model/positions.ts reads it.
 */
final class Position {
  static final long NO_JUMP = -1;

  private static final String[] INCIDENT_KEYS = {"truncatedAt", "gapAt", "gapFrom", "gapTo", "tombstonesAt"};

  private final MirroredTopic topic;
  private final Map<String, Object> incidents = new HashMap<>();
  /** When the mirror began to copy the partition. */
  private final long since;
  private long offset;
  /** The timestamp of the last copied record. */
  private long time;
  /** Set until the last copied record has been read a second time, which shows whether the primary still has it. */
  private Long expectedChecksum;

  /** @param stored the source offset; null if nothing was copied */
  Position(MirroredTopic topic, Map<String, ?> stored, long now) {
    Map<String, ?> values = stored == null ? Map.of() : stored;
    this.topic = topic;
    since = longOf(values, "since", now);
    offset = longOf(values, "offset", -1);
    time = longOf(values, "time", since);
    expectedChecksum = values.get("checksum") instanceof Number checksum ? checksum.longValue() : null;
    for (String key : INCIDENT_KEYS) if (values.containsKey(key)) incidents.put(key, values.get(key));
  }

  private static long longOf(Map<String, ?> values, String key, long fallback) {
    return values.get(key) instanceof Number value ? value.longValue() : fallback;
  }

  /** The first offset to read. */
  long start() {
    return expectedChecksum == null ? offset + 1 : offset;
  }

  boolean isLastCopied(SourceRecord record) {
    return expectedChecksum != null && offsetOf(record) == offset && expectedChecksum == checksumOf(record);
  }

  /** Whether `advance` needs the log start offset. One missing offset is usually a transaction marker. */
  boolean hasJump(List<SourceRecord> records) {
    long expected = expectedChecksum == null ? offset + 2 : offset;
    for (SourceRecord record : records) {
      if (offsetOf(record) > expected) return true;
      expected = offsetOf(record) + 2;
    }
    return false;
  }

  /**
   * @param logStart the primary's log start offset; {@link #NO_JUMP} if it was not read
   * @return false if the record has already been copied
   */
  boolean advance(SourceRecord record, long logStart, long now) {
    long next = offsetOf(record);
    boolean isCopied = isLastCopied(record);
    boolean expectsLastCopied = expectedChecksum != null;
    expectedChecksum = null;
    if (isCopied) return false;
    boolean hasVanished = expectsLastCopied && !topic.isCompacted() && logStart <= offset;
    if (next <= offset || hasVanished) incidents.put("truncatedAt", now);
    if (Math.min(logStart, next) > offset + 2) incidents.putAll(Map.of("gapAt", now, "gapFrom", offset + 1, "gapTo", Math.min(logStart, next)));
    long nextTime = record.timestamp() == null ? now : record.timestamp();
    if (mayHaveMissedTombstone(next - offset - 1, nextTime, now)) incidents.put("tombstonesAt", now);
    offset = next;
    time = nextTime;
    return true;
  }

  /** A tombstone is removed no sooner than delete.retention.ms after a later record has closed its segment. */
  private boolean mayHaveMissedTombstone(long missingOffsets, long nextTime, long now) {
    if (!topic.isCompacted() || offset < 0 || missingOffsets < 1 || now - Math.max(since, time) <= topic.tombstoneMs()) return false;
    return missingOffsets > 1 || now - nextTime > topic.tombstoneMs();
  }

  boolean hasIncidents() {
    return !incidents.isEmpty();
  }

  /** The record with this position as its source offset. */
  SourceRecord attachTo(SourceRecord record) {
    Map<String, Object> stored = new HashMap<>(incidents);
    stored.putAll(Map.of("offset", offset, "since", since, "time", time, "checksum", checksumOf(record)));
    return new SourceRecord(
        record.sourcePartition(), stored, record.topic(), record.kafkaPartition(), record.keySchema(), record.key(),
        record.valueSchema(), record.value(), record.timestamp(), record.headers());
  }

  private static long offsetOf(SourceRecord record) {
    return longOf(record.sourceOffset(), "offset", -1);
  }

  private static long checksumOf(SourceRecord record) {
    CRC32 crc = new CRC32();
    if (record.key() instanceof byte[] key) crc.update(key);
    if (record.value() instanceof byte[] value) crc.update(value);
    return crc.getValue() ^ (record.timestamp() == null ? 0 : record.timestamp());
  }
}
