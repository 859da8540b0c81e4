package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps an update from taking a service off the network: once a version has listened on the host's address, a new one must too. */
final class Exposure {
  /** A program may open one socket for each address, one after the other. */
  static final long PATIENCE_MS = 5000;

  /** Exists while the last version that was ready listens on the host's address. */
  private final Path record;
  private final boolean isRequired;
  private boolean isConfirmed;
  private long lackingSinceMs = -1;

  /** @param isLocal whether the inventory says that clients come through localhost */
  Exposure(Path record, boolean isNewVersion, boolean isLocal) throws IOException {
    this.record = record;
    if (isLocal) Files.deleteIfExists(record);
    isRequired = isNewVersion && Files.exists(record);
    isConfirmed = isLocal;
  }

  /** Call it when the probe has passed. @return null if the program may count as ready */
  String problem(ReadinessProbe probe, long ms) {
    if (isConfirmed) return null;
    isConfirmed = probe.isListeningOnHostAddress();
    if (isConfirmed) Threads.quietly(() -> LocalFiles.replace(record, "", false));
    else if (!isRequired) Threads.quietly(() -> Files.deleteIfExists(record));
    if (isConfirmed || !isRequired) return null;
    if (lackingSinceMs < 0) lackingSinceMs = ms;
    return "it listens on port " + probe.port() + " of localhost only, unlike its previous version, so other hosts cannot reach it. Have it listen on 0.0.0.0, or set ready.host to localhost";
  }

  boolean hasFailed(long ms) {
    return !isConfirmed && lackingSinceMs >= 0 && ms - lackingSinceMs >= PATIENCE_MS;
  }
}
