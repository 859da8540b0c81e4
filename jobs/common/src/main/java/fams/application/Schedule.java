package fams.application;

import fams.streaming.Json;
import fams.streaming.Timestamps;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * Decides when an application with `every` runs. Each run has a launcher of its own, which starts when the previous one has exited, so two
 * runs never overlap. Only the supervisor learns the exit status, and leaves it to the next launcher.
 */
final class Schedule {
  private static final long FIRST_RETRY_MS = 60_000;
  private static final String PREVIOUS = "previous.";
  private static final String OVERDUE_SINCE = "overdueSince";
  private static final String FINAL_EXCEPTION = "finalException";
  private static final int MAX_DOUBLINGS = 20;

  private final LaunchSettings settings;
  private final Path file;
  private final Properties record = new Properties();
  private boolean hasJustSucceeded;
  private long dueAt;

  /** A new version is due at once. So is a run that was interrupted, and one that had failed before a restart. */
  Schedule(LaunchSettings settings, long now) throws IOException {
    this.settings = settings;
    file = settings.runFile("runs");
    dueAt = now;
    if (Files.exists(file)) record.putAll(LaunchSettings.load(file));
    if (!settings.get("digest").equals(record.getProperty("digest"))) changeVersion();
    // Like the count of crashes, a failure ends with a restart.
    if ("failed".equals(record.getProperty("outcome"))) record.remove("failure");
    if ("running".equals(record.getProperty("outcome"))) concludeRun(now);
    if ("succeeded".equals(record.getProperty("outcome"))) dueAt = Math.max(now, nextRegularAt());
  }

  /** The version that returns after a failed update must not repeat the run that it has completed. */
  private void changeVersion() throws IOException {
    Properties before = (Properties) record.clone();
    record.clear();
    boolean hasReturned = settings.get("digest").equals(before.getProperty(PREVIOUS + "digest")) && !before.containsKey("succeededAt");
    String source = "succeeded".equals(before.getProperty("outcome")) ? "" : PREVIOUS;
    for (String key : new String[] {"digest", "outcome", "startedAt", "succeededAt"})
      if (before.containsKey(source + key)) record.put((hasReturned ? "" : PREVIOUS) + key, before.get(source + key));
    write();
  }

  private void concludeRun(long now) throws IOException {
    Path succeeded = settings.runFile("succeeded");
    Path exit = settings.runFile("exit");
    hasJustSucceeded = Files.exists(succeeded);
    if (hasJustSucceeded) {
      record.put("outcome", "succeeded");
      record.put("succeededAt", Long.toString(Files.getLastModifiedTime(succeeded).toMillis()));
      record.remove("failure");
      record.remove("failures");
      record.remove(OVERDUE_SINCE);
    } else if (Files.exists(exit) && Files.getLastModifiedTime(exit).compareTo(Files.getLastModifiedTime(file)) >= 0) {
      long failures = number("failures");
      dueAt = Math.max(now, Math.min(nextRegularAt(), now + (FIRST_RETRY_MS << Math.min(failures, MAX_DOUBLINGS))));
      record.put("outcome", "failed");
      record.put("failure", failureIn(LocalFiles.read(exit)));
      record.put("failures", Long.toString(failures + 1));
    } else record.put("outcome", "interrupted");
    write();
  }

  /** Leaves out the supervisor's duration, which includes the wait for the run. See record_exit in templates/service/supervise.sh. */
  private static String failureIn(String exit) {
    String[] lines = exit.split("\n");
    String[] fields = lines.length < 2 ? new String[] {"-"} : lines[1].trim().split(" ", 3);
    return (fields[0].equals("-") ? "it exited with an unknown status" : "it exited with status " + fields[0]) + (fields.length < 3 ? "" : ": " + fields[2]);
  }

  /** Whether the previous launcher has run this version to its end. */
  boolean hasJustSucceeded(String version) {
    return hasJustSucceeded && version.equals(record.getProperty("version"));
  }

  synchronized boolean isDue(long now) {
    // The clock may have been set back.
    dueAt = Math.min(dueAt, now + settings.everyMs());
    return now >= dueAt;
  }

  synchronized void beginRun(String version, long now) throws IOException {
    Files.deleteIfExists(settings.runFile("succeeded"));
    record.put("digest", settings.get("digest"));
    record.put("version", version);
    record.put("outcome", "running");
    record.put("startedAt", Long.toString(now));
    dueAt = nextRegularAt();
    write();
  }

  /** A run that outlasts its interval stays overdue until one succeeds. Otherwise a restart would hide a hang for two more intervals. */
  synchronized void recordOverrun(long now) throws IOException {
    if (now <= dueAt || !"running".equals(record.getProperty("outcome")) || record.containsKey(OVERDUE_SINCE)) return;
    record.put(OVERDUE_SINCE, Long.toString(dueAt));
    write();
  }

  /** @param exception that this run has printed although it has exited with 0, or null */
  synchronized void noteFinalException(String exception) throws IOException {
    if (exception != null) record.put(FINAL_EXCEPTION, exception);
    else if (record.remove(FINAL_EXCEPTION) == null) return;
    write();
  }

  synchronized Json describe() {
    boolean isOverdue = record.containsKey(OVERDUE_SINCE) && !record.containsKey("failure");
    return new Json().put("everyMs", settings.everyMs()).put("nextAt", Timestamps.iso(isOverdue ? number(OVERDUE_SINCE) : dueAt)).put("startedAt", time("startedAt"))
        .put("succeededAt", time("succeededAt")).put("failure", record.getProperty("failure")).put(FINAL_EXCEPTION, record.getProperty(FINAL_EXCEPTION));
  }

  private long nextRegularAt() {
    return number("startedAt") + settings.everyMs();
  }

  private long number(String key) {
    return Long.parseLong(record.getProperty(key, "0"));
  }

  private String time(String key) {
    return record.containsKey(key) ? Timestamps.iso(number(key)) : null;
  }

  private void write() throws IOException {
    StringWriter text = new StringWriter();
    record.store(text, null);
    LocalFiles.replace(file, text.toString(), true);
  }
}
