package fams.application;

import fams.streaming.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Names the files that the program has created, so that `launch` can ask before a move or a rename leaves them behind. */
final class WrittenFiles {
  private static final int MAX_NAMES = 5;

  private WrittenFiles() {}

  /** @param elsewhere see {@link FileElsewhere}; may be null */
  static String describe(Path version, String elsewhere) throws IOException {
    return find(Paths.get("").toAbsolutePath(), version).put("elsewhere", elsewhere).toString();
  }

  static Json find(Path work, Path version) throws IOException {
    List<String> inWork = new ArrayList<>();
    for (Path entry : LocalFiles.list(work)) {
      if (inWork.size() <= MAX_NAMES && hasFile(entry)) inWork.add(entry.getFileName().toString());
    }
    List<String> inCode = new ArrayList<>();
    // The versions of fams-ops 0.9.0 lack the directory.
    Path shipped = version.resolve("shipped/code");
    if (Files.exists(shipped)) collect(version.resolve("code"), shipped, "", inCode);
    return new Json().put("work", summary(inWork)).put("code", summary(inCode));
  }

  private static void collect(Path code, Path shipped, String prefix, List<String> found) throws IOException {
    for (Path entry : LocalFiles.list(code)) {
      String name = entry.getFileName().toString();
      if (found.size() > MAX_NAMES || name.equals("__pycache__") || name.equals("node_modules")) continue;
      Path installed = shipped.resolve(entry.getFileName());
      if (!Files.exists(installed, LinkOption.NOFOLLOW_LINKS)) {
        if (hasFile(entry)) found.add(prefix + name);
      } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
        collect(entry, installed, prefix + name + "/", found);
      }
    }
  }

  /** Links and empty directories hold no data. A directory that cannot be searched may. */
  private static boolean hasFile(Path entry) {
    try (Stream<Path> all = Files.walk(entry)) {
      return all.anyMatch(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS));
    } catch (IOException | UncheckedIOException e) {
      return Files.exists(entry, LinkOption.NOFOLLOW_LINKS);
    }
  }

  private static String summary(List<String> names) {
    if (names.isEmpty()) return null;
    return names.size() > MAX_NAMES ? String.join(", ", names.subList(0, MAX_NAMES)) + " and more" : String.join(", ", names);
  }
}
