package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Records which versions the start script may fall back to. See templates/applications/application.before. */
final class Versions {
  private static final int MAX_FALLBACKS = 3;
  private final Path directory;
  private final Path trial;
  private boolean isReady;
  private boolean isProven;

  Versions(LaunchSettings settings) throws IOException {
    directory = settings.version().toRealPath();
    trial = settings.runFile("trial");
  }

  String current() {
    return directory.getFileName().toString();
  }

  /** By this launcher or an earlier one. */
  boolean wasProven() {
    return Files.exists(directory.resolve("proven"));
  }

  /** Whether this version, or one that it has replaced, was proven by running for long. A scheduled one is proven by a single run. */
  boolean hasAnyRunLong() throws IOException {
    for (String name : fallbackNames()) {
      Path version = directory.resolveSibling(name);
      if (Files.exists(version.resolve("proven")) && !LaunchSettings.load(version.resolve("version.properties")).containsKey("everyMs")) return true;
    }
    return wasProven();
  }

  /** By this launcher or an earlier one, and it has not failed since. */
  boolean wasReady() throws IOException {
    return fallbackNames().contains(current());
  }

  /** A version that has started on an idle topic may still fail at its first record, so the earlier ones stay. */
  void markReady() throws IOException {
    if (wasProven()) markProven();
    if (isReady) return;
    String name = current();
    List<String> names = fallbackNames();
    names.remove(name);
    names.add(0, name);
    while (names.size() > MAX_FALLBACKS) names.remove(MAX_FALLBACKS - 1);
    LocalFiles.replace(fallbacks(), String.join("\n", names) + "\n", true);
    isReady = true;
  }

  /** From now on, a failure restarts this version. */
  synchronized void markProven() throws IOException {
    if (isProven) return;
    LocalFiles.replace(directory.resolve("proven"), "", true);
    LocalFiles.replace(fallbacks(), directory.getFileName() + "\n", true);
    cancelTrial();
    isReady = true;
    isProven = true;
  }

  /** For an exit that says nothing about the version. */
  void cancelTrial() throws IOException {
    Files.deleteIfExists(trial);
  }

  private List<String> fallbackNames() throws IOException {
    String text = LocalFiles.read(fallbacks());
    return new ArrayList<>(Arrays.asList(text == null ? new String[0] : text.split("\n")));
  }

  private Path fallbacks() {
    return directory.resolveSibling("fallbacks");
  }
}
