package fams.connect;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.logging.log4j.ThreadContext;

/** What one task has done on this worker, across its restarts. Times are in ms of the monotonic clock, and are reported as ages. */
final class TaskActivity {
  /** @param task {@link #CONNECTOR} for the connector instance itself */
  record Id(String connector, int task) {
    /** The value that Connect gives connector.context while a thread starts or runs a task. */
    private static final Pattern CONTEXT = Pattern.compile("\\[(.+)\\|task-(\\d+)\\] ");

    /** Null if the thread does not work for a task. */
    static Id ofCurrentThread() {
      Matcher task = CONTEXT.matcher(String.valueOf(ThreadContext.get("connector.context")));
      return task.matches() ? new Id(task.group(1), Integer.parseInt(task.group(2))) : null;
    }
  }

  static final int CONNECTOR = -1;

  static final Map<Id, TaskActivity> ALL = new ConcurrentHashMap<>();

  private static final int MAX_FAILURES = 20;
  private static final int LAG_MINUTES = 5;
  private static final long MINUTE_MS = 60_000;

  /** The connector's class; null until the task has started here. */
  volatile Class<?> plugin;
  /** See {@link Publications}. */
  volatile List<String> unpublished = List.of();

  private TaskRun run = new TaskRun(false);
  /** Whether the current run is starting or running. Connect reports the failure of the previous run until the start is complete. */
  private boolean isAlive;
  private boolean isStarting;
  /** The last one of the current run. For a task that hangs in its start, it is the only clue. */
  private String warning;

  private final Deque<Long> failedAt = new ArrayDeque<>();
  private String failure;
  private TaskRun failedRun;
  private Repeats repeats = new Repeats();

  /** Null while the task has no metrics, that is, while it does not run here. */
  private Long records;
  private long progressAt = now();
  private long rejectedSinceProgress;
  private String rejection;

  private int errors;
  private long errorAt;
  private String error;

  /** The lowest consumer lag of each completed minute. */
  private final Deque<Long> lags = new ArrayDeque<>();
  private long lowestLag = Long.MAX_VALUE;
  private long minuteStart = now();

  static TaskActivity of(Id id) {
    return ALL.computeIfAbsent(id, absent -> new TaskActivity());
  }

  static long now() {
    return System.nanoTime() / 1_000_000;
  }

  synchronized TaskRun run() {
    return run;
  }

  synchronized boolean isAlive() {
    return isAlive;
  }

  synchronized boolean isStarting() {
    return isStarting && isAlive;
  }

  synchronized void onStarted() {
    isStarting = false;
  }

  synchronized void onStart(boolean isSink) {
    run = new TaskRun(isSink);
    records = null;
    warning = null;
    unpublished = List.of();
    isStarting = true;
  }

  synchronized void onFailure(String trace) {
    failure = trace;
    failedAt.addLast(now());
    if (failedAt.size() > MAX_FAILURES) failedAt.removeFirst();
    // A restart request that fails leaves the same run failed.
    if (run != failedRun) repeats.onFailure(run.output(), trace);
    failedRun = run;
  }

  /** Whether another restart would only write the same records again. */
  synchronized boolean isRepeating() {
    return repeats.isAtLimit();
  }

  /** Failures with an earlier config say nothing about the new one. */
  synchronized void forgetFailures() {
    failedAt.clear();
    failure = null;
    errors = 0;
    repeats = new Repeats();
  }

  synchronized void onError(String trace) {
    errors++;
    errorAt = now();
    error = trace;
  }

  /** Whether the task has logged an exception since it last read a record. */
  synchronized boolean isRetrying() {
    return errors > 0 && errorAt >= run.readAt();
  }

  synchronized void onWarning(String text) {
    warning = text;
  }

  synchronized void onRejectionLogged(String trace) {
    rejection = trace;
  }

  synchronized void onRejected(long count) {
    rejectedSinceProgress += count;
  }

  /**
   * @param status as the task's metrics have it
   * @param total records since the task's start; null if it does not run
   * @param lag null for a source
   */
  synchronized void onSample(Object status, Long total, Long lag) {
    isAlive = total != null && !"failed".equals(status);
    if ("paused".equals(status)) {
      progressAt = now();
      run.onPaused();
    }
    if (total != null && !total.equals(records)) {
      progressAt = now();
      if (total > 0) {
        errors = 0;
        rejectedSinceProgress = 0;
      }
    }
    records = total;
    if (lag != null) lowestLag = Math.min(lowestLag, lag);
    if (now() - minuteStart < MINUTE_MS) return;
    if (lowestLag == Long.MAX_VALUE) lags.clear();
    else lags.addLast(lowestLag);
    if (lags.size() > LAG_MINUTES) lags.removeFirst();
    lowestLag = Long.MAX_VALUE;
    minuteStart = now();
  }

  /** The JSON that src/features/connect/live/responses.ts parses. */
  synchronized Map<String, Object> report(Id id) {
    long now = now();
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("connector", id.connector());
    report.put("task", id.task());
    report.put("records", records);
    report.put("idleMs", now - progressAt);
    report.put("failureAgesMs", failedAt.stream().map(at -> now - at).toList());
    report.put("failure", failure);
    report.put("committedBeforeFailure", failedRun == null ? 0 : failedRun.committed());
    report.put("starting", isStarting());
    report.put("warning", warning);
    report.put("repeats", repeats.count());
    report.put("retrying", errors == 0 ? null : Map.of("errors", errors, "ageMs", now - errorAt, "trace", error));
    report.put("rejectedInARow", rejectedSinceProgress);
    report.put("rejection", rejection);
    report.put("lagByMinute", new ArrayList<>(lags));
    report.put("unpublished", unpublished);
    run.addTo(report);
    return report;
  }
}
