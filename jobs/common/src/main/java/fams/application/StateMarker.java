package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Whether the application has state. The cluster stores it, so that the answer outlives the host that has the state. */
enum StateMarker {
  /** No launcher that stores the marker has run the application. */
  UNKNOWN,
  STATELESS,
  STATEFUL;

  /** Kafka Streams writes it to a directory that it rebuilds from its changelogs; see src/features/applications/model/program-state.ts. */
  private static final String STREAMS_FILE = "kafka-streams-process-metadata";

  /**
   * Whether a plain program has a file in this directory that it could not rebuild.
   * @param isCheckpoint false for the working directory, which also has the links to the code, and logs
   */
  static boolean hasStateIn(Path directory, boolean isCheckpoint) throws IOException {
    try {
      List<Path> entries = LocalFiles.list(directory);
      if (entries.contains(directory.resolve(STREAMS_FILE))) return false;
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (name.contains(Checkpoint.RECORD) || name.startsWith(".fams-ops-") || name.endsWith(".lock") || name.endsWith(".pid")) continue;
        if (!isCheckpoint && name.matches(".*\\.log(\\.\\d+)?")) continue;
        if (Files.isSymbolicLink(entry) ? isCheckpoint : !Files.isDirectory(entry) || hasStateIn(entry, isCheckpoint)) return true;
      }
      return false;
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
