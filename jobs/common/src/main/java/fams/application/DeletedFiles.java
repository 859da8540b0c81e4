package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Notices a state file that was deleted under a program which goes on writing to it, so that its content ends with the process. A program
 * closes a file that it deletes itself, and deletes a temporary one as soon as it has opened it.
 */
final class DeletedFiles {
  private static final long OPEN_MS = 10_000;

  private final List<Path> directories;
  /** The files that the program has had open for writing while they existed. */
  private final Set<Path> open = new HashSet<>();
  private volatile Path deleted;
  private volatile long deletedMs;

  DeletedFiles(List<Path> directories) {
    this.directories = directories;
  }

  /** @param processes their directories in /proc. Without any, the last result stands */
  synchronized void observe(List<Path> processes, long ms) throws IOException {
    if (processes.isEmpty()) return;
    List<Path> roots = new ArrayList<>();
    for (Path directory : directories) if (Files.exists(directory)) roots.add(directory.toRealPath());
    Path found = null;
    Set<Path> now = new HashSet<>();
    for (Path link : OpenFiles.writable(processes, file -> roots.stream().anyMatch(file::startsWith)).keySet()) {
      Path file = Paths.get(link.toString().replaceFirst(" \\(deleted\\)$", ""));
      if (file.toString().matches(".*\\.(log(\\.\\d+)?|lock|pid)") || !file.equals(link) && !open.contains(file)) continue;
      now.add(file);
      if (found == null && !Files.exists(file)) found = file;
    }
    open.clear();
    open.addAll(now);
    if (deleted == null) deletedMs = ms;
    deleted = found;
  }

  boolean hasAny() {
    return deleted != null;
  }

  /** Null unless a deleted file has been open for a while. */
  String lasting(long ms) {
    Path file = deleted;
    return file == null || ms - deletedMs < OPEN_MS ? null : file.toString();
  }
}
