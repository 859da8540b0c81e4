package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;

/**
 * Notices that a file which a plain program kept in /tmp has gone while the program was not running, as at a reboot. Most such files are
 * no state, so the program is not held for it.
 */
final class TemporaryFile {
  /** Has the file's path for as long as the program leaves it there. */
  private final Path record;
  private final NamedFiles named;
  private volatile String lost;

  TemporaryFile(LaunchSettings settings, Path directory) {
    record = settings.runFile("temporary");
    named = new NamedFiles(Collections.singletonList(directory), FileElsewhere.knownDirectories(settings), FileElsewhere.sourcesOf(settings), settings.get("name"));
  }

  synchronized void beforeStart() throws IOException {
    String file = LocalFiles.read(record);
    lost = file == null || Files.exists(Paths.get(file)) ? null : file;
    named.remember();
  }

  /** Null unless this start has found the file gone. */
  String lost() {
    return lost;
  }

  /** Call it at every exit too: a program may delete its file as it ends. */
  synchronized void look() throws IOException {
    String earlier = LocalFiles.read(record);
    if (earlier != null && Files.exists(Paths.get(earlier))) return;
    Files.deleteIfExists(record);
    // The directory is often in memory, where Linux counts no writes.
    Path file = named.findWritten(DiskWrites.Writing.PERHAPS);
    if (file != null) LocalFiles.replace(record, file.toString(), true);
  }
}
