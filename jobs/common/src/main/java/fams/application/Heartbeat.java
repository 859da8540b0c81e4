package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.UUID;

/**
 * A file that changes while an application uses its checkpoint in shared storage, even if it has no records. A second cluster with the same
 * name and storage, as in a restore drill, has the same checkpoint, and must leave it alone. No clocks are compared.
 */
final class Heartbeat {
  static final long INTERVAL_MS = 5000;
  /** In a directory of its own, because the files of a directory are written through one temporary name. */
  private static final String FILE = ".fams-ops-heartbeat/id";
  private static final int SILENT_INTERVALS = 3;

  private final Checkpoint checkpoint;
  private final long intervalMs;
  /** The content that has been seen not to change. */
  private String silent;

  Heartbeat(Checkpoint checkpoint, long intervalMs) {
    this.checkpoint = checkpoint;
    this.intervalMs = intervalMs;
  }

  void write() throws IOException {
    if (checkpoint.read() != null) checkpoint.storage().write(FILE, UUID.randomUUID().toString());
  }

  /** @param requests are deleted with a refusal, because they would otherwise be carried out when the other application next restarts */
  void requireNoneOfOtherCluster(String clusterId, Path... requests) throws Hold, IOException, InterruptedException {
    Properties record = checkpoint.read();
    String first = record == null || clusterId.equals(record.getProperty("cluster", clusterId)) ? null : checkpoint.storage().read(FILE);
    if (first == null || first.equals(silent)) return;
    for (int i = 0; i < SILENT_INTERVALS; i++) {
      Thread.sleep(intervalMs);
      if (first.equals(checkpoint.storage().read(FILE))) continue;
      for (Path request : requests) Files.deleteIfExists(request);
      throw new Hold(Hold.Problem.IN_USE, checkpoint.location(), "is in use by another Kafka cluster, so it was not changed");
    }
    silent = first;
  }
}
