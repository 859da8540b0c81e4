package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Notices a host that was put back to an earlier day, as with the snapshot of a virtual machine. All its files then agree with each other,
 * so the time up to which a plain program has run with its state is stored both on the host and in the cluster. No clocks are compared.
 */
final class LastRun {
  private static final long INTERVAL_S = 30;

  private final LaunchSettings settings;
  private final Path file;
  private final Assignment assignment;
  private long markedNs;

  LastRun(LaunchSettings settings, Assignment assignment) {
    this.settings = settings;
    this.file = settings.runFile("last-run");
    this.assignment = assignment;
  }

  /** @param isOwnState false after a restore, a reset or a move, which have chosen the state */
  void requireLatest(boolean isOwnState) throws Hold, IOException {
    if (!isOwnState) Files.deleteIfExists(file);
    long local = read();
    if (local > 0 && local < assignment.lastRun(settings.stateName()))
      throw new Hold(Hold.Problem.REVERTED, settings.get("checkpoint"), "is outdated: this host has gone back to " + Instant.ofEpochSecond(local)
          + ", as with a snapshot, and the program has run since");
  }

  /** The host goes first, so that no crash leaves it behind the cluster. */
  synchronized void markIfDue() throws Hold, IOException {
    long nowNs = System.nanoTime();
    if (markedNs != 0 && nowNs - markedNs < INTERVAL_S * 1_000_000_000) return;
    markedNs = nowNs;
    try {
      // A snapshot with the host's memory lets the program go on without a start.
      requireLatest(true);
      long local = read();
      long seconds = Math.max(Instant.now().getEpochSecond(), (local > 0 ? local : assignment.lastRun(settings.stateName())) + 1);
      LocalFiles.replace(file, seconds + "\n", true);
      assignment.setLastRun(settings.stateName(), seconds);
    } catch (Hold reason) {
      // Other steps report an outage.
      if (reason.cause == Hold.Cause.CHECKPOINT) throw reason;
    }
  }

  private long read() throws IOException {
    String text = LocalFiles.read(file);
    return text == null ? 0 : Long.parseLong(text.trim());
  }
}
