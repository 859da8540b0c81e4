package fams.application;

/** A reason why the application must not work now. It is no fault of its code. */
final class Hold extends Exception {
  private static final long serialVersionUID = 1;

  /** The names are part of the state file; see src/applications/model/state.ts. */
  enum Cause {
    /** Kafka or the storage does not respond. */
    UNAVAILABLE,
    /** Another host runs the application, or the cluster is a standby. */
    UNASSIGNED,
    /** The checkpoint is missing, outdated, or not for this cluster and its topics. */
    CHECKPOINT
  }

  final Cause cause;

  Hold(Cause cause, String message) {
    super(message);
    this.cause = cause;
  }
}
