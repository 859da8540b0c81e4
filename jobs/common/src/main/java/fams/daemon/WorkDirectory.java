package fams.daemon;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Deletes the directories of old executors, which have their logs and copies of the application's files. Spark's own cleanup has no limit
 * on their number, and skips an application for as long as it runs.
 */
public final class WorkDirectory {
  public static final int EXECUTOR_LOG_BYTES = 10 << 20;
  static final int KEPT_EXECUTORS = 20;
  /** The worker creates the directory before the process. */
  static final long MIN_AGE_MS = 120_000;
  private static final long INTERVAL_MS = 60_000;

  private WorkDirectory() {}

  /** The work directory is beside Spark's local one; see src/features/streaming/spark/worker/spec.ts. */
  public static void startCleanup() {
    String local = System.getenv("SPARK_LOCAL_DIRS");
    if (local == null || "false".equals(System.getProperty("spark.worker.cleanup.enabled"))) return;
    Thread thread = new Thread(() -> cleanForever(Paths.get(local).resolveSibling("work")), "work-directory-cleanup");
    thread.setDaemon(true);
    thread.start();
  }

  private static void cleanForever(Path work) {
    while (true) {
      try {
        Thread.sleep(INTERVAL_MS);
        clean(work.toRealPath().toFile(), workingDirectories(), System.currentTimeMillis());
      } catch (IOException e) {
        // The next round tries again.
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  /** An executor runs in its directory. @throws IOException if /proc does not show that, because every executor would seem finished */
  private static Set<File> workingDirectories() throws IOException {
    Set<File> directories = new HashSet<>();
    directories.add(Files.readSymbolicLink(Paths.get("/proc/self/cwd")).toFile());
    for (File process : list(new File("/proc"))) {
      try {
        directories.add(Files.readSymbolicLink(process.toPath().resolve("cwd")).toFile());
      } catch (IOException e) {
        // Not a process, or one of another user.
      }
    }
    return directories;
  }

  static void clean(File work, Set<File> inUse, long nowMs) {
    Map<File, Long> finished = new HashMap<>();
    for (File application : list(work)) {
      if (!application.getName().startsWith("app-")) continue;
      // Succeeds only for an empty directory.
      if (nowMs - application.lastModified() > MIN_AGE_MS && application.delete()) continue;
      for (File executor : list(application)) {
        long usedMs = Math.max(executor.lastModified(), new File(executor, "stderr").lastModified());
        if (!inUse.contains(executor) && nowMs - usedMs > MIN_AGE_MS) finished.put(executor, usedMs);
      }
    }
    List<File> newestFirst = new ArrayList<>(finished.keySet());
    newestFirst.sort(Comparator.<File, Long>comparing(finished::get).reversed());
    newestFirst.stream().skip(KEPT_EXECUTORS).forEach(WorkDirectory::delete);
  }

  private static void delete(File file) {
    for (File child : list(file)) delete(child);
    file.delete();
  }

  /** Follows no symbolic link. */
  private static File[] list(File directory) {
    File[] files = Files.isSymbolicLink(directory.toPath()) ? null : directory.listFiles();
    return files == null ? new File[0] : files;
  }
}
