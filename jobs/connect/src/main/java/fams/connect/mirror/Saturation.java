package fams.connect.mirror;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells a slow network from a stalled task. Neither commits anything for a while, but the first keeps the task waiting for the rest of a
 * response that is arriving. Times are in ms of the monotonic clock.
 */
final class Saturation {
  /** The totals that a consumer has received from one broker. */
  record Received(long bytes, long responses) {}

  private record Sample(long at, long bytes, long waitedMs) {}

  private static final long WINDOW_MS = 10_000;
  /** A response of which nothing has arrived for this long is not slow, but cut off. */
  private static final long SILENCE_MS = 3_000;

  private final Map<String, Received> totals = new HashMap<>();
  /** By broker: when the last bytes of an incomplete response arrived. */
  private final Map<String, Long> incomplete = new HashMap<>();
  private final Deque<Sample> samples = new ArrayDeque<>();

  synchronized void onPoll(long began, long now, Map<String, Received> byBroker) {
    long bytes = 0;
    boolean wasWaiting = !incomplete.isEmpty();
    for (var entry : byBroker.entrySet()) {
      Received total = entry.getValue();
      Received before = totals.getOrDefault(entry.getKey(), total);
      bytes += total.bytes() - before.bytes();
      if (total.responses() > before.responses()) incomplete.remove(entry.getKey());
      else if (total.bytes() > before.bytes()) incomplete.put(entry.getKey(), now);
    }
    totals.putAll(byBroker);
    incomplete.values().removeIf(at -> now - at > SILENCE_MS);
    samples.addLast(new Sample(now, bytes, wasWaiting || !incomplete.isEmpty() ? now - began : 0));
    expire(now);
  }

  private void expire(long now) {
    while (!samples.isEmpty() && now - samples.getFirst().at() >= WINDOW_MS) samples.removeFirst();
  }

  /** Null unless the task has spent most of the last seconds waiting for the network. */
  synchronized Long bytesPerSecond(long now) {
    expire(now);
    if (samples.stream().mapToLong(Sample::waitedMs).sum() <= WINDOW_MS / 2) return null;
    return samples.stream().mapToLong(Sample::bytes).sum() * 1000 / WINDOW_MS;
  }
}
