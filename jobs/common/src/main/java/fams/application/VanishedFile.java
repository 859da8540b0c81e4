package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;

/** Notices that a file of a plain program has gone while the program was not running. The file may be no state, so nothing is held for it. */
final class VanishedFile {
  private static final String KEPT = "kept";

  /** Has the file's path, and then KEPT if it counts. */
  private final Path record;
  /** The output of a scheduled program is often collected after each run, so after one loss its file counts only once a later run has found it. */
  private final boolean isScheduled;

  VanishedFile(Path record, boolean isScheduled) {
    this.record = record;
    this.isScheduled = isScheduled;
  }

  /** Null unless a file that counts is gone. Call it only while the program is not running. */
  String missing() throws IOException {
    String[] lines = lines();
    return lines.length == 2 && !Files.exists(Paths.get(lines[0])) ? lines[0] : null;
  }

  void beforeStart() throws IOException {
    String[] lines = lines();
    if (exists()) {
      if (lines.length == 1) write(lines[0], true);
    } else if (!isScheduled) Files.deleteIfExists(record);
    else if (lines.length == 2) write(lines[0], false);
  }

  boolean exists() throws IOException {
    String[] lines = lines();
    return lines.length > 0 && Files.exists(Paths.get(lines[0]));
  }

  /** Call it at every exit too, because a program may delete its file as it ends. @param file null if it has none now */
  void note(String file) throws IOException {
    String[] lines = lines();
    boolean counts = !isScheduled || lines.length != 1;
    if (file == null) {
      if (counts) Files.deleteIfExists(record);
    } else if (lines.length == 0 || !lines[0].equals(file)) write(file, counts);
  }

  private void write(String file, boolean counts) throws IOException {
    LocalFiles.replace(record, counts ? file + "\n" + KEPT : file, true);
  }

  private String[] lines() throws IOException {
    String text = LocalFiles.read(record);
    return text == null ? new String[0] : text.split("\n");
  }
}
