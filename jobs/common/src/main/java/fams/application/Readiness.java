package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Follows the results of the {@link ReadinessProbe}, and tells when the program has been unready for so long that it is restarted. */
final class Readiness {
  static final long PATIENCE_MS = 180_000;
  private static final int MAX_DOUBLINGS = 4;

  /** The version, and how often in a row it was restarted for this reason. The supervisor's backoff ends after a minute. */
  private final Path record;
  private final String version;
  private int restarts;
  private volatile boolean hasAnswered;
  private volatile String problem = "it has not been probed yet";
  private volatile long sinceMs;

  Readiness(Path record, String version) throws IOException {
    this.record = record;
    this.version = version;
    String text = LocalFiles.read(record);
    String[] words = text == null ? new String[0] : text.trim().split(" ");
    restarts = words.length == 2 && words[0].equals(version) ? Integer.parseInt(words[1]) : 0;
  }

  /** @param found null if the probe has passed @return why the program must be restarted, or null */
  String observe(String found, long ms) {
    if ((found == null) != (problem == null)) sinceMs = ms;
    problem = found;
    hasAnswered |= found == null;
    if (found == null && restarts > 0 && ms - sinceMs >= PATIENCE_MS) {
      restarts = 0;
      Threads.quietly(() -> Files.deleteIfExists(record));
    }
    long patienceMs = PATIENCE_MS << Math.min(restarts, MAX_DOUBLINGS);
    if (found == null || ms - sinceMs < patienceMs) return null;
    Threads.quietly(() -> LocalFiles.replace(record, version + " " + (restarts + 1) + "\n", false));
    return "it was not ready for " + patienceMs / 60_000 + " minutes: " + found;
  }

  boolean hasAnswered() {
    return hasAnswered;
  }

  /** Null while it is ready. */
  String problem() {
    return problem;
  }

  /** When it last became ready or unready. */
  long sinceMs() {
    return sinceMs;
  }
}
