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

  private final Path file;
  private final String location;
  private final Assignment assignment;
  private long markedNs;

  /** @param location of the checkpoint */
  LastRun(Path file, String location, Assignment assignment) {
    this.file = file;
    this.location = location;
    this.assignment = assignment;
  }

  /** @param isOwnState false after a restore, a reset or a move, which have chosen the state */
  void requireLatest(boolean isOwnState) throws Hold, IOException {
    if (!isOwnState) Files.deleteIfExists(file);
    long local = read();
    if (local > 0 && local < assignment.lastRun())
      throw new Hold(Hold.Problem.OUTDATED, location, "is outdated: this host has gone back to " + Instant.ofEpochSecond(local)
          + ", as with a snapshot, and the program has run since (deleting " + file + " accepts it)");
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
      long seconds = Math.max(Instant.now().getEpochSecond(), (local > 0 ? local : assignment.lastRun()) + 1);
      LocalFiles.replace(file, seconds + "\n", true);
      assignment.setLastRun(seconds);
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
