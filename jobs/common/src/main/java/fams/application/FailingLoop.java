package fams.application;

import fams.streaming.Json;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Notices a script that hides the crashes of its worker, as `while true; do worker; sleep 5; done` does. Only the script learns an exit
 * status. So a round has failed if the script has collected a process, and the new output ends with an error.
 */
final class FailingLoop {
  private static final int MIN_FAILURES = 3;
  private static final long STEADY_MS = 30_000;
  /** The end of `sleep` is a round without output too. */
  private static final int SILENT_ROUNDS = 3;
  /** The page faults of the children that a process has collected. Every child has some. */
  private static final int CHILD_FAULTS_FIELD = 8;

  /** When each process that may do the work was first seen. */
  private final Map<Path, Long> workers = new HashMap<>();
  private long childFaults;
  private long judgedLines;
  private int failures;
  private int silentRounds;
  private String cause;

  /**
   * @param program the directory in /proc of the program's first process
   * @param processes those of all its processes
   * @param ms for how long the program has been running
   * @return the field `failingLoop` of the state file; null unless the latest rounds have all failed
   */
  String observe(Path program, List<Path> processes, long ms, OutputTail tail) {
    if (!Processes.isShell(program)) return null;
    long faultsBefore = childFaults;
    childFaults = 0;
    Map<Path, Long> earlier = new HashMap<>(workers);
    workers.clear();
    for (Path process : processes) {
      String[] stat = Processes.statOf(process);
      if (stat.length <= CHILD_FAULTS_FIELD || stat[0].equals("Z")) continue;
      if (Processes.isShell(process)) childFaults += Long.parseLong(stat[CHILD_FAULTS_FIELD]);
      else if (!Processes.read(process, "comm").trim().matches("sleep|tee|cat|logger|flock|timeout")) workers.put(process, earlier.getOrDefault(process, ms));
    }
    if (workers.values().stream().anyMatch(since -> ms - since >= STEADY_MS)) failures = 0;
    else if (childFaults != faultsBefore) judgeRound(tail);
    return failures < MIN_FAILURES ? null : new Json().put("failures", failures).put("cause", cause).toString();
  }

  private void judgeRound(OutputTail tail) {
    long lines = tail.count();
    String error = tail.finalError(lines - judgedLines);
    silentRounds = lines == judgedLines ? silentRounds + 1 : 0;
    judgedLines = lines;
    if (error != null) {
      failures++;
      cause = error;
    } else if (workers.isEmpty() && (silentRounds == 0 || silentRounds >= SILENT_ROUNDS)) failures = 0;
  }
}
