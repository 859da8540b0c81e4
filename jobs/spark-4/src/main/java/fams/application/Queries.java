package fams.application;

import fams.streaming.Json;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Collection;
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
  /** How long a new query waits for those that have a restored checkpoint. */
  private static final long NEXT_QUERY_MS = 60_000;
  /** How long an unnamed query waits for a second one of its kind, whose checkpoint it may have got if an update has added it. */
  private static final long LOOKALIKE_MS = 10_000;
  private static final long POLL_MS = 50;
  /** Null on executors. */
  private static volatile Queries instance;

  private final Launcher launcher;
  private final Places places;
  private final QueryRecords records;
  private final ManagedCheckpoints managed;
  private final QueryReport report;
  private final CheckpointChanges changes;
  /** By checkpoint, so that a query that the application starts again replaces its earlier run. */
  private final Map<String, Query> queries = new ConcurrentHashMap<>();
  private volatile List<String> unused = List.of();
  private volatile long lastStartMs;
  private volatile boolean isDraining;

  /** What decides the phase of the application. */
  interface Progress {
    boolean isActive();

    boolean isReady();

    boolean hasProcessedRows();

    boolean hasFailed();
  }

  private Queries(Launcher launcher) throws IOException {
    this.launcher = launcher;
    records = new QueryRecords(launcher.checkpoint, launcher.generation.group);
    places = launcher.generation.places;
    managed = new ManagedCheckpoints(launcher.checkpoint, places, System.getProperty("java.io.tmpdir"), launcher.settings.get("sharedDirectory"));
    report = new QueryReport(launcher.settings.runFile("queries"));
    changes = new CheckpointChanges(launcher.checkpoint, places);
  }

  static Queries create(Launcher launcher) throws IOException {
    instance = new Queries(launcher);
    return instance;
  }

  static Queries instance() {
    return instance;
  }

  @Override
  public void erase(Checkpoint checkpoint) throws IOException {
    changes.erase();
  }

  @Override
  public void prepare() throws Hold, IOException {
    changes.apply(launcher.settings.runFile("changes"));
    changes.discardBatchesOfOtherVersion(launcher.versions.current());
    report.readAll(launcher.checkpoint.read(), places);
  }

  private static Query at(Path checkpoint) {
    return instance == null ? null : instance.queries.get(checkpoint.toUri().getPath());
  }

  /** While the application stops, this never returns, and the batch is not planned. */
  static void beforeBatch(Path checkpoint) {
    Query query = at(checkpoint);
    if (query == null || query.logsOffsetsLast()) return;
    if (query.place.startsWith(ManagedCheckpoints.UNNAMED))
      while (!instance.isDraining && query.execution.isActive() && Launcher.workingMs() - query.startedMs < LOOKALIKE_MS) pause(POLL_MS);
    if (!instance.isDraining) instance.require(query, () -> {
      boolean mayStartOthers = Launcher.workingMs() - instance.lastStartMs < NEXT_QUERY_MS;
      if (query.batchId < 0 && !query.hasTemporaryCheckpoint()) instance.records.requireNoUnclaimed(query, instance.queries.values(), instance.places, mayStartOthers);
      instance.records.requireSameTopics(query);
    });
    if (instance.isDraining) park(query);
  }

  static void afterBatch(Path checkpoint, long batchId) {
    Query query = at(checkpoint);
    if (query == null) return;
    try {
      query.onCommitted(batchId);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!instance.isDraining || !query.logsOffsetsLast()) return;
    // The tasks of a continuous query do not wait for this thread, and Spark's shutdown does.
    if (query.isContinuous()) query.isParked = true;
    else park(query);
  }

  private static void park(Query query) {
    query.isParked = true;
    new Semaphore(0).acquireUninterruptibly();
  }

  /** Fails the application, because the program could catch an exception and go on without the query. */
  String locate(ManagedCheckpoints.Request query) {
    String problem;
    try {
      synchronized (records) {
        return managed.locate(query);
      }
    } catch (ManagedCheckpoints.AmbiguousQueryException e) {
      problem = e.getMessage();
    } catch (Hold | IOException e) {
      problem = "cannot move the checkpoint " + query.location() + " into FAMS_OPS_CHECKPOINT: " + Status.rootCauseOf(e);
    }
    isDraining = true;
    launcher.fail(problem, "");
    throw new IllegalStateException(problem);
  }

  /** Spark only logs the exception of a listener, and would run the query unchecked. */
  void onStarted(UUID id) {
    try {
      admit(new Query(((StreamingQueryWrapper) SparkSession.active().streams().get(id)).streamingQuery(), places, launcher.generation.group));
    } catch (IOException | RuntimeException e) {
      launcher.fail("cannot check the checkpoint of a query: " + Status.rootCauseOf(e), Status.stackTraceOf(e));
    }
  }

  private void admit(Query query) {
    lastStartMs = Launcher.workingMs();
    queries.values().removeIf(other -> !other.execution.isActive() && other.hasTemporaryCheckpoint());
    queries.put(query.root.toUri().getPath(), query);
    if (launcher.settings.runsOnCluster() && !isShared(query.root.toUri(), launcher.settings.get("sharedDirectory")) && !query.hasTemporaryCheckpoint())
      launcher.fail("the checkpoint " + query.root + " is on the local disk of each host. Set checkpointLocation to $FAMS_OPS_CHECKPOINT or a directory below it, and move its files there", "");
    require(query, () -> {
      records.requireIntact(query, report.lastBatchOf(query.id()));
      query.skipped = records.countDeletedUnread(query);
      query.alignSink();
      if (!query.hasTemporaryCheckpoint()) records.register(query, launcher.versions.current());
      launcher.checkpoint.replaceSection(CheckpointChanges.VERSION, Map.of("", launcher.versions.current()));
    });
    query.isCleared = true;
    if (isDraining) park(query);
  }

  /** Whether all hosts see the same files there. @param sharedDirectory empty if there is none */
  static boolean isShared(URI checkpoint, String sharedDirectory) {
    return !"file".equals(checkpoint.getScheme()) || !sharedDirectory.isEmpty() && checkpoint.getPath().startsWith(sharedDirectory + "/");
  }

  /** Waits while Kafka is unavailable, and holds the application if its checkpoint fails the check. */
  private void require(Query query, Threads.Step check) {
    for (;;) {
      try {
        check.run();
        return;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (Hold reason) {
        if (reason.cause != Hold.Cause.CHECKPOINT) {
          if (isDraining) park(query);
          if (!query.execution.isActive()) throw new UncheckedIOException(new InterruptedIOException("the query was stopped"));
          pause(GRACE_MS);
          continue;
        }
        isDraining = true;
        launcher.clearance.setHold(reason);
        park(query);
      }
    }
  }

  void onProgress(StreamingQueryProgress progress) {
    for (Query query : queries.values()) if (query.execution.runId().equals(progress.runId())) query.onProgress(progress);
    launcher.clearance.requestSynchronization();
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
    return queries.values().stream().filter(Query::isActive).toList();
  }

  @Override
  public Phase phase() {
    if (queries.isEmpty()) return JobWatch.phase();
    return phaseOf(queries.values(), Launcher.workingMs() - lastStartMs);
  }

  static Phase phaseOf(Collection<? extends Progress> queries, long sinceLastStartMs) {
    boolean hasFailedEarly = queries.stream().anyMatch(query -> query.hasFailed() && !query.hasProcessedRows());
    if (hasFailedEarly || sinceLastStartMs < GRACE_MS || !queries.stream().filter(Progress::isActive).allMatch(Progress::isReady)) return Phase.STARTING;
    return queries.stream().allMatch(Progress::hasProcessedRows) ? Phase.PROVEN : Phase.READY;
  }

  @Override
  public boolean hasFailedAfterProgress() {
    return hasFailedAfterProgress(queries.values());
  }

  static boolean hasFailedAfterProgress(Collection<? extends Progress> queries) {
    List<? extends Progress> failed = queries.stream().filter(Progress::hasFailed).toList();
    return !failed.isEmpty() && failed.stream().allMatch(Progress::hasProcessedRows);
  }

  @Override
  public void synchronize() throws Hold, IOException {
    if (queries.isEmpty()) return;
    List<Query> cleared = queries.values().stream().filter(query -> query.isCleared).toList();
    boolean isComplete = !isDraining && phase() != Phase.STARTING;
    try {
      if (isComplete) records.markUnused(launcher.versions.current());
      records.synchronize(cleared);
    } finally {
      report.update(launcher.checkpoint.section(""), cleared.stream().filter(query -> !query.hasTemporaryCheckpoint()).toList());
    }
    if (records.hasChangedTopics) launcher.versions.markProven();
    if (isComplete) launcher.checkpoint.replaceSection(Checkpoint.RESET, Map.of());
    unused = records.unusedLocations(queries.values(), places);
  }

  @Override
  public void describe(Json state) {
    state.raw("queries", active().stream().map(query -> query.describe().toString()).collect(Collectors.joining(",", "[", "]")));
    Hold hold = launcher.clearance.hold;
    if (hold != null && hold.problem != null) state.put("problem", hold.problem.label()).put("topic", hold.topic);
    unused.stream().findFirst().ifPresent(location -> state.put("unusedCheckpoint", location));
  }

  @Override
  public void drain(long timeoutMs) throws InterruptedException {
    isDraining = true;
    long deadlineMs = Launcher.workingMs() + timeoutMs;
    while (Launcher.workingMs() < deadlineMs && active().stream().anyMatch(Queries::isInBatch))
      Thread.sleep(POLL_MS);
    try {
      synchronize();
    } catch (Hold | IOException e) {
      // The group stays a batch behind the checkpoint, until the next start.
    }
  }

  /** A query that cannot reach its source asks for offsets for minutes, and has planned no batch meanwhile. */
  private static boolean isInBatch(Query query) {
    var status = query.execution.status();
    return !query.isParked && (query.isContinuous() || status.isTriggerActive() && (query.logsOffsetsLast() || !status.message().startsWith("Getting offsets")));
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
