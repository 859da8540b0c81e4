package fams.application;

import java.util.Locale;

/** A reason why the application must not work now. It is no fault of its code. */
final class Hold extends Exception {
  private static final long serialVersionUID = 1;

  /** The names are part of the state file; see src/features/applications/model/state.ts. */
  enum Cause {
    /** Kafka or the storage does not respond. */
    UNAVAILABLE,
    /** Another host runs the application, or the cluster is a standby. */
    UNASSIGNED,
    /** The checkpoint is missing, outdated, or not for this cluster and its topics. */
    CHECKPOINT,
    /** It has filled a disk that has Kafka's data. */
    DISK
  }

  /** What is wrong with a checkpoint, which decides the remedy. The names are part of the state file too. */
  enum Problem {
    MISSING,
    OUTDATED,
    REVERTED,
    LEFT_BEHIND,
    OTHER_CLUSTER,
    IN_USE,
    OTHER_TOPIC,
    SINK_AHEAD,
    UNCLAIMED,
    NOT_RESET,
    UNKNOWN_FORMAT;

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  final Cause cause;
  /** Null unless the cause is the checkpoint. */
  final Problem problem;
  /** The topic that the problem is about, or null. */
  final String topic;

  Hold(Cause cause, String message) {
    super(message);
    this.cause = cause;
    problem = null;
    topic = null;
  }

  /** @param predicate completes `the checkpoint LOCATION` */
  Hold(Problem problem, String location, String predicate) {
    this(problem, null, location, predicate);
  }

  Hold(Problem problem, String topic, String location, String predicate) {
    super("the checkpoint " + location + " " + predicate);
    cause = Cause.CHECKPOINT;
    this.problem = problem;
    this.topic = topic;
  }
}
