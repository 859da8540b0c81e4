package fams.application;

import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Notices a program in which only idle executors are left. An executor keeps a task's exception in a future that few programs read, and
 * its threads then keep the JVM running. Nothing is ended here, because a callback of a Kafka client could still submit a task.
 */
final class IdleWatch {
  /** Exists beside FAMS_OPS_TRACEBACK while the program is idle. */
  static final String FILE = "fams-ops-idle";
  private static final long POLL_MS = 5000;
  /** The threads of the JVM, of this agent and of Kafka's clients, which start no work of their own. */
  private static final Pattern PASSIVE = Pattern.compile("Reference Handler|Finalizer|Signal Dispatcher|Notification Thread|Attach Listener|"
      + "Common-Cleaner|Cleaner-\\d+|DestroyJavaVM|fams-ops-.*|kafka-(producer-network|coordinator-heartbeat|admin-client)-thread.*");

  private IdleWatch() {}

  static void start(File marker) {
    Thread thread = new Thread(() -> {
      try {
        for (;; Thread.sleep(POLL_MS)) mark(marker, isIdle(allThreads()));
      } catch (InterruptedException e) {
        // This thread is never interrupted.
      }
    }, "fams-ops-idle");
    thread.setDaemon(true);
    thread.start();
  }

  private static void mark(File marker, boolean isIdle) {
    try {
      if (isIdle) marker.createNewFile();
      else marker.delete();
    } catch (IOException e) {
      // The next poll tries again.
    }
  }

  /** Thread.getAllStackTraces would pause a busy program, which shows that it works by the state of any one thread. */
  static List<Thread> allThreads() {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) root = root.getParent();
    Thread[] threads = new Thread[2 * root.activeCount()];
    return Arrays.asList(threads).subList(0, root.enumerate(threads));
  }

  static boolean isIdle(List<Thread> threads) {
    List<Thread> own = threads.stream().filter(thread -> !PASSIVE.matcher(thread.getName()).matches()).collect(Collectors.toList());
    List<Thread> workers = own.stream().filter(thread -> !thread.getName().equals("main")).collect(Collectors.toList());
    // A scheduler that has a task waits with a timeout.
    return !workers.isEmpty() && workers.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING)
        && own.stream().allMatch(thread -> workers.contains(thread) ? calls(thread.getStackTrace(), "ThreadPoolExecutor.getTask") : isOnlyWaiting(thread));
  }

  private static boolean isOnlyWaiting(Thread main) {
    StackTraceElement[] stack = main.getStackTrace();
    return calls(stack, "ThreadPoolExecutor.awaitTermination") || main.getState() == Thread.State.WAITING && !Arrays.toString(stack).contains("org.apache.kafka.");
  }

  private static boolean calls(StackTraceElement[] stack, String method) {
    return Arrays.stream(stack).anyMatch(frame -> (frame.getClassName() + "." + frame.getMethodName()).equals("java.util.concurrent." + method));
  }
}
