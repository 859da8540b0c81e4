package fams.connect.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the partitions that the standby can accept, so that one topic does not stop the others, and keeps a {@link Position} for each.
 * Connect commits each poll before the next one, so a partition that had to wait continues from its stored offset.
 *
 * <p>Invariant: a record is committed only if it was read from, and written to, the two topics whose ids `provision` has linked.
 */
final class Copier {
  private static final Logger LOG = LoggerFactory.getLogger(Copier.class);

  static final long CHECK_EVERY_MS = 5_000;
  /** Retention or compaction may remove a record that the standby would reject. */
  static final long RETRY_RECORD_MS = 120_000;
  /** The primary's replica may be repaired, or another one may become the leader. */
  static final long RETRY_CORRUPT_MS = 30_000;
  private static final long IDLE_MS = 500;

  private final Map<String, MirroredTopic> topics;
  private final String sourceAlias;
  private final long maxBlockMs;
  private final Reader reader;
  private final Clusters clusters;
  private final OffsetStorageReader offsets;
  private final LongSupplier clock;

  /** A topic that was created again leaves this set. Linking it anew restarts the task. */
  private final Set<TopicPartition> assigned;
  /** The partitions that are being read. */
  private final Map<TopicPartition, Position> positions = new HashMap<>();
  /** The partitions that wait at a record, and when to read it again. */
  private final Map<TopicPartition, Long> retryAt = new HashMap<>();
  /** The topics whose id on the primary was checked after the consumer's last metadata update, which saves round trips. */
  private final Set<String> confirmed = new HashSet<>();
  private Standby standby = Standby.UNKNOWN;
  private long nextCheckAt;

  /** @param clock epoch ms */
  Copier(Map<String, String> config, Reader reader, Clusters clusters, OffsetStorageReader offsets, LongSupplier clock) {
    topics = MirroredTopic.parseAll(config);
    sourceAlias = config.get("source.cluster.alias");
    maxBlockMs = Long.parseLong(config.get("producer.override.max.block.ms"));
    assigned = new HashSet<>(Stream.of(config.get(MirrorConnector.ASSIGNED_PARTITIONS).split(",")).map(Copier::parsePartition).toList());
    this.reader = reader;
    this.clusters = clusters;
    this.offsets = offsets;
    this.clock = clock;
  }

  private static TopicPartition parsePartition(String name) {
    int dash = name.lastIndexOf('-');
    return new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
  }

  /** The records of one transaction; null if there are none. */
  List<SourceRecord> poll() throws InterruptedException {
    for (TopicPartition partition : reader.takeCorruptPartitions()) {
      LOG.warn("Not copying {}: the primary has a corrupt batch", partition);
      suspend(partition, RETRY_CORRUPT_MS);
    }
    if (clock.getAsLong() >= nextCheckAt) checkStandby();
    if (positions.isEmpty()) {
      Thread.sleep(IDLE_MS);
      return null;
    }
    Map<TopicPartition, List<SourceRecord>> records = toSourceRecords(reader.read());
    if (records.isEmpty()) return null;
    Set<String> linked = linkedOf(records.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()));
    records.keySet().removeIf(partition -> !linked.contains(partition.topic()));
    List<SourceRecord> accepted = accept(records);
    reader.retain(positions.keySet());
    return accepted.isEmpty() ? null : new Batch(accepted, maxBlockMs, System::nanoTime, () -> requireSameCopies(linked));
  }

  private void suspend(TopicPartition partition, long forMs) {
    long now = clock.getAsLong();
    retryAt.put(partition, now + forMs);
    positions.remove(partition);
    nextCheckAt = now;
  }

  private void checkStandby() throws InterruptedException {
    Standby before = standby;
    Standby current = clusters.standby(assigned);
    if (current != null) standby = current;
    long now = clock.getAsLong();
    nextCheckAt = now + CHECK_EVERY_MS;
    standby.unwritable().forEach((partition, problem) -> {
      if (!problem.equals(before.unwritable().get(partition))) LOG.warn("Not copying {}: {}", partition, problem);
    });
    retryAt.values().removeIf(at -> at <= now || !standby.limits().equals(before.limits()));
    Set<TopicPartition> wanted = new HashSet<>(assigned);
    wanted.removeIf(partition -> retryAt.containsKey(partition) || standby.unwritable().containsKey(partition));
    positions.keySet().retainAll(wanted);
    reader.retain(positions.keySet());
    wanted.removeAll(positions.keySet());
    if (!wanted.isEmpty()) resume(wanted, now);
  }

  private void resume(Set<TopicPartition> partitions, long now) {
    var stored = offsets.offsets(partitions.stream().map(this::sourcePartitionOf).toList());
    Map<TopicPartition, Long> starts = new HashMap<>();
    for (TopicPartition partition : partitions) {
      Position position = new Position(topics.get(partition.topic()), stored.get(sourcePartitionOf(partition)), now);
      positions.put(partition, position);
      starts.put(partition, position.start());
    }
    reader.add(starts);
  }

  /** Connect looks an offset up by its serialized key, so this must be the kind of map that MirrorMaker 2 uses, with its key order. */
  private Map<String, Object> sourcePartitionOf(TopicPartition partition) {
    Map<String, Object> key = new HashMap<>();
    key.put("topic", partition.topic());
    key.put("partition", partition.partition());
    key.put("cluster", sourceAlias);
    return key;
  }

  private Map<TopicPartition, List<SourceRecord>> toSourceRecords(List<ConsumerRecord<byte[], byte[]>> records) {
    Map<TopicPartition, List<SourceRecord>> byPartition = new HashMap<>();
    for (ConsumerRecord<byte[], byte[]> record : records) {
      TopicPartition partition = new TopicPartition(record.topic(), record.partition());
      List<SourceRecord> all = byPartition.computeIfAbsent(partition, absent -> new ArrayList<>());
      ConnectHeaders headers = new ConnectHeaders();
      for (Header header : record.headers()) headers.addBytes(header.key(), header.value());
      all.add(new SourceRecord(
          all.isEmpty() ? sourcePartitionOf(partition) : all.get(0).sourcePartition(), Map.of("offset", record.offset()),
          record.topic(), record.partition(), Schema.OPTIONAL_BYTES_SCHEMA, record.key(), Schema.OPTIONAL_BYTES_SCHEMA, record.value(),
          record.timestamp(), headers));
    }
    return byPartition;
  }

  /** Ids are never reused, so a topic that has the linked one after a fetch had it during the fetch. */
  private Set<String> linkedOf(Set<String> names) {
    if (reader.takeMetadataUpdate()) confirmed.clear();
    Set<String> unconfirmed = new HashSet<>(names);
    unconfirmed.removeAll(confirmed);
    if (!unconfirmed.isEmpty()) confirmed.addAll(keepLinked(unconfirmed, clusters.primaryIds(unconfirmed), MirroredTopic::primaryId, "primary"));
    Set<String> sources = new HashSet<>(names);
    sources.retainAll(confirmed);
    return keepLinked(sources, clusters.standbyIds(sources), MirroredTopic::standbyId, "standby");
  }

  /** Stops reading the others. A topic without an id is tried again, because the broker may not have learned of it yet. */
  private Set<String> keepLinked(Set<String> names, Map<String, String> ids, Function<MirroredTopic, String> linkedId, String role) {
    Set<String> linked = new HashSet<>();
    for (String name : names) {
      String id = ids.get(name);
      if (id != null && id.startsWith(linkedId.apply(topics.get(name)))) {
        linked.add(name);
        continue;
      }
      LOG.warn("Not copying topic {}: it {} on the {}", name, id == null ? "cannot be described" : "was deleted and created again", role);
      positions.keySet().removeIf(partition -> partition.topic().equals(name));
      if (id != null) assigned.removeIf(partition -> partition.topic().equals(name));
    }
    return linked;
  }

  /** The producer retries a write to a deleted topic, and succeeds once another one has its name. A failed task aborts its transaction. */
  private void requireSameCopies(Set<String> names) {
    Set<String> lost = new HashSet<>(names);
    lost.removeAll(keepLinked(names, clusters.standbyIds(names), MirroredTopic::standbyId, "standby"));
    if (!lost.isEmpty()) throw new ConnectException("The standby has deleted " + lost + ", or the mirror's ACLs, during a transaction");
  }

  private List<SourceRecord> accept(Map<TopicPartition, List<SourceRecord>> records) {
    Set<TopicPartition> jumps = new HashSet<>(records.keySet());
    jumps.removeIf(partition -> !positions.get(partition).hasJump(records.get(partition)));
    Map<TopicPartition, Long> logStarts = jumps.isEmpty() ? Map.of() : clusters.logStarts(jumps);
    List<SourceRecord> accepted = new ArrayList<>();
    records.forEach((partition, all) -> accept(partition, all, logStarts.getOrDefault(partition, Position.NO_JUMP), accepted));
    return accepted;
  }

  private void accept(TopicPartition partition, List<SourceRecord> records, long logStart, List<SourceRecord> accepted) {
    Position position = positions.get(partition);
    long now = clock.getAsLong();
    int before = accepted.size();
    for (SourceRecord record : records) {
      String objection = standby.objectionTo(record, now);
      if (objection != null && !position.isLastCopied(record)) {
        LOG.warn("Not copying {} from offset {} on: {}", partition, record.sourceOffset().get("offset"), objection);
        suspend(partition, RETRY_RECORD_MS);
        break;
      }
      if (!position.advance(record, logStart, now)) continue;
      // Connect stores the offset of the last record that it has sent, which is an earlier one if the task stops within a batch.
      accepted.add(position.hasIncidents() ? position.attachTo(record) : record);
    }
    int last = accepted.size() - 1;
    if (last >= before) accepted.set(last, position.attachTo(accepted.get(last)));
  }
}
