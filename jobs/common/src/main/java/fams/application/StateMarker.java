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
   * @param countsLinks false for the working directory, whose links lead to the code
   */
  static boolean hasStateIn(Path directory, boolean countsLinks) throws IOException {
    try {
      List<Path> entries = LocalFiles.list(directory);
      if (entries.contains(directory.resolve(STREAMS_FILE))) return false;
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        // The lock of a cache is created before its contents.
        if (name.contains(Checkpoint.RECORD) || name.startsWith(".fams-ops-") || name.equals(".lock")) continue;
        if (Files.isSymbolicLink(entry) ? countsLinks : !Files.isDirectory(entry) || hasStateIn(entry, countsLinks)) return true;
      }
      return false;
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
