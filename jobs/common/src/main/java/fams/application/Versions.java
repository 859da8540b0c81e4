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

  /** By this launcher or an earlier one, and it has not failed since. */
  boolean wasReady() throws IOException {
    return Arrays.asList(String.valueOf(LocalFiles.read(fallbacks())).split("\n")).contains(current());
  }

  /** A version that has started on an idle topic may still fail at its first record, so the earlier ones stay. */
  void markReady() throws IOException {
    if (wasProven()) markProven();
    if (isReady) return;
    String name = current();
    String text = LocalFiles.read(fallbacks());
    List<String> names = new ArrayList<>(Arrays.asList(text == null ? new String[0] : text.split("\n")));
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

  private Path fallbacks() {
    return directory.resolveSibling("fallbacks");
  }
}
