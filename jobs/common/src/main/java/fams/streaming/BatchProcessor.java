package fams.streaming;

import fams.publish.PublicList;
import fams.site.Site;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.log4j.Logger;

/**
 * Processes batches on the driver, one at a time: adds the executors' sums to the day's totals, commits, and publishes the ranking. A record
 * without a time belongs to the day of its batch time. A failed batch exits the process, because Spark would skip it and continue with the next.
 */
final class BatchProcessor {
  private static final Logger LOG = Logger.getLogger(BatchProcessor.class);
  /** Long enough for a leader election or for a replacement executor. */
  private static final long RETRY_TIMEOUT_MS = 60_000;
  /** Older empty batches are not published: thousands can queue up during a pause. */
  private static final long MAX_EMPTY_BATCH_AGE_INTERVALS = 3;
  private static final long SITE_POLL_MS = 500;

  private final CalculatorSettings settings;
  private final BaseSnapshotStore store;
  private final CalculatorStatus status;
  private final JobExit jobExit;
  private final Consumer<PublicList> publisher;
  private final ReentrantLock batchLock = new ReentrantLock();
  private final SnapshotSchedule schedule = new SnapshotSchedule();
  private final HotLists lists;
  private final Totals totals;
  private List<String> savedSitePages;
  private Map<String, String> savedTitles = Collections.emptyMap();
  /** The totals are consistent and newer than the last snapshot. */
  private boolean dirty;
  private volatile boolean stopping;

  /** Runs a Spark job that sums the records in [from, next) of each partition. */
  interface Aggregator {
    List<Sums> aggregate(Map<Integer, Long> from, Map<Integer, Long> next, Counting counting);
  }

  /** @param publisher receives each list after its commit, and must not block; null without `publish` */
  BatchProcessor(
      Snapshot start, CalculatorSettings settings, BaseSnapshotStore store, CalculatorStatus status, JobExit jobExit, Consumer<PublicList> publisher) {
    savedSitePages = start.details.sitePages;
    lists = new HotLists(settings.rules, settings.weights, settings.top, settings.site.isEmpty() ? null : startReading(settings.site, savedSitePages));
    totals = new Totals(start, lists);
    totals.moveTo(settings.zone);
    this.publisher = publisher;
    this.settings = settings;
    this.store = store;
    this.status = status;
    this.jobExit = jobExit;
  }

  private static Site startReading(String origin, List<String> saved) {
    Site site = new Site(origin, saved);
    PeriodicTask.every(SITE_POLL_MS, "site-listed", () -> site.readDuePages(true));
    PeriodicTask.every(SITE_POLL_MS, "site-others", () -> site.readDuePages(false));
    return site;
  }

  void process(List<PartitionRange> ranges, long batchTime, Aggregator aggregator) {
    try {
      batchLock.lockInterruptibly();
    } catch (InterruptedException e) {
      return;
    }
    try {
      if (!stopping) processLocked(ranges, batchTime, aggregator);
    } catch (Throwable failure) {
      // Uncommitted records are processed again after the restart.
      if (!stopping) jobExit.with(failure);
    } finally {
      batchLock.unlock();
    }
  }

  /**
   * Replays the records that the previous calculator processed after its last snapshot.
   * @return the start offsets of the stream
   */
  Map<Integer, Long> replay(Map<Integer, Long> processedOffsets, Aggregator aggregator) throws Exception {
    DaySummary start = totals.position();
    Map<Integer, Long> next = new TreeMap<>(start.next);
    next.putAll(processedOffsets);
    if (next.equals(start.next)) return next;
    status.setState("starting", "replaying the records after the last snapshot");
    // These records belong to the snapshot's day, whatever the date is now: every new day starts with a snapshot.
    totals.add(totals.batchMs(), start.day, next, aggregate(aggregator, start, next, start.day));
    status.setState("starting", null);
    return next;
  }

  /**
   * Waits for the current batch, commits a final snapshot and ignores later batches.
   * @return false if the current batch did not finish in time
   */
  boolean stop(long timeoutMs) throws InterruptedException {
    stopping = true;
    if (!batchLock.tryLock(timeoutMs, TimeUnit.MILLISECONDS)) return false;
    try {
      if (dirty) commit(null, 0);
    } catch (Exception failure) {
      LOG.warn("could not commit a final snapshot; the next start replays from the previous one: " + JobExit.reasonOf(failure));
    }
    return true;
  }

  boolean isBusy() {
    return batchLock.isLocked();
  }

  private void processLocked(List<PartitionRange> ranges, long batchTime, Aggregator aggregator) throws Exception {
    long startNs = System.nanoTime();
    DaySummary before = totals.position();
    Recovery.checkClock(before.day, Instant.ofEpochMilli(Math.max(batchTime, System.currentTimeMillis())).atZone(settings.zone));
    Map<Integer, Long> next = nextOffsets(ranges, before.next);
    String day = dayOf(batchTime, settings.zone, before.day);
    boolean changed = !day.equals(before.day) || !next.equals(before.next);
    long evictionsBefore = totals.evictions();
    if (changed) {
      List<Sums> sums = aggregate(aggregator, before, next, day);
      // After a pause, a batch from before midnight has the records since. They would be lost as records of the future.
      long nowMs = System.currentTimeMillis();
      String today = dayOf(nowMs, settings.zone, day);
      if (!today.equals(day) && sums.stream().anyMatch(Sums::hasFutureRecords)) {
        day = today;
        sums = aggregate(aggregator, before, next, day);
      }
      status.recordsRead(sums);
      // If add() fails halfway, stop() must not commit the totals.
      dirty = false;
      // Totals.moveTo() takes a batch time before the day for a change of the zone.
      totals.add(day.equals(dayOf(batchTime, settings.zone, "")) ? batchTime : nowMs, day, next, sums);
      dirty = true;
      schedule.batchProcessed(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
    }
    // A new day is committed even without records, or the hot list would keep showing yesterday.
    boolean snapshotDue = !day.equals(before.day) || store.requiresSnapshot() || changed && schedule.isDue();
    // A replay would evict other pages, and so change a published ranking.
    snapshotDue |= totals.evictions() > evictionsBefore;
    Ranking ranking = lists.rankingOf(totals);
    // A deleted page must not return with the next calculator. What else was read can wait for an idle batch.
    snapshotDue |= !ranking.titles().equals(savedTitles) || !changed && !savedSitePages.containsAll(lists.savedPages());
    boolean recent = System.currentTimeMillis() - batchTime < MAX_EMPTY_BATCH_AGE_INTERVALS * settings.intervalMs;
    if (snapshotDue || changed || recent) {
      if (snapshotDue) ranking = commit(ranking, batchTime);
      else if (changed) store.commitOffsets(batchTime, totals.position(), recordOf(ranking, batchTime));
      else store.publish(recordOf(ranking, batchTime));
      if (publisher != null) publisher.accept(ranking.toPublicList(batchTime, settings.site));
      LOG.info(ranking.toLogText(batchTime));
    } else store.checkNotFenced();
    status.setSite(totals.arrival.json(), lists.siteJson(ranking));
    status.batchCompleted(totals.position(), batchTime, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
  }

  /** @param proposed null to publish none. @return the ranking that was published, which differs after an eviction */
  private Ranking commit(Ranking proposed, long batchTime) throws Exception {
    Ranking ranking = proposed;
    for (dirty = true; dirty; ) {
      try {
        Snapshot snapshot = totals.snapshot(store.epoch(), publisher != null);
        schedule.snapshotWritten(store.commit(snapshot, ranking == null ? null : recordOf(ranking, batchTime)));
        savedSitePages = snapshot.details.sitePages;
        if (ranking != null) savedTitles = ranking.titles();
        dirty = false;
      } catch (BaseSnapshotStore.SnapshotTooLarge failure) {
        if (!totals.evict()) throw failure;
        if (ranking != null) ranking = lists.rankingOf(totals);
      }
    }
    status.snapshotCommitted(totals.batchMs(), store.committedOffset());
    return ranking;
  }

  /** The key is the batch time, so that consumers can detect duplicates. */
  private ProducerRecord<byte[], byte[]> recordOf(Ranking ranking, long batchTime) {
    byte[] key = Long.toString(batchTime).getBytes(StandardCharsets.UTF_8);
    return new ProducerRecord<>(settings.outputTopic, 0, key, ranking.json(store.epoch(), batchTime).getBytes(StandardCharsets.UTF_8));
  }

  private List<Sums> aggregate(Aggregator aggregator, DaySummary before, Map<Integer, Long> next, String day) throws Exception {
    if (next.equals(before.next)) return Collections.emptyList();
    Counting counting = new Counting(settings.rules, settings.zone, settings.weights, next.size(), day, before.day);
    return Retry.withTimeout(RETRY_TIMEOUT_MS, this::reportRetry, () -> {
      if (stopping) throw new InterruptedException("the calculator is stopping");
      List<Sums> sums = aggregator.aggregate(before.next, next, counting);
      if (sums.stream().allMatch(Sums::isCurrent)) return sums;
      throw new IllegalStateException("a Spark worker has another release of fams-ops: run \"fams-ops launch\"");
    });
  }

  private void reportRetry(String reason) {
    String message = "retrying a failed batch: " + reason;
    LOG.warn(message);
    status.setReason(message);
  }

  /** @throws IllegalStateException if the batch does not start where the previous one ended, or ends before its start */
  static Map<Integer, Long> nextOffsets(List<PartitionRange> ranges, Map<Integer, Long> processed) {
    Map<Integer, Long> next = new TreeMap<>(processed);
    for (PartitionRange range : ranges) {
      Long expected = next.put(range.partition, range.until);
      if (expected == null || expected != range.from || range.until < range.from)
        throw new IllegalStateException("the batch covers " + range + ", but the previous batch ended at offset " + expected);
    }
    return next;
  }

  /** Never earlier than the previous day: after a failover, the new host's clock can be behind. */
  static String dayOf(long batchTime, ZoneId zone, String previousDay) {
    String day = Instant.ofEpochMilli(batchTime).atZone(zone).toLocalDate().toString();
    return day.compareTo(previousDay) < 0 ? previousDay : day;
  }
}
