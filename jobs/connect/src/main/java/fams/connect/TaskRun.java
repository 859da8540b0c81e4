package fams.connect;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/** What a task has read, written and committed since one start. Times are in ms of {@link TaskActivity#now}. */
final class TaskRun {
  /**
   * What a failed run has left in its destination.
   *
   * @param firstRecords identities of the first records that a source has committed
   * @param records how far the run got
   * @param willRepeat whether it is known without a comparison that the next run writes these records again
   */
  record Output(Set<Long> firstRecords, long records, boolean willRepeat) {}

  /** Records of one partition that a sink has read but not committed. @param rereads how often the consumer went back to them */
  private record Uncommitted(long from, long to, long since, int rereads) {}

  private static final int SAMPLE_RECORDS = 100;
  /** A task reports a batch while it still polls, so a sample must not take a new batch for a finished one. */
  private static final long BATCH_START_MS = 5000;

  private final boolean isSink;
  private final long startedAt = TaskActivity.now();
  private volatile boolean isRefused;
  private long records;
  private long committed;

  private final List<Long> firstRecords = new ArrayList<>();
  private Supplier<Long> saturatedBytesPerSecond = () -> null;
  private int pendingSends;
  private String topic;
  private long waitingSince;
  private long recordsBeforeOffset;
  private boolean isOffsetUnfinished;
  private boolean isCommittedOffsetUnfinished;
  /** The hash of the last source offset, by the hash of its source partition. */
  private final Map<Integer, Integer> sourceOffsets = new HashMap<>();
  private long offsetChangedAt = startedAt;

  private final Map<TopicPartition, Uncommitted> uncommitted = new HashMap<>();
  private final Deliveries deliveries = new Deliveries();
  /** By partition, the offset that was out of range. The first record after the offset reset shows how many were deleted. */
  private final Map<String, Long> lostPositions = new HashMap<>();
  private long readAt = startedAt;
  private long skippedByPlugin;
  private boolean hasBadRecord;
  private boolean hasDeadLetterTopic;
  private Rejections.Count rejected = Rejections.Count.NONE;

  TaskRun(boolean isSink) {
    this.isSink = isSink;
  }

  boolean isSink() {
    return isSink;
  }

  /** The {@link CrashGuard} did not let the task start. */
  void onRefused() {
    isRefused = true;
  }

  boolean isRefused() {
    return isRefused;
  }

  synchronized void onSend(String to, byte[] key, byte[] value) {
    if (pendingSends++ == 0) waitingSince = TaskActivity.now();
    topic = to;
    records++;
    // Prefer the key: a value may contain the time of the read, and then differs between two runs for the same row.
    if (firstRecords.size() < SAMPLE_RECORDS) firstRecords.add((long) to.hashCode() << 32 ^ Arrays.hashCode(key == null ? value : key));
  }

  synchronized void onSendEnd(boolean isAcknowledged, boolean isTransactional) {
    pendingSends = Math.max(0, pendingSends - 1);
    if (pendingSends == 0) notifyAll();
    if (!isAcknowledged) return;
    waitingSince = TaskActivity.now();
    if (!isTransactional) committed++;
  }

  /** @param isUnfinished whether the plugin starts over from this offset, instead of continuing */
  synchronized void onOffsetSend(byte[] partition, byte[] offset, boolean isUnfinished) {
    recordsBeforeOffset = records;
    isOffsetUnfinished = isUnfinished;
    Integer hash = Arrays.hashCode(offset);
    boolean hasChanged = !hash.equals(sourceOffsets.put(Arrays.hashCode(partition), hash));
    // All records of a snapshot may have the same offset.
    if (hasChanged || isUnfinished) offsetChangedAt = TaskActivity.now();
  }

  /** The offsets are the last records of each transaction. */
  synchronized void onOffsetAcknowledged() {
    committed = recordsBeforeOffset;
    isCommittedOffsetUnfinished = isOffsetUnfinished;
  }

  synchronized boolean awaitSends(long timeoutMs) throws InterruptedException {
    long deadline = TaskActivity.now() + timeoutMs;
    for (long left = timeoutMs; pendingSends > 0 && left > 0; left = deadline - TaskActivity.now()) wait(left);
    return pendingSends == 0;
  }

  synchronized void reportSaturation(Supplier<Long> bytesPerSecond) {
    saturatedBytesPerSecond = bytesPerSecond;
  }

  synchronized void onProducerClosed() {
    pendingSends = 0;
  }

  synchronized void onConsume(TopicPartition partition, long first, long last, int count) {
    records += count;
    readAt = TaskActivity.now();
    deliveries.onConsume(partition, first, last, count);
    Uncommitted before = uncommitted.getOrDefault(partition, new Uncommitted(first, first, TaskActivity.now(), 0));
    int rereads = before.rereads() + (first < before.to() ? 1 : 0);
    uncommitted.put(partition, new Uncommitted(Math.min(first, before.from()), last + 1, before.since(), rereads));
  }

  /** @param partition as in {@link TopicPartition#toString} */
  synchronized void onOffsetOutOfRange(String partition, long position) {
    lostPositions.putIfAbsent(partition, position);
  }

  /** The offsets that Kafka deleted before the task read them. A single one is usually the transaction marker after the last record. */
  synchronized long takeDeletedBefore(TopicPartition partition, long first) {
    Long position = lostPositions.isEmpty() ? null : lostPositions.remove(partition.toString());
    return position == null || first - position <= 1 ? 0 : first - position;
  }

  /** The task has read the next batch, so it is done with the previous one. */
  synchronized void onBatchEnd(long delivered) {
    deliveries.onBatchEnd(delivered);
  }

  synchronized long committed() {
    return committed;
  }

  synchronized long readAt() {
    return readAt;
  }

  synchronized boolean hasOldBatch() {
    return deliveries.hasOpenBatch() && TaskActivity.now() - readAt > BATCH_START_MS;
  }

  synchronized void onIdle(long delivered) {
    if (hasOldBatch()) deliveries.onBatchEnd(delivered);
  }

  synchronized void onCommit(TopicPartition partition, long offset) {
    Uncommitted before = uncommitted.get(partition);
    if (before == null || offset <= before.from()) return;
    committed += offset - before.from();
    deliveries.onCommit();
    if (offset >= before.to()) uncommitted.remove(partition);
    else uncommitted.put(partition, new Uncommitted(offset, before.to(), TaskActivity.now(), 0));
  }

  /** A paused task is not expected to commit. */
  synchronized void onPaused() {
    offsetChangedAt = TaskActivity.now();
    readAt = offsetChangedAt;
    uncommitted.replaceAll((partition, one) -> new Uncommitted(one.from(), one.to(), offsetChangedAt, 0));
  }

  /** The destination is up, and has refused the content of a record. */
  synchronized void onBadRecord() {
    hasBadRecord = true;
  }

  synchronized void onSkippedByPlugin() {
    skippedByPlugin++;
  }

  synchronized void onDeadLetterProducer() {
    hasDeadLetterTopic = true;
  }

  /**
   * @param tolerated the records that the task has given up on since its start
   * @param deadLetterFailures those among them that the dead letter topic did not accept
   * @return what has been added since the last call
   */
  synchronized Rejections.Count onRejected(long tolerated, long deadLetterFailures) {
    long dropped = hasDeadLetterTopic ? Math.min(tolerated, deadLetterFailures) : tolerated;
    Rejections.Count before = rejected;
    rejected = new Rejections.Count(dropped + skippedByPlugin, tolerated - dropped, 0);
    return rejected.minus(before);
  }

  /** Null if the run has written nothing that a restart could write again. */
  synchronized Output output() {
    // A sink may have written the records of its batch that precede the refused one.
    if (isSink) return hasBadRecord && committed == 0 && records > 1 ? new Output(Set.of(), 0, true) : null;
    List<Long> sample = firstRecords.subList(0, (int) Math.min(committed, firstRecords.size()));
    return committed == 0 ? null : new Output(new HashSet<>(sample), records, isCommittedOffsetUnfinished);
  }

  synchronized void addTo(Map<String, Object> report) {
    long now = TaskActivity.now();
    report.put("runningMs", now - startedAt);
    report.put("readAgeMs", isSink ? now - readAt : null);
    report.put("committed", committed);
    report.put("saturatedBytesPerSecond", saturatedBytesPerSecond.get());
    report.put("sending", pendingSends == 0 ? null : Map.of("topic", topic, "waitedMs", now - waitingSince));
    report.put("offsetAgeMs", sourceOffsets.isEmpty() ? null : now - offsetChangedAt);
    report.put("uncommitted", uncommitted.entrySet().stream().map(entry -> Map.of(
        "topic", entry.getKey().topic(),
        "partition", entry.getKey().partition(),
        "offset", entry.getValue().from(),
        "ageMs", now - entry.getValue().since(),
        "end", entry.getValue().to(),
        "isSkipped", entry.getValue().rereads() == 0 && deliveries.isSkippedFrom(entry.getKey(), entry.getValue().from()),
        "rereads", entry.getValue().rereads())).toList());
  }
}
