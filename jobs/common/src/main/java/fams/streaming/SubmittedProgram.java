package fams.streaming;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.spark.deploy.SparkSubmit;

/**
 * Wraps SparkSubmit for `fams-ops submit`. The driver exits when the heartbeats on its standard input stop, and records the outcome in a
 * {@link RunRecord}.
 *
 * <p>Arguments: the run directory, the arguments of {@link DriverHooks#prepare}, then those of SparkSubmit.
 */
public final class SubmittedProgram {
  /** fams-ops sends a heartbeat every five seconds. */
  private static final long HEARTBEAT_TIMEOUT_MS = 60_000;
  private static final long SHUTDOWN_HOOKS_TIMEOUT_MS = 15_000;
  private static final long NO_EXECUTOR_WARNING_MS = 20_000;
  private static final int EXIT_TERMINATED = 143;
  private static final int EXIT_FAILED = 1;
  /** Saved because the application can replace System.err. */
  private static final PrintStream CONSOLE = System.err;
  private static final AtomicBoolean HAS_EXECUTOR = new AtomicBoolean();
  private static volatile RunRecord record;
  private static volatile String clusterMaster = "";

  private SubmittedProgram() {}

  public static void main(String[] rawArguments) {
    String[] arguments = Utf8Arguments.restore(rawArguments);
    Path runDirectory = Paths.get(arguments[0]);
    record = new RunRecord(runDirectory.resolve("record"));
    InputStream heartbeats = System.in;
    System.setIn(new ByteArrayInputStream(new byte[0]));
    new HeartbeatMonitor(heartbeats, HEARTBEAT_TIMEOUT_MS, SubmittedProgram::terminate).start();
    DriverHooks.watchLog(record);
    setSecretProperties();
    try {
      String[] submitArguments = DriverHooks.prepare(runDirectory, Arrays.copyOfRange(arguments, 1, arguments.length));
      FreePorts.choose();
      clusterMaster = submitArguments[Arrays.asList(submitArguments).indexOf("--master") + 1];
      SparkSubmit.main(submitArguments);
    } catch (Throwable failure) {
      String reason = SubmitDiagnostics.explain(failure);
      if (reason != null) reject(reason);
      CONSOLE.println(Redaction.stackTraceOf(failure));
      // The application's non-daemon threads would keep the JVM alive.
      exit(EXIT_FAILED);
    }
  }

  /** Any user of the host can read a command line. Each variable is KEY=VALUE; see src/features/applications/flows/submit/driver-command.ts. */
  private static void setSecretProperties() {
    System.getenv().forEach((name, text) -> {
      if (name.startsWith("FAMS_OPS_SECRET_PROPERTY_")) System.setProperty(text.split("=", 2)[0], text.split("=", 2)[1]);
    });
  }

  /** For a thread that Spark's shutdown hook waits for. Does nothing unless the application was submitted. */
  public static void rejectSoon(String reason) {
    if (record == null) return;
    record.put("refused", reason);
    new Thread(() -> exit(EXIT_FAILED), "reject").start();
  }

  /** Rejects an application with a master of its own, such as local[2]: it would report success without having used the cluster. */
  static void requireClusterMaster(String applicationMaster) {
    String reason = record == null ? null : SubmitDiagnostics.checkMaster(applicationMaster, clusterMaster);
    if (reason != null) reject(reason);
  }

  /** Prints nothing: fams-ops reports the reason from the run record. */
  private static void reject(String reason) {
    record.put("refused", reason);
    exit(EXIT_FAILED);
  }

  /** @param appId starts with "app-" only if a master assigned it; otherwise Spark generates one */
  static void onRegistered(String appId) {
    if (record == null || !appId.startsWith("app-")) return;
    record.put("application", appId);
    Thread thread = new Thread(SubmittedProgram::awaitExecutor, "await-executor");
    thread.setDaemon(true);
    thread.start();
  }

  static void onExecutorAdded() {
    if (record != null && HAS_EXECUTOR.compareAndSet(false, true)) record.put("executors", "yes");
  }

  static boolean hasExecutor() {
    return HAS_EXECUTOR.get();
  }

  private static void awaitExecutor() {
    try {
      DriverHooks.afterRegistration(record);
      for (long waitedMs = NO_EXECUTOR_WARNING_MS; ; waitedMs += NO_EXECUTOR_WARNING_MS) {
        Thread.sleep(NO_EXECUTOR_WARNING_MS);
        if (hasExecutor()) return;
        CONSOLE.println("fams-ops: the application registered " + TimeUnit.MILLISECONDS.toSeconds(waitedMs)
            + " s ago and has no executor yet: a busy worker may still be starting it. If this continues, run \"fams-ops status\" to"
            + " see whether other applications have taken the cores or the memory");
      }
    } catch (InterruptedException e) {
      // This thread is never interrupted.
    }
  }

  static void terminate(String reason) {
    record.put("ended", reason);
    CONSOLE.println("fams-ops: stopping the driver: " + reason);
    exit(EXIT_TERMINATED);
  }

  /** Runs the application's shutdown hooks, but halts the JVM if they take too long. */
  private static void exit(int code) {
    Thread timeout = new Thread(() -> {
      try {
        Thread.sleep(SHUTDOWN_HOOKS_TIMEOUT_MS);
      } catch (InterruptedException e) {
        // This thread is never interrupted.
      }
      Runtime.getRuntime().halt(code);
    }, "shutdown-timeout");
    timeout.setDaemon(true);
    timeout.start();
    System.exit(code);
  }
}
