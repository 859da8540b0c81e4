package fams.application;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
   * A file that a descendant of this process can change in place. One that is open only for appending is usually a log.
   * @param known the directories whose files are accounted for
   * @return null if there is none
   */
  static String findOutside(List<Path> known) throws IOException {
    List<Path> roots = new ArrayList<>();
    for (Path directory : known) if (Files.exists(directory)) roots.add(directory.toRealPath());
    for (Path process : descendants()) {
      try {
        for (Path descriptor : LocalFiles.list(process.resolve("fd"))) {
          Path file = Files.readSymbolicLink(descriptor);
          if (!file.isAbsolute() || NO_STATE.matcher(file.toString()).find() || roots.stream().anyMatch(file::startsWith)) continue;
          Matcher flags = FLAGS.matcher(String.valueOf(LocalFiles.read(process.resolve("fdinfo").resolve(descriptor.getFileName()))));
          int bits = flags.find() ? Integer.parseInt(flags.group(1), 8) : 0;
          if ((bits & ACCESS_MODE) != 0 && (bits & APPEND) == 0 && Files.isRegularFile(file)) return file.toString();
        }
      } catch (IOException | UncheckedIOException e) {
        // The process has ended, or has closed the file.
      }
    }
    return null;
  }

  private static List<Path> descendants() throws IOException {
    Map<String, List<Path>> byParent = new HashMap<>();
    for (Path process : LocalFiles.list(Paths.get("/proc"))) {
      try {
        String stat = process.getFileName().toString().matches("\\d+") ? LocalFiles.read(process.resolve("stat")) : null;
        if (stat != null) byParent.computeIfAbsent(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[1], parent -> new ArrayList<>()).add(process);
      } catch (IOException e) {
        // The process has ended.
      }
    }
    List<Path> found = new ArrayList<>();
    found.add(Paths.get("/proc/self").toRealPath());
    for (int i = 0; i < found.size(); i++) found.addAll(byParent.getOrDefault(found.get(i).getFileName().toString(), new ArrayList<>()));
    return found.subList(1, found.size());
  }
}
