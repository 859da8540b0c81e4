package fams.connect;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives a worker its own hard links to the plugins' files. Class loaders open a jar when a task first needs it, and provision replaces a
 * plugin on every host before the rolling restart. Without the links, a task that moves to a worker in between would miss its jars.
 */
final class PluginSnapshot {
  private PluginSnapshot() {}

  /** Replaces the snapshot of the previous start in `target`. @return the directories to load the plugins from */
  static List<Path> take(List<Path> plugins, Path target) throws IOException {
    if (Files.exists(target)) for (Path path : walk(target).stream().sorted(Comparator.reverseOrder()).toList()) Files.delete(path);
    List<Path> linked = new ArrayList<>();
    for (Path plugin : plugins) {
      Path root = target.resolve(plugin.getFileName());
      for (Path path : walk(plugin)) link(path, root.resolve(plugin.relativize(path)));
      linked.add(root);
    }
    return linked;
  }

  private static void link(Path from, Path to) throws IOException {
    if (Files.isDirectory(from)) {
      Files.createDirectories(to);
      return;
    }
    try {
      Files.createLink(to, from);
    } catch (FileSystemException | UnsupportedOperationException e) {
      // Some file systems have no hard links.
      Files.copy(from, to);
    }
  }

  private static List<Path> walk(Path root) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths.toList();
    }
  }
}
