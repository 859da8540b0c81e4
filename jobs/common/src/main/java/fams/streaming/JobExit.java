package fams.streaming;

import java.lang.management.ManagementFactory;
import java.util.function.BiConsumer;
import org.apache.log4j.Logger;

/**
 * The only exit path of a job: writes the final state, prints the reason as the last line of output, and exits with a code for the
 * supervisor. Halts the JVM, because Spark's shutdown hooks would wait for batches that can no longer be committed.
 */
final class JobExit {
  /** Stopped on request. */
  static final int OK = 0;
  /** The failure may be transient: the supervisor restarts the job. */
  static final int RESTART = 3;
  /** The operator must intervene: the supervisor does not restart the job. */
  static final int FATAL = 4;

  /** The supervisor gives up on a job that repeatedly exits within 10 s of its start. */
  static final long MIN_UPTIME_MS = 11_000;

  private final BiConsumer<String, String> finalStateWriter;
  private final long minUptimeMs;

  /** @param finalStateWriter receives the state and the reason, which is null after a clean stop */
  JobExit(BiConsumer<String, String> finalStateWriter) {
    this(finalStateWriter, 0);
  }

  /** @param minUptimeMs an exit with {@link #RESTART} is delayed until the JVM has run this long */
  JobExit(BiConsumer<String, String> finalStateWriter, long minUptimeMs) {
    this.finalStateWriter = finalStateWriter;
    this.minUptimeMs = minUptimeMs;
  }

  /** Never returns and never releases the lock, so only the first reason is reported. */
  synchronized void with(int code, String reason) {
    String line = Redaction.redact(reason).replaceAll("\\s*[\\r\\n]+\\s*", " ");
    finalStateWriter.accept(code == OK ? "stopped" : "failed", code == OK ? null : line);
    System.err.flush();
    System.out.println(line);
    System.out.flush();
    if (code == RESTART) sleep(minUptimeMs - ManagementFactory.getRuntimeMXBean().getUptime());
    Runtime.getRuntime().halt(code);
  }

  private static void sleep(long ms) {
    try {
      Thread.sleep(Math.max(0, ms));
    } catch (InterruptedException e) {
      // Exit without the delay.
    }
  }

  void with(Throwable failure) {
    int code = codeOf(failure);
    if (code == RESTART)
      Logger.getLogger(JobExit.class).error("exiting; the supervisor will restart the job\n" + Redaction.stackTraceOf(failure));
    with(code, reasonOf(failure));
  }

  static int codeOf(Throwable failure) {
    return findFatal(failure) == null ? RESTART : FATAL;
  }

  /** The message of a {@link FatalException} in the cause chain, or else the root cause. */
  static String reasonOf(Throwable failure) {
    Throwable fatal = findFatal(failure);
    if (fatal != null) return fatal.getMessage();
    Throwable cause = failure;
    while (cause.getCause() != null && cause.getCause() != cause) cause = cause.getCause();
    return cause instanceof IllegalStateException ? cause.getMessage() : cause.toString();
  }

  private static Throwable findFatal(Throwable failure) {
    for (Throwable cause = failure; cause != null && cause.getCause() != cause; cause = cause.getCause())
      if (cause instanceof FatalException) return cause;
    return failure instanceof FatalException ? failure : null;
  }
}
