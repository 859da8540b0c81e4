package fams.application;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Keeps the offsets of the queries in the consumer group and their topics in the checkpoint's record, and compares a checkpoint with both. */
final class QueryRecords {
  /** Kafka expires the offsets of a group without members by their age. */
  private static final long RECOMMIT_MS = 3_600_000;
  private static final long MEASURE_MS = 1500;
  private static final String ID = "id";
  private static final String TOPIC = "topic.";
  private final Checkpoint checkpoint;
  private final ApplicationGroup group;
  private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();
  private long committedMs;
  private Map<String, String> topicIds = Map.of();
  private Set<String> describedTopics = Set.of();
  private long measuredMs;

  QueryRecords(Checkpoint checkpoint, ApplicationGroup group) {
    this.checkpoint = checkpoint;
    this.group = group;
  }

  /** A path ends with a slash, and no topic name has a colon. */
  private static String prefixOf(Query query) {
    return "query." + query.place + ":";
  }

  private static String metadataPrefixOf(Query query) {
    return "fams-ops:" + query.execution.id() + ":";
  }

  /** @throws Hold if the query would start without its state, from an older copy, or with the offsets of another topic */
  void requireIntact(Query query) throws Hold {
    if (query.place == null) return;
    Map<String, String> recorded = checkpoint.section(prefixOf(query));
    if (recorded.containsKey(ID) && (!recorded.get(ID).equals(query.execution.id().toString()) || query.batchId < 0))
      throw checkpoint.problem("has lost the files of " + query.root.toUri().getPath());
    requireSameTopics(recorded, group.topicIds(topicsIn(recorded)));
    String prefix = metadataPrefixOf(query);
    long latest = group.committed().values().stream().filter(Objects::nonNull).map(OffsetAndMetadata::metadata)
        .filter(metadata -> metadata.startsWith(prefix)).mapToLong(metadata -> Long.parseLong(metadata.substring(prefix.length()))).max().orElse(-1);
    if (latest > query.batchId) throw checkpoint.problem("is an older copy: it ends with batch " + query.batchId + ", but batch " + latest + " was committed");
  }

  /** The places of earlier queries whose files are still there, and that none of these has. */
  List<String> unusedPlaces(Collection<Query> queries) throws IOException {
    List<String> places = checkpoint.section("query.").keySet().stream().filter(key -> key.endsWith("/:" + ID))
        .map(key -> key.substring(0, key.length() - ID.length() - 1)).filter(place -> queries.stream().noneMatch(query -> place.equals(query.place))).toList();
    List<String> names = places.isEmpty() ? List.of() : checkpoint.names();
    return places.stream().filter(place -> names.contains(place.equals("/") ? "commits" : place.split("/")[1])).toList();
  }

  private static Collection<String> topicsIn(Map<String, String> recorded) {
    return recorded.keySet().stream().filter(key -> key.startsWith(TOPIC)).map(key -> key.substring(TOPIC.length())).toList();
  }

  private void requireSameTopics(Map<String, String> recorded, Map<String, String> current) throws Hold {
    for (String topic : topicsIn(recorded))
      if (current.containsKey(topic) && !current.get(topic).equals(recorded.get(TOPIC + topic)))
        throw checkpoint.problem("has the offsets of an earlier topic named " + topic + ", which was deleted and created again");
  }

  /** @param queries with those that have ended, whose last batch counts too */
  synchronized void synchronize(Collection<Query> queries) throws Hold, IOException {
    Map<Query, Map<TopicPartition, Long>> offsets = new HashMap<>();
    Map<TopicPartition, OffsetAndMetadata> slowest = new HashMap<>();
    for (Query query : queries) {
      // Read before the offsets, so that the group never names a later batch than the checkpoint has.
      String metadata = metadataPrefixOf(query) + query.batchId;
      offsets.put(query, query.offsets());
      if (!query.hasTemporaryCheckpoint())
        offsets.get(query).forEach((partition, next) -> slowest.merge(partition, new OffsetAndMetadata(next, metadata), (a, b) -> a.offset() <= b.offset() ? a : b));
    }
    Set<String> topics = new HashSet<>();
    offsets.values().forEach(own -> own.keySet().forEach(partition -> topics.add(partition.topic())));
    boolean isDue = Launcher.workingMs() - measuredMs >= MEASURE_MS || !topics.equals(describedTopics);
    if (isDue) {
      topicIds = group.topicIds(topics);
      describedTopics = topics;
    }
    for (Query query : queries) record(query, offsets.get(query).keySet());
    slowest.keySet().removeIf(partition -> !topicIds.containsKey(partition.topic()));
    if (isDue) measure(offsets);
    if (slowest.isEmpty() || slowest.equals(committed) && Launcher.workingMs() - committedMs < RECOMMIT_MS) return;
    group.commit(slowest);
    committed = slowest;
    committedMs = Launcher.workingMs();
  }

  private void record(Query query, Set<TopicPartition> partitions) throws Hold, IOException {
    if (query.place == null || query.hasTemporaryCheckpoint() || query.batchId < 0) return;
    Map<String, String> recorded = checkpoint.section(prefixOf(query));
    requireSameTopics(recorded, topicIds);
    // A query has no offsets until it has read its checkpoint.
    Map<String, String> entries = new TreeMap<>(partitions.isEmpty() ? recorded : Map.of());
    entries.put(ID, query.execution.id().toString());
    for (TopicPartition partition : partitions) {
      String id = recorded.getOrDefault(TOPIC + partition.topic(), topicIds.get(partition.topic()));
      if (id != null) entries.put(TOPIC + partition.topic(), id);
    }
    checkpoint.replaceSection(prefixOf(query), entries);
  }

  private void measure(Map<Query, Map<TopicPartition, Long>> offsets) throws Hold {
    Set<TopicPartition> partitions = new HashSet<>();
    offsets.values().forEach(own -> own.keySet().stream().filter(partition -> topicIds.containsKey(partition.topic())).forEach(partitions::add));
    Map<TopicPartition, Long> ends = group.endOffsets(partitions);
    offsets.forEach((query, own) -> query.onLagMeasured(
        own.isEmpty() ? null : Long.valueOf(own.entrySet().stream().mapToLong(next -> Math.max(0, ends.getOrDefault(next.getKey(), 0L) - next.getValue())).sum())));
    measuredMs = Launcher.workingMs();
  }
}
