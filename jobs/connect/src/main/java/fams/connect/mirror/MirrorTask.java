package fams.connect.mirror;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.mirror.MirrorSourceTask;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs MirrorMaker 2's task on the partitions that the standby can accept, so that one topic does not stop the others, and keeps a
 * {@link Position} for each. Connect commits each poll before the next one, so the inner task can be replaced between two polls.
 */
public final class MirrorTask extends SourceTask {
  private static final Logger LOG = LoggerFactory.getLogger(MirrorTask.class);

  private static final long CHECK_EVERY_MS = 5_000;
  /** Retention or compaction may remove a record that the standby would reject. */
  private static final long RETRY_RECORD_MS = 120_000;
  private static final long IDLE_MS = 500;

  private Map<String, String> config;
  private Map<String, MirroredTopic> topics;
  private Set<TopicPartition> assigned;
  private Admin primaryAdmin;
  private Admin standbyAdmin;

  private Standby standby = Standby.UNKNOWN;
  private long nextCheckAt;
  /** The partitions that wait at a record, and when to read it again. */
  private final Map<TopicPartition, Long> retryAt = new HashMap<>();
  /** The partitions of the inner task, which is null if there are none. */
  private final Map<TopicPartition, Position> positions = new HashMap<>();
  private volatile MirrorSourceTask inner;
  /** Whether the inner task has read records that were not copied, so that it must start again from the stored offsets. */
  private boolean hasDroppedRecords;

  @Override
  public String version() {
    return new MirrorConnector().version();
  }

  @Override
  public void start(Map<String, String> props) {
    config = props;
    topics = MirroredTopic.parseAll(props);
    assigned = Stream.of(props.get(MirrorConnector.ASSIGNED_PARTITIONS).split(",")).map(MirrorTask::parsePartition).collect(Collectors.toSet());
    primaryAdmin = Admin.create(Utils.<Object>entriesWithPrefix(new HashMap<>(props), "source.cluster."));
    standbyAdmin = Admin.create(Utils.<Object>entriesWithPrefix(new HashMap<>(props), "target.cluster."));
  }

  private static TopicPartition parsePartition(String name) {
    int dash = name.lastIndexOf('-');
    return new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
  }

  @Override
  public List<SourceRecord> poll() throws InterruptedException {
    if (System.currentTimeMillis() >= nextCheckAt) checkStandby();
    if (inner == null) {
      Thread.sleep(IDLE_MS);
      return null;
    }
    List<SourceRecord> records = inner.poll();
    return records == null ? null : accept(records, System.currentTimeMillis());
  }

  private void checkStandby() throws InterruptedException {
    Standby before = standby;
    try {
      standby = Standby.read(standbyAdmin, assigned, Long.parseLong(config.get("producer.override.max.request.size")));
    } catch (ExecutionException e) {
      LOG.debug("Could not describe the topics of the standby", e);
    }
    long now = System.currentTimeMillis();
    nextCheckAt = now + CHECK_EVERY_MS;
    standby.unwritable().forEach((partition, problem) -> {
      if (!problem.equals(before.unwritable().get(partition))) LOG.warn("Not copying {}: {}", partition, problem);
    });
    retryAt.values().removeIf(at -> at <= now || !standby.limits().equals(before.limits()));
    Set<TopicPartition> wanted = new HashSet<>(assigned);
    wanted.removeIf(partition -> retryAt.containsKey(partition) || standby.unwritable().containsKey(partition));
    if (hasDroppedRecords || !wanted.equals(positions.keySet())) restartInner(wanted, now);
  }

  private void restartInner(Set<TopicPartition> partitions, long now) {
    stopInner();
    positions.clear();
    hasDroppedRecords = false;
    if (partitions.isEmpty()) return;
    var stored = context.offsetStorageReader().offsets(partitions.stream().map(this::sourcePartitionOf).toList());
    Map<Map<String, ?>, Map<String, Object>> starts = new HashMap<>();
    for (TopicPartition partition : partitions) {
      Position position = new Position(topics.get(partition.topic()), stored.get(sourcePartitionOf(partition)), now);
      positions.put(partition, position);
      starts.put(sourcePartitionOf(partition), position.startAfter());
    }
    Map<String, String> innerConfig = new HashMap<>(config);
    innerConfig.put(MirrorConnector.ASSIGNED_PARTITIONS, partitions.stream().map(TopicPartition::toString).collect(Collectors.joining(",")));
    MirrorSourceTask task = new MirrorSourceTask();
    task.initialize(new StartOffsets(context, starts));
    task.start(innerConfig);
    inner = task;
  }

  /** Connect looks an offset up by its serialized key, so this must be the kind of map that MirrorMaker 2 uses, with its key order. */
  private Map<String, Object> sourcePartitionOf(TopicPartition partition) {
    Map<String, Object> key = new HashMap<>();
    key.put("topic", partition.topic());
    key.put("partition", partition.partition());
    key.put("cluster", config.get("source.cluster.alias"));
    return key;
  }

  private List<SourceRecord> accept(List<SourceRecord> records, long now) {
    Map<TopicPartition, List<SourceRecord>> byPartition =
        records.stream().collect(Collectors.groupingBy(record -> new TopicPartition(record.topic(), record.kafkaPartition())));
    Map<TopicPartition, OffsetSpec> jumps = new HashMap<>();
    byPartition.forEach((partition, all) -> {
      if (positions.get(partition).isJump(all.get(0))) jumps.put(partition, OffsetSpec.earliest());
    });
    ListOffsetsResult logStarts = jumps.isEmpty() ? null : primaryAdmin.listOffsets(jumps);
    List<SourceRecord> accepted = new ArrayList<>(records.size());
    byPartition.forEach((partition, all) ->
        accept(partition, all, jumps.containsKey(partition) ? () -> logStartOf(logStarts, partition) : null, now, accepted));
    return accepted.isEmpty() ? null : new Batch(accepted, Long.parseLong(config.get("producer.override.max.block.ms")));
  }

  private void accept(TopicPartition partition, List<SourceRecord> records, LongSupplier logStart, long now, List<SourceRecord> accepted) {
    Position position = positions.get(partition);
    int before = accepted.size();
    for (SourceRecord record : records) {
      String objection = standby.objectionTo(record, now);
      if (objection != null && !position.isLastCopied(record)) {
        LOG.warn("Not copying {} from offset {} on: {}", partition, record.sourceOffset().get("offset"), objection);
        retryAt.put(partition, now + RETRY_RECORD_MS);
        hasDroppedRecords = true;
        nextCheckAt = now;
        break;
      }
      if (!position.advance(record, record == records.get(0) ? logStart : null, now)) continue;
      // Connect stores the offset of the last record that it has sent, which is an earlier one if the task stops within a batch.
      accepted.add(position.hasIncidents() ? position.attachTo(record) : record);
    }
    int last = accepted.size() - 1;
    if (last >= before) accepted.set(last, position.attachTo(accepted.get(last)));
  }

  /** The task fails and is restarted if the primary does not respond, because it would otherwise pass over a gap unnoticed. */
  private static long logStartOf(ListOffsetsResult result, TopicPartition partition) {
    try {
      return result.partitionResult(partition).get().offset();
    } catch (InterruptedException | ExecutionException e) {
      throw new ConnectException("Could not read the log start offset of " + partition + " on the primary", e);
    }
  }

  @Override
  public void commitRecord(SourceRecord record, RecordMetadata metadata) {
    MirrorSourceTask task = inner;
    if (task != null) task.commitRecord(record, metadata);
  }

  @Override
  public void commit() {
    MirrorSourceTask task = inner;
    if (task != null) task.commit();
  }

  private void stopInner() {
    MirrorSourceTask task = inner;
    inner = null;
    if (task != null) task.stop();
  }

  @Override
  public void stop() {
    stopInner();
    for (Admin admin : new Admin[] {primaryAdmin, standbyAdmin}) if (admin != null) admin.close(Duration.ZERO);
  }
}
