package fams.connect;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The records of each connector that did not reach their destination. Connect's own counters start at 0 with every task. */
final class Rejections {
  /**
   * @param dropped records that are not in a dead letter topic either
   * @param deleted those of the dropped ones that Kafka deleted before a sink read them
   */
  record Count(long dropped, long deadLettered, long deleted) {
    static final Count NONE = new Count(0, 0, 0);

    Count plus(Count other) {
      return new Count(dropped + other.dropped, deadLettered + other.deadLettered, deleted + other.deleted);
    }

    Count minus(Count other) {
      return new Count(dropped - other.dropped, deadLettered - other.deadLettered, deleted - other.deleted);
    }
  }

  /** @param droppedAt in ms since the epoch; 0 if no record was dropped */
  record Entry(Count count, long droppedAt) {
    Map<String, Object> report() {
      long ageMs = Math.max(0, System.currentTimeMillis() - droppedAt);
      return Map.of("dropped", count.dropped(), "deadLettered", count.deadLettered(), "deleted", count.deleted(), "droppedAgeMs", ageMs);
    }
  }

  record Saved(Map<String, Entry> connectors) {}

  private final StateFile<Saved> file;
  private final Map<String, Entry> entries;

  Rejections(Path path) {
    file = new StateFile<>(path, Saved.class);
    entries = new HashMap<>(file.read(new Saved(Map.of())).connectors());
  }

  synchronized void add(String connector, Count more) {
    if (more.equals(Count.NONE)) return;
    Entry before = entries.getOrDefault(connector, new Entry(Count.NONE, 0));
    entries.put(connector, new Entry(before.count().plus(more), more.dropped() > 0 ? System.currentTimeMillis() : before.droppedAt()));
    file.write(new Saved(all()));
  }

  synchronized void retain(Collection<String> connectors) {
    if (entries.keySet().retainAll(connectors)) file.write(new Saved(all()));
  }

  synchronized Map<String, Entry> all() {
    return Map.copyOf(entries);
  }
}
