package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Finds an installed file that the program has changed, such as a database that was uploaded with its code. An update would replace it. */
final class InstalledFiles {
  /** See templates/scripts/written-files.sh. */
  static final long BUNDLE_MTIME_MS = 1_426_032_000_000L;

  private InstalledFiles() {}

  /** @return its path within the code, or null */
  static String findChanged(Path shipped, Path code) throws IOException {
    for (Path entry : LocalFiles.list(shipped)) {
      String name = entry.getFileName().toString();
      Path own = code.resolve(name);
      if (Files.isRegularFile(own, LinkOption.NOFOLLOW_LINKS) && Files.getLastModifiedTime(own).toMillis() != BUNDLE_MTIME_MS) return name;
      String inner = Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && !name.equals("node_modules") ? findChanged(entry, own) : null;
      if (inner != null) return name + "/" + inner;
    }
    return null;
  }
}
