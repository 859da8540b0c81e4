package fams.connect;

/** Counts the consecutive runs of a task that wrote the same records, and then failed with the same cause without getting further. */
final class Repeats {
  private static final int MAX_RUNS = 3;
  /** A few equal keys prove nothing: every run may begin with a heartbeat, or with an update of the same row. */
  private static final int MIN_DISTINCT_RECORDS = 10;
  /** Records that arrive in the meantime make each run a little longer. */
  private static final double FURTHER = 1.1;

  private TaskRun.Output last;
  private String lastCause;
  private int runs;

  /** @param output null if the run wrote nothing, as when a system is down */
  void onFailure(TaskRun.Output output, String trace) {
    String cause = causeOf(trace);
    boolean isRepeat = output != null && last != null && cause.equals(lastCause) && output.records() <= FURTHER * last.records() && isSame(output);
    runs = isRepeat ? runs + 1 : output == null ? 0 : 1;
    last = output;
    lastCause = cause;
  }

  private boolean isSame(TaskRun.Output output) {
    if (last.willRepeat() && output.willRepeat()) return true;
    long common = output.firstRecords().stream().filter(last.firstRecords()::contains).count();
    return common >= MIN_DISTINCT_RECORDS && 2 * common > output.firstRecords().size();
  }

  /** The innermost exception, without the numbers that differ between runs. */
  private static String causeOf(String trace) {
    return trace.substring(trace.lastIndexOf("\nCaused by: ") + 1).lines().findFirst().orElse("").replaceAll("\\d+", "");
  }

  /** How often the same records were written again. */
  int count() {
    return Math.max(0, runs - 1);
  }

  boolean isAtLimit() {
    return runs >= MAX_RUNS;
  }
}
