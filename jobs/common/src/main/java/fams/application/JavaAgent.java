package fams.application;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs in the JVM of a plain Java program, and ends it when it no longer works. That JVM would otherwise exit with 0 after its last thread
 * has died, or stay up without it. The program has no other class of ours than this and its watches.
 */
public final class JavaAgent {
  private static final long STREAMS_GRACE_MS = 5000;
  private static final long SHUTDOWN_HOOKS_MS = 20_000;
  private static final AtomicBoolean IS_ENDING = new AtomicBoolean();

  private JavaAgent() {}

  public static void premain(String arguments) {
    File scratch = new File(System.getenv("FAMS_OPS_TRACEBACK")).getParentFile();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> IS_ENDING.set(true), "fams-ops-exit"));
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      System.err.print("Exception in thread \"" + thread.getName() + "\" ");
      failure.printStackTrace();
      if (!thread.isDaemon()) fail(rootCauseOf(failure).toString(), failure);
    });
    LostThread.start(new File(scratch, LostThread.FILE));
    IdleWatch.start(new File(scratch, IdleWatch.FILE));
    StreamsWatch.start(new File(scratch, StreamsWatch.FILE), STREAMS_GRACE_MS, () -> fail("its Kafka Streams client has shut down, usually after an exception in a stream thread", null));
  }

  static Throwable rootCauseOf(Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; cause.getCause() != null && depth < 100; depth++) cause = cause.getCause();
    return cause;
  }

  /** Exits from another thread, because a shutdown hook may wait for the caller. */
  private static void fail(String summary, Throwable failure) {
    if (IS_ENDING.getAndSet(true)) return;
    try (PrintWriter file = new PrintWriter(System.getenv("FAMS_OPS_TRACEBACK"), "UTF-8")) {
      file.println(summary.replace('\n', ' '));
      if (failure != null) failure.printStackTrace(file);
    } catch (IOException e) {
      // The launcher then takes the cause from the output.
    }
    new Thread(() -> System.exit(1), "fams-ops-fail").start();
    new Thread(JavaAgent::haltLater, "fams-ops-halt").start();
  }

  private static void haltLater() {
    try {
      Thread.sleep(SHUTDOWN_HOOKS_MS);
    } catch (InterruptedException e) {
      // The program is ending its threads.
    }
    Runtime.getRuntime().halt(1);
  }
}
