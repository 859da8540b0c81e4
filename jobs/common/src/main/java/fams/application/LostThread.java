package fams.application;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Arrays;

/**
 * Reports a thread that a program has started with, and that an exception has ended. A thread that starts later, or ends soon, is
 * taken for a task. templates/applications/driver.py does the same for Python.
 */
final class LostThread {
  /** Exists beside FAMS_OPS_TRACEBACK until a thread with a like name runs. It has the exception's type, because a message could have a secret. */
  static final String FILE = "fams-ops-lost-thread";
  /** A tick is 10 ms. */
  private static final long START_TICKS = 6000;
  static final long LASTING_TICKS = 3000;
  /** Long enough not to race with a program that sets its handler at the start. */
  private static final long HANDLER_POLL_MS = 10_000;
  private static final long POLL_MS = 1000;

  private LostThread() {}

  /** A program may replace the default handler at any time, so this puts the report in front of whichever one is set. */
  static void start(File marker) {
    Thread thread = new Thread(() -> {
      try {
        for (Thread.UncaughtExceptionHandler wrapper = null; ; ) {
          Thread.sleep(HANDLER_POLL_MS);
          Thread.UncaughtExceptionHandler current = Thread.getDefaultUncaughtExceptionHandler();
          if (current == wrapper || current == null) continue;
          wrapper = (ended, failure) -> {
            report(marker, failure, START_TICKS, LASTING_TICKS);
            current.uncaughtException(ended, failure);
          };
          Thread.setDefaultUncaughtExceptionHandler(wrapper);
        }
      } catch (InterruptedException e) {
        // This thread is never interrupted.
      }
    }, "fams-ops-handler");
    thread.setDaemon(true);
    thread.start();
  }

  /** Call it in the thread that ends. */
  static void report(File marker, Throwable failure, long startTicks, long lastingTicks) {
    Thread lost = Thread.currentThread();
    // A pool replaces its threads, and a virtual thread is a task.
    boolean isPooled = Arrays.stream(failure.getStackTrace()).anyMatch(frame -> frame.toString().matches(".*\\.(ThreadPoolExecutor\\.runWorker|ForkJoinWorkerThread\\.run)\\(.*"));
    try {
      if (isPooled || lost.getClass().getName().contains("Virtual")) return;
      long began = startTicksOf("thread-self");
      long now = Math.round(100 * Double.parseDouble(read("uptime").split(" ")[0]));
      if (began - startTicksOf("self") >= startTicks || now - began < lastingTicks) return;
      Files.write(marker.toPath(), failure.getClass().getName().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      return;
    }
    long complete = countLike(lost);
    Thread watch = new Thread(() -> awaitReplacement(lost, complete, marker), "fams-ops-lost-thread");
    watch.setDaemon(true);
    watch.start();
  }

  private static void awaitReplacement(Thread lost, long complete, File marker) {
    try {
      for (lost.join(); countLike(lost) < complete; ) Thread.sleep(POLL_MS);
      marker.delete();
    } catch (InterruptedException e) {
      // This thread is never interrupted.
    }
  }

  private static long countLike(Thread lost) {
    String kind = lost.getName().replaceAll("\\d+", "");
    return IdleWatch.allThreads().stream().filter(thread -> thread.getName().replaceAll("\\d+", "").equals(kind)).count();
  }

  private static long startTicksOf(String process) throws IOException {
    String stat = read(process + "/stat");
    return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[19]);
  }

  private static String read(String procFile) throws IOException {
    return new String(Files.readAllBytes(Paths.get("/proc", procFile)), StandardCharsets.ISO_8859_1);
  }
}
