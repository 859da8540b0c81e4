package fams.connect;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What one task has done on this worker, across its restarts. Times are in ms of the monotonic clock, and are reported as ages. */
final class TaskActivity {
  /** @param task {@link #CONNECTOR} for the connector instance itself */
  record Id(String connector, int task) {}

  static final int CONNECTOR = -1;

  static final Map<Id, TaskActivity> ALL = new ConcurrentHashMap<>();

  private static final int MAX_FAILURES = 20;
  private static final int LAG_MINUTES = 5;
  private static final long MINUTE_MS = 60_000;

  private final Deque<Long> failedAt = new ArrayDeque<>();
  private String failure;

  /** Null while the task has no metrics, that is, while it does not run here. */
  private Long records;
  private long progressAt = now();

  private int errors;
  private long errorAt;
  private String error;

  private int pendingSends;
  private String topic;
  private long waitingSince;

  /** The lowest consumer lag of each completed minute. */
  private final Deque<Long> lags = new ArrayDeque<>();
  private long lowestLag = Long.MAX_VALUE;
  private long minuteStart = now();

  static TaskActivity of(String connector, int task) {
    return ALL.computeIfAbsent(new Id(connector, task), id -> new TaskActivity());
  }

  static long now() {
    return System.nanoTime() / 1_000_000;
  }

  synchronized void onFailure(String trace) {
    failure = trace;
    failedAt.addLast(now());
    if (failedAt.size() > MAX_FAILURES) failedAt.removeFirst();
  }

  /** Failures with an earlier config say nothing about the new one. */
  synchronized void forgetFailures() {
    failedAt.clear();
    failure = null;
    errors = 0;
  }

  synchronized void onError(String trace) {
    errors++;
    errorAt = now();
    error = trace;
  }

  synchronized void onSend(String to) {
    if (pendingSends++ == 0) waitingSince = now();
    topic = to;
  }

  synchronized void onSendEnd(boolean acknowledged) {
    pendingSends = Math.max(0, pendingSends - 1);
    if (acknowledged) waitingSince = now();
  }

  synchronized void forgetSends() {
    pendingSends = 0;
  }

  /** @param total records since the task's start; null if it does not run. @param lag null for a source */
  synchronized void onSample(Long total, Long lag) {
    if (total != null && !total.equals(records)) {
      progressAt = now();
      if (total > 0) errors = 0;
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

  /** The JSON that src/connect/live/responses.ts parses. */
  synchronized Map<String, Object> report(Id id) {
    long now = now();
    List<Long> failures = failedAt.stream().map(at -> now - at).toList();
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("connector", id.connector());
    report.put("task", id.task());
    report.put("records", records);
    report.put("idleMs", now - progressAt);
    report.put("failureAgesMs", failures);
    report.put("failure", failure);
    report.put("retrying", errors == 0 ? null : Map.of("errors", errors, "ageMs", now - errorAt, "trace", error));
    report.put("sending", pendingSends == 0 ? null : Map.of("topic", topic, "waitedMs", now - waitingSince));
    report.put("lagByMinute", new ArrayList<>(lags));
    return report;
  }
}
