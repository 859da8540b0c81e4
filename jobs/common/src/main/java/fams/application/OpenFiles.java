package fams.application;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds state that a plain program keeps where no backup looks, such as a database in the home directory, by its open files. */
final class OpenFiles {
  private static final Pattern NO_STATE = Pattern.compile("^/(dev|proc|sys|run|tmp|var/tmp|var/log|var/cache)/|/\\.cache/|\\.(log|pid|lock)$");
  private static final Pattern FLAGS = Pattern.compile("flags:\\s*(\\d+)");
  private static final int ACCESS_MODE = 03;
  private static final int APPEND = 02000;

  private OpenFiles() {}

  /**
   * A file that one of the processes can change in place. One that is open only for appending is usually a log.
   * @param known the directories whose files are accounted for
   * @return null if there is none
   */
  static String findOutside(List<Path> known, List<Path> processes) throws IOException {
    for (Map.Entry<Path, Integer> open : writableOutside(known, processes).entrySet())
      if ((open.getValue() & APPEND) == 0 && mayHaveState(open.getKey())) return open.getKey().toString();
    return null;
  }

  static boolean mayHaveState(Path file) {
    return !NO_STATE.matcher(file.toString()).find();
  }

  /** The regular files that are open for writing, each with its flags. */
  static Map<Path, Integer> writableOutside(List<Path> known, List<Path> processes) throws IOException {
    List<Path> roots = new ArrayList<>();
    for (Path directory : known) if (Files.exists(directory)) roots.add(directory.toRealPath());
    return writable(processes, file -> file.isAbsolute() && roots.stream().noneMatch(file::startsWith) && Files.isRegularFile(file));
  }

  /** As their links in /proc name them, each with its flags. */
  static Map<Path, Integer> writable(List<Path> processes, Predicate<Path> isWanted) {
    Map<Path, Integer> found = new TreeMap<>();
    for (Path process : processes) {
      try {
        for (Path descriptor : LocalFiles.list(process.resolve("fd"))) {
          Path file = Files.readSymbolicLink(descriptor);
          if (!isWanted.test(file)) continue;
          Matcher flags = FLAGS.matcher(String.valueOf(LocalFiles.read(process.resolve("fdinfo").resolve(descriptor.getFileName()))));
          int bits = flags.find() ? Integer.parseInt(flags.group(1), 8) : 0;
          if ((bits & ACCESS_MODE) != 0) found.merge(file, bits, (a, b) -> a & b);
        }
      } catch (IOException | UncheckedIOException e) {
        // The process has ended, or has closed the file.
      }
    }
    return found;
  }
}
