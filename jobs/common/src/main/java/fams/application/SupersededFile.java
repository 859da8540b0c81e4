package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Notices that a plain program has begun a file anew in another place, as after its code was moved into a package. It looks only where the
 * program has not chosen the directory, because files in directories that it creates, such as one for each day, often share a name.
 */
final class SupersededFile {
  private static final int MAX_FILES = 2000;
  private static final List<String> SKIPPED = Arrays.asList("__pycache__", "node_modules", Checkpoint.RECORD);

  /** Has the earlier file, the time of its last change, and the new file. */
  private final Path record;
  private final List<Path> directories;
  private final Path code;
  private final Path shipped;
  /** The times at which the files had last changed when the program started. */
  private final Map<Path, Long> atStart = new HashMap<>();

  SupersededFile(LaunchSettings settings) {
    record = settings.runFile("superseded");
    directories = Arrays.asList(Paths.get(settings.get("checkpoint")), Paths.get(settings.get("workingDirectory")));
    code = settings.code();
    shipped = settings.version().resolve("shipped/code");
  }

  /** @param elsewhere see {@link FileElsewhere}; may be null */
  synchronized void beforeStart(String elsewhere) throws IOException {
    for (Path file : list(elsewhere, true)) atStart.put(file, file.toFile().lastModified());
  }

  /** @return the earlier file and the new one; null once the earlier one has changed, or either is gone */
  synchronized List<String> look(String elsewhere) throws IOException {
    String text = LocalFiles.read(record);
    String[] known = text == null ? new String[0] : text.split("\n");
    if (known.length == 3 && Long.toString(Paths.get(known[0]).toFile().lastModified()).equals(known[1]) && Files.exists(Paths.get(known[2])))
      return Arrays.asList(known[0], known[2]);
    Files.deleteIfExists(record);
    for (Path file : atStart.isEmpty() ? new ArrayList<Path>() : list(elsewhere, false)) {
      if (atStart.containsKey(file)) continue;
      for (Map.Entry<Path, Long> earlier : atStart.entrySet()) {
        if (!earlier.getKey().getFileName().equals(file.getFileName()) || earlier.getKey().toFile().lastModified() != earlier.getValue()) continue;
        if (earlier.getKey().toFile().length() == 0) continue;
        LocalFiles.replace(record, earlier.getKey() + "\n" + earlier.getValue() + "\n" + file + "\n", false);
        return Arrays.asList(earlier.getKey().toString(), file.toString());
      }
    }
    return null;
  }

  /** @param includesFormer whether to look into directories beside the code that this version does not have */
  private List<Path> list(String elsewhere, boolean includesFormer) throws IOException {
    List<Path> files = new ArrayList<>();
    if (elsewhere != null) files.add(Paths.get(elsewhere));
    for (Path directory : directories) for (Path entry : LocalFiles.list(directory)) add(entry, files);
    if (Files.exists(shipped)) collect(code, includesFormer, files);
    return files;
  }

  private void collect(Path directory, boolean includesFormer, List<Path> files) throws IOException {
    for (Path entry : LocalFiles.list(directory)) {
      if (files.size() >= MAX_FILES || SKIPPED.contains(entry.getFileName().toString())) continue;
      boolean isShipped = Files.exists(shipped.resolve(code.relativize(entry)), LinkOption.NOFOLLOW_LINKS);
      if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
        if (isShipped || includesFormer) collect(entry, includesFormer, files);
      } else if (!isShipped) add(entry, files);
    }
  }

  private static void add(Path file, List<Path> files) {
    boolean mayHaveState = OpenFiles.mayHaveState(file.getFileName()) && !SKIPPED.contains(file.getFileName().toString());
    if (files.size() < MAX_FILES && mayHaveState && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) files.add(file);
  }
}
