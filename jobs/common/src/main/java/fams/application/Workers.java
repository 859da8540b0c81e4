package fams.application;

import fams.streaming.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Notices a program that runs on without some of the worker processes that it has started with, as a script does with `a & b & wait`.
 * Only a parent learns an exit status. So a worker is missing if its parent is left with fewer children, or has not collected its failure.
 */
final class Workers {
  /** A process that starts later is taken for a task, which is meant to end. So is one that lives less long, unless it has failed. */
  private static final long START_MS = 60_000;
  private static final int EXIT_CODE_FIELD = 49;

  /** When each process of the first minute was first seen. */
  private final Map<Path, Long> seenMs = new HashMap<>();
  /** By parent and executable, because a script that ends with `exec` becomes another program. */
  private final Map<String, Integer> expected = new HashMap<>();
  private Map<Path, List<Path>> children = new HashMap<>();
  private Map<Path, List<Path>> childrenBefore;
  private boolean hasJustFailed;
  private long completeMs;

  /**
   * @param program the directory in /proc of the program's first process
   * @param processes those of all its processes
   * @param ms for how long the program has been running
   * @param hasException whether its latest output has one
   * @return the field `lostWorkers` of the state file; null if none is missing
   */
  String observe(Path program, List<Path> processes, long ms, boolean hasException) {
    hasJustFailed = hasException && ms < START_MS;
    childrenBefore = children;
    children = new HashMap<>();
    seenMs.keySet().retainAll(processes);
    for (Path process : processes) {
      String[] stat = Processes.statOf(process);
      // That helper of Python's multiprocessing outlives a pool that was closed.
      if (stat.length == 0 || Processes.read(process, "cmdline").contains("multiprocessing.resource_tracker")) continue;
      children.computeIfAbsent(process.resolveSibling(stat[1]), parent -> new ArrayList<>()).add(process);
      if (ms < START_MS) seenMs.putIfAbsent(process, ms);
    }
    int missing = missingBelow(program, ms);
    if (missing == 0) completeMs = ms;
    return missing == 0 ? null : new Json().put("count", missing).put("ms", ms - completeMs).toString();
  }

  /** Looks into shell scripts and into the copies of a program, but not into a tool that it runs, such as a browser. */
  private int missingBelow(Path parent, long ms) {
    String executable = Processes.executableOf(parent);
    boolean isShell = Processes.isShell(parent);
    int running = 0;
    int lasting = 0;
    int failed = 0;
    int below = 0;
    List<Path> own = children.getOrDefault(parent, Collections.emptyList());
    for (Path child : own) {
      String[] stat = Processes.statOf(child);
      if (stat.length <= EXIT_CODE_FIELD || stat[0].equals("Z")) {
        if (seenMs.containsKey(child) && stat.length > EXIT_CODE_FIELD && !stat[EXIT_CODE_FIELD].trim().equals("0")) failed++;
        continue;
      }
      running++;
      if (ms - seenMs.getOrDefault(child, ms) >= START_MS) lasting++;
      if (isShell || executable.equals(Processes.executableOf(child))) below += missingBelow(child, ms);
    }
    int before = childrenBefore.getOrDefault(parent, Collections.emptyList()).size();
    if (hasJustFailed && own.size() < before) lasting = running + 1;
    int most = expected.merge(parent + executable, lasting, Math::max);
    if (most == 0) expected.remove(parent + executable);
    // A pool that has ended as a whole was meant to.
    return below + Math.max(failed, running == 0 ? 0 : most - running);
  }
}
