package fams.application;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The size of what an application has written: in its directories, beside its code, and in the files that it has open elsewhere. */
final class DiskUsage {
  private final LaunchSettings settings;
  private final Processes processes;

  DiskUsage(LaunchSettings settings, Processes processes) {
    this.settings = settings;
    this.processes = processes;
  }

  /** @param disk a path on the only file system that counts; null for all */
  long bytes(Path disk) throws IOException {
    List<Path> roots = new ArrayList<>(Arrays.asList(Paths.get(settings.get("workingDirectory")), Paths.get(System.getProperty("java.io.tmpdir")), settings.code()));
    // Shared storage is not on this host, and all its applications have it as their working directory.
    if (settings.runsOnCluster()) roots.remove(0);
    else roots.add(Paths.get(settings.get("checkpoint")));
    roots.addAll(OpenFiles.writableOutside(roots, processes.list()).keySet());
    long total = 0;
    for (Path root : roots) if (Files.exists(root) && (disk == null || deviceOf(root).equals(deviceOf(disk)))) total += sizeOf(root);
    return total;
  }

  static Object deviceOf(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev");
  }

  /** Leaves out installed files, which the versions share. */
  static long sizeOf(Path root) throws IOException {
    long[] total = {0};
    Files.walkFileTree(root.toRealPath(), new SimpleFileVisitor<Path>() {
      @Override
      public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        return directory.endsWith("node_modules") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (attributes.isRegularFile() && attributes.lastModifiedTime().toMillis() != InstalledFiles.BUNDLE_MTIME_MS) total[0] += attributes.size();
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFileFailed(Path file, IOException deletedMeanwhile) {
        return FileVisitResult.CONTINUE;
      }
    });
    return total[0];
  }
}
