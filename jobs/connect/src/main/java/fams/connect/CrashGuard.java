package fams.connect;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Finds the connector that keeps crashing this worker, and refuses to start its tasks, so that the other connectors can run.
 *
 * <p>The connectors that started shortly before a crash are suspects. The next process starts them one at a time, and if it crashes too,
 * the suspect that started last is the cause. A worker that was killed or stopped has no suspects, and starts all its tasks at once.
 */
final class CrashGuard {
  /**
   * What the next process needs to know if this one crashes now.
   *
   * @param recent the connectors that have just started
   * @param onTrial the suspect that was started alone, and last; null if there is none
   * @param sinceStartMs the time since the last of them started
   * @param blamed the cause of the crash, by connector
   */
  record Journal(Set<String> recent, String onTrial, long sinceStartMs, Set<String> suspects, Map<String, String> blamed) {
    static final Journal EMPTY = new Journal(Set.of(), null, 0, Set.of(), Map.of());
  }

  /** A crash that comes later than this is not attributed to the start of a task. */
  private static final long RECENT_MS = 120_000;
  private static final long MIN_SPACING_MS = 20_000;

  private final StateFile<Journal> file;
  private final LongSupplier clock;
  private final String lastCrash;
  private final long spacingMs;
  private final Set<String> suspects = new HashSet<>();
  private final Map<String, String> blamed;
  private final Map<String, Long> startedAt = new HashMap<>();
  private final Set<String> everStarted = new HashSet<>();
  private String onTrial;
  /** When a connector last started for the first time in this process; null until a task is assigned. */
  private Long lastArrivalAt;
  private boolean isClosed;

  /** @param lastCrash why the previous process ended; null if it did not crash */
  CrashGuard(Path path, String lastCrash, LongSupplier clock) {
    this.clock = clock;
    this.lastCrash = lastCrash;
    file = new StateFile<>(path, Journal.class);
    Journal last = file.read(Journal.EMPTY);
    blamed = new HashMap<>(last.blamed());
    spacingMs = Math.min(RECENT_MS, Math.max(MIN_SPACING_MS, 2 * last.sinceStartMs()));
    if (lastCrash != null) {
      suspects.addAll(last.suspects());
      if (last.onTrial() == null) suspects.addAll(last.recent());
      else blamed.put(last.onTrial(), lastCrash);
      suspects.removeAll(blamed.keySet());
    }
    save();
  }

  /** Called before each start of a task. @throws ConnectException if the task must not start, which fails it with that message */
  synchronized void admit(String connector) {
    if (Restarter.isUnlimited(connector)) return;
    long now = clock.getAsLong();
    if (lastArrivalAt == null) lastArrivalAt = now;
    if (isBlamed(connector))
      throw new ConnectException("Connector " + connector + " is not started, because it has crashed this worker twice: " + blamed.get(connector));
    if (mustWait(connector))
      throw new ConnectException("The worker crashed after connector " + connector + " had started, and will try it again shortly: " + lastCrash);
    if (everStarted.add(connector)) {
      lastArrivalAt = now;
      boolean isSuspect = suspects.contains(connector);
      if (isSuspect) suspects.remove(onTrial);
      onTrial = isSuspect ? connector : null;
    }
    startedAt.put(connector, now);
    save();
  }

  synchronized boolean isBlamed(String connector) {
    return blamed.containsKey(connector);
  }

  /** Whether it is a suspect whose turn has not come. */
  synchronized boolean mustWait(String connector) {
    boolean isTooEarly = lastArrivalAt == null || clock.getAsLong() - lastArrivalAt < spacingMs;
    return suspects.contains(connector) && !everStarted.contains(connector) && isTooEarly;
  }

  /** For a connector with a new config, and one that an operator restarts. */
  synchronized void release(String connector) {
    blamed.remove(connector);
    suspects.remove(connector);
    everStarted.remove(connector);
    if (connector.equals(onTrial)) onTrial = null;
    save();
  }

  synchronized void retain(Collection<String> connectors) {
    Set<String> known = new HashSet<>(blamed.keySet());
    known.addAll(suspects);
    known.stream().filter(name -> !connectors.contains(name)).forEach(this::release);
  }

  /** Clears the connectors that have run for long enough. */
  synchronized void tick() {
    long now = clock.getAsLong();
    Set<String> steady = startedAt.keySet().stream().filter(name -> now - startedAt.get(name) > RECENT_MS).collect(Collectors.toSet());
    startedAt.keySet().removeAll(steady);
    suspects.removeAll(steady);
    if (onTrial != null && now - lastArrivalAt > RECENT_MS) {
      suspects.remove(onTrial);
      onTrial = null;
    }
    save();
  }

  /** An orderly stop usually precedes a new heap size or plugin, so every connector gets another chance. */
  synchronized void onStop() {
    file.write(Journal.EMPTY);
    isClosed = true;
  }

  private void save() {
    if (isClosed) return;
    long now = clock.getAsLong();
    long sinceStart = startedAt.values().stream().mapToLong(at -> now - at).min().orElse(0);
    file.write(new Journal(Set.copyOf(startedAt.keySet()), onTrial, sinceStart, Set.copyOf(suspects), Map.copyOf(blamed)));
  }
}
