package fams.application;

import fams.streaming.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.execution.streaming.runtime.StreamingQueryWrapper;
import org.apache.spark.sql.streaming.StreamingQueryException;
import org.apache.spark.sql.streaming.StreamingQueryProgress;

/** The structured queries of the application. */
final class Queries implements Workload {
  /** Time for the application to start its next query, or to report the failure of one with its own stack trace. */
  private static final long GRACE_MS = 2000;
  private static final long POLL_MS = 50;
  /** Null on executors. */
  private static volatile Queries instance;

  private final Launcher launcher;
  private final QueryRecords records;
  /** By checkpoint, so that a query that the application starts again replaces its earlier run. */
  private final Map<String, Query> queries = new ConcurrentHashMap<>();
  private volatile List<String> unused = List.of();
  private volatile long lastStartMs;
  private volatile boolean isDraining;

  private Queries(Launcher launcher) {
    this.launcher = launcher;
    records = new QueryRecords(launcher.checkpoint, launcher.generation.group);
  }

  static Queries create(Launcher launcher) {
    instance = new Queries(launcher);
    return instance;
  }

  static Queries instance() {
    return instance;
  }

  private static Query at(Path checkpoint) {
    return instance == null ? null : instance.queries.get(checkpoint.toUri().getPath());
  }

  /** While the application stops, this never returns, and the batch is not planned. */
  static void beforeBatch(Path checkpoint) {
    Query query = at(checkpoint);
    if (query != null && instance.isDraining) park(query);
  }

  static void afterBatch(Path checkpoint, long batchId) {
    Query query = at(checkpoint);
    if (query != null) query.onCommitted(batchId);
  }

  private static void park(Query query) {
    query.isParked = true;
    new Semaphore(0).acquireUninterruptibly();
  }

  void onStarted(UUID id) {
    Query query = new Query(((StreamingQueryWrapper) SparkSession.active().streams().get(id)).streamingQuery(), launcher.checkpoint.location());
    lastStartMs = Launcher.workingMs();
    queries.values().removeIf(other -> !other.execution.isActive() && other.hasTemporaryCheckpoint());
    queries.put(query.root.toUri().getPath(), query);
    String shared = launcher.settings.get("sharedDirectory");
    boolean isShared = !"file".equals(query.root.toUri().getScheme()) || !shared.isEmpty() && query.root.toUri().getPath().startsWith(shared + "/");
    if (launcher.settings.runsOnCluster() && !isShared && !query.hasTemporaryCheckpoint())
      launcher.fail("the checkpoint " + query.root + " is on the local disk of each host. Set checkpointLocation to $FAMS_OPS_CHECKPOINT or a directory below it", "");
    for (;;) {
      try {
        records.requireIntact(query);
        if (!isDraining) return;
        park(query);
      } catch (Hold reason) {
        if (reason.cause != Hold.Cause.CHECKPOINT) {
          pause(GRACE_MS);
          continue;
        }
        isDraining = true;
        launcher.setHold(reason);
        park(query);
      }
    }
  }

  void onProgress(StreamingQueryProgress progress) {
    for (Query query : queries.values()) if (query.execution.runId().equals(progress.runId())) query.onProgress(progress);
    launcher.requestSynchronization();
  }

  /** An application that waits for another query would go on without this one. */
  void onTerminated(UUID runId) {
    for (Query query : queries.values()) {
      if (!query.execution.runId().equals(runId) || query.execution.exception().isEmpty()) continue;
      Thread failure = new Thread(() -> {
        pause(GRACE_MS);
        StreamingQueryException exception = query.execution.exception().get();
        if (queries.containsValue(query)) launcher.fail(Status.rootCauseOf(exception), Status.stackTraceOf(exception));
      }, "fams-ops-query-failed");
      failure.setDaemon(true);
      failure.start();
    }
  }

  private List<Query> active() {
    return queries.values().stream().filter(query -> query.execution.isActive()).toList();
  }

  @Override
  public Phase phase() {
    if (queries.isEmpty()) return JobWatch.phase();
    boolean hasFailed = queries.values().stream().anyMatch(query -> query.execution.exception().isDefined() && !query.hasProcessedRows);
    if (hasFailed || Launcher.workingMs() - lastStartMs < GRACE_MS || !active().stream().allMatch(Query::isReady)) return Phase.STARTING;
    return queries.values().stream().allMatch(query -> query.hasProcessedRows) ? Phase.PROVEN : Phase.READY;
  }

  @Override
  public boolean hasFailedAfterProgress() {
    List<Query> failed = queries.values().stream().filter(query -> query.execution.exception().isDefined()).toList();
    return !failed.isEmpty() && failed.stream().allMatch(query -> query.hasProcessedRows);
  }

  @Override
  public void synchronize() throws Hold, IOException {
    if (queries.isEmpty()) return;
    records.synchronize(queries.values().stream().filter(query -> !query.isParked || !query.offsets().isEmpty()).toList());
    unused = records.unusedPlaces(queries.values());
  }

  @Override
  public void describe(Json state) {
    state.raw("queries", active().stream().map(query -> query.describe().toString()).collect(Collectors.joining(",", "[", "]")));
    List<String> places = unused;
    if (!places.isEmpty()) state.put("unusedCheckpoint", launcher.checkpoint.location() + places.get(0));
  }

  @Override
  public void drain(long timeoutMs) throws InterruptedException {
    isDraining = true;
    long deadlineMs = Launcher.workingMs() + timeoutMs;
    while (Launcher.workingMs() < deadlineMs && active().stream().anyMatch(query -> !query.isParked && query.execution.status().isTriggerActive()))
      Thread.sleep(POLL_MS);
    try {
      synchronize();
    } catch (Hold | IOException e) {
      // The group stays a batch behind the checkpoint, until the next start.
    }
  }

  @Override
  public String unfinished() {
    for (Query query : queries.values())
      if (query.execution.exception().isDefined()) return Status.rootCauseOf(query.execution.exception().get());
    return active().isEmpty() ? null : "the application has ended while its query was running. Call awaitTermination() on the query";
  }

  private static void pause(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      // Only a stop of the query interrupts its thread, and the process then ends too.
    }
  }
}
