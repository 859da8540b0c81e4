package fams.application;

import fams.streaming.Json;
import java.io.IOException;

/** What is known of the application's progress. */
interface Workload {
  enum Phase {
    STARTING,
    /** It works, but has had nothing to do. */
    READY,
    /** All its parts have processed records. */
    PROVEN
  }

  Phase phase();

  /** Whether only parts have failed that have processed records with this version, so that an earlier version would be no remedy. */
  default boolean hasFailedAfterProgress() {
    return false;
  }

  /** Deletes the application's state for a reset. */
  default void erase(Checkpoint checkpoint) throws IOException {
    checkpoint.eraseDirectory();
  }

  /** Changes the checkpoint as requested, before it is opened. */
  default void prepare() throws Hold, IOException {}

  /** Does the periodic work that needs Kafka or the storage. */
  default void synchronize() throws Hold, IOException {}

  /** Adds its fields to the state file. */
  default void describe(Json state) {}

  /** Lets the current batch end and starts no other. Returns at the deadline at the latest. */
  default void drain(long timeoutMs) throws InterruptedException {}

  /** Ends its child processes at once. */
  default void kill() {}

  /** Ends its child processes at once, and fails for this reason. */
  default void killFor(String reason) {}

  /** Why the return of the main method is a failure; null if the application has finished. */
  default String unfinished() {
    return null;
  }
}
