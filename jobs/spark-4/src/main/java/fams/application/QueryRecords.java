package fams.application;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.hadoop.fs.Path;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Keeps the offsets of the queries in the consumer group and their topics in the checkpoint's record, and compares a checkpoint with both. */
final class QueryRecords {
  /** Kafka expires the offsets of a group without members by their age. */
  private static final long RECOMMIT_MS = 3_600_000;
  private static final long MEASURE_MS = 1500;
  static final String ID = "id";
  static final String TOPIC = "topic.";
  /** The key is there once a later version has become ready without the query. */
  static final String IS_UNUSED = "isUnused";
  /** The key is there from a restore or failover until a query has started with that checkpoint. */
  static final String IS_UNCLAIMED = "isUnclaimed";
  /** The id of the query before its offsets were changed, until it next starts. */
  static final String PREVIOUS_ID = "previousId";
  /** Replaces the id of a topic in which the query has missed a change of its offsets. */
  static final String UNMOVED = "unmoved";
  private static final String QUERY = "query.";
  /** The key is there until the query has committed a batch. */
  static final String IS_NEW = "isNew";
  /** The key is there once this version of the query has committed state. */
  private static final String HAS_STATE = "hasState";
  /** A listing costs money on S3. */
  private static final long STATE_MS = 15_000;
  private final Checkpoint checkpoint;
  private final ApplicationGroup group;
  private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();
  private long committedMs;
  private Map<String, String> topicIds = Map.of();
  private Set<String> describedTopics = Set.of();
  private long measuredMs;
  private long stateCheckedMs;
  /** Whether a query has committed a batch with other topics than before, from which an earlier version cannot continue. */
  volatile boolean hasChangedTopics;

  QueryRecords(Checkpoint checkpoint, ApplicationGroup group) {
    this.checkpoint = checkpoint;
    this.group = group;
  }

  /** A place ends with a slash, and no topic name has a colon. */
  static String prefixOf(String place) {
    return QUERY + place + ":";
  }

  static List<String> placesIn(Collection<String> keys) {
    return keys.stream().filter(key -> key.startsWith(QUERY) && key.endsWith("/:" + ID))
        .map(key -> key.substring(QUERY.length(), key.length() - ID.length() - 1)).sorted().toList();
  }

  private static String metadataPrefixOf(Query query) {
    return "fams-ops:" + query.execution.id() + ":";
  }

  /**
   * @param lastBatchId the last batch that this host has seen the query commit
   * @throws Hold if the query would start without its state, from an older copy, or with the offsets of another topic
   */
  void requireIntact(Query query, long lastBatchId) throws Hold, IOException {
    follow(query.place, query.id(), query.files.location);
    Map<String, String> recorded = checkpoint.section(prefixOf(query.place));
    boolean isRecorded = query.id().equals(recorded.get(ID));
    if (recorded.containsKey(ID) && !recorded.containsKey(IS_NEW) && (!isRecorded || query.batchId < 0))
      throw query.batchId < 0 ? new Hold(Hold.Problem.MISSING, query.files.location, "has lost the files of its query")
          : new Hold(Hold.Problem.MISSING, query.files.location, "has been replaced with that of another query");
    if (!isRecorded && query.batchId >= 0 && !checkpoint.section(Checkpoint.RESET).isEmpty()) {
      // Only a recorded place is ever deleted, so this lets the next reset do it.
      checkpoint.replaceSection(prefixOf(query.place), Map.of(ID, "unknown", IS_NEW, "true"));
      throw new Hold(Hold.Problem.NOT_RESET, query.files.location, "was unknown to the last reset or out of its reach, and still has its state");
    }
    if (isRecorded && !query.readsOtherCluster) requireSameTopics(query);
    String prefix = metadataPrefixOf(query);
    long latest = group.committed().values().stream().filter(Objects::nonNull).map(OffsetAndMetadata::metadata)
        .filter(metadata -> metadata.startsWith(prefix)).mapToLong(metadata -> Long.parseLong(metadata.substring(prefix.length()))).max().orElse(-1);
    long last = Math.max(latest, lastBatchId);
    if (last > query.batchId)
      throw new Hold(Hold.Problem.OUTDATED, query.files.location, "is an older copy: it ends with batch " + query.batchId + ", but batch " + last + " was committed");
  }

  /** A checkpoint that the operator has moved or copied to another place keeps its record, and so its guards. */
  void follow(String place, String id, String location) throws Hold, IOException {
    Map<String, String> own = checkpoint.section(prefixOf(place));
    if (id.equals(own.get(ID)) || own.containsKey(ID) && !own.containsKey(IS_NEW) && !own.containsKey(IS_UNUSED)) return;
    for (String other : placesIn(checkpoint.section("").keySet())) {
      Map<String, String> entries = checkpoint.section(prefixOf(other));
      if (id.equals(entries.get(PREVIOUS_ID)))
        throw new Hold(Hold.Problem.MISSING, location, "was copied before the offsets of its original were changed, so it must be copied again");
      if (!id.equals(entries.get(ID)) || other.equals(place)) continue;
      entries.remove(IS_UNUSED);
      checkpoint.replaceSection(prefixOf(place), entries);
      entries.put(IS_UNUSED, "true");
      checkpoint.replaceSection(prefixOf(other), entries);
    }
  }

  /** With failOnDataLoss=false, Spark only logs that it skips the records which were deleted while the query was stopped. */
  long countDeletedUnread(Query query) throws Hold, IOException {
    Map<TopicPartition, Long> next = new HashMap<>(query.offsets());
    Set<String> existing = group.topicIds(next.keySet().stream().map(TopicPartition::topic).distinct().toList()).keySet();
    next.keySet().removeIf(partition -> !existing.contains(partition.topic()));
    return group.offsets(next.keySet(), OffsetSpec.earliest()).entrySet().stream().mapToLong(first -> Math.max(0, first.getValue() - next.get(first.getKey()))).sum();
  }

  /** Records the query before its first batch, so that a reset finds its checkpoint whatever happens next. */
  synchronized void register(Query query, String version) throws Hold, IOException {
    Map<String, String> entries = checkpoint.section(prefixOf(query.place));
    if (!query.id().equals(entries.get(ID))) entries.clear();
    if (!version.equals(entries.get(CheckpointChanges.VERSION)) || query.batchId < 0) entries.remove(HAS_STATE);
    requireState(query, entries);
    entries.putAll(Map.of(ID, query.id(), "name", query.name(), "sink", Query.kindOf(query.execution.sink()), CheckpointChanges.VERSION, version));
    entries.put("readsCommitted", Boolean.toString(query.readsCommitted));
    entries.keySet().removeAll(List.of(IS_UNUSED, IS_UNCLAIMED, PREVIOUS_ID));
    if (query.readsOtherCluster) entries.keySet().removeIf(key -> key.startsWith(TOPIC));
    entries.remove("output");
    Path output = query.output();
    if (output != null) entries.put("output", Places.locationOf(output));
    if (query.batchId < 0) entries.put(IS_NEW, "true");
    checkpoint.replaceSection(prefixOf(query.place), entries);
  }

  /**
   * Keeps a query from starting over because its checkpointLocation is not the one with which its checkpoint was saved, or because it
   * was not recognized, and so got another managed checkpoint.
   * @param started the queries of this process
   * @param mayStartOthers whether the application may still be starting its other queries
   */
  void requireNoUnclaimed(Query query, Collection<Query> started, Places places, boolean mayStartOthers) throws Hold, IOException {
    for (String place : placesIn(checkpoint.section("").keySet())) {
      Map<String, String> entries = checkpoint.section(prefixOf(place));
      boolean isInstalled = entries.containsKey(IS_UNCLAIMED);
      boolean mayBeItsOwn = query.isManaged() && place.startsWith(ManagedCheckpoints.ROOT) && started.stream().noneMatch(other -> other.place.equals(place));
      QueryCheckpoint files = (isInstalled || mayBeItsOwn) && !entries.containsKey(IS_UNUSED) ? places.checkpointAt(place) : null;
      if (files == null || files.lastCommitted() < 0) continue;
      if (mayStartOthers) throw new Hold(Hold.Cause.UNAVAILABLE, "waiting for the query of " + files.location);
      throw new Hold(Hold.Problem.UNCLAIMED, query.files.location, "is new, while no query uses " + files.location
          + (isInstalled ? ", which a restore or a failover has installed" : ", which may be its own from when it had another name, path, sink or topics"));
    }
  }

  /** A query that this version has had before is kept, because a program may start its queries one after another. */
  synchronized void markUnused(String version) throws Hold, IOException {
    for (String place : placesIn(checkpoint.section("").keySet())) {
      Map<String, String> entries = checkpoint.section(prefixOf(place));
      if (!version.equals(entries.get(CheckpointChanges.VERSION))) entries.put(IS_UNUSED, "true");
      checkpoint.replaceSection(prefixOf(place), entries);
    }
  }

  /** The checkpoints of earlier queries whose files are still there, and that none of these has. */
  List<String> unusedLocations(Collection<Query> queries, Places places) throws IOException {
    List<String> locations = new ArrayList<>();
    for (String place : placesIn(checkpoint.section("").keySet())) {
      QueryCheckpoint files = queries.stream().anyMatch(query -> place.equals(query.place)) ? null : places.checkpointAt(place);
      if (files != null && files.lastCommitted() >= 0) locations.add(files.location + "/");
    }
    return locations;
  }

  private static Collection<String> topicsIn(Map<String, String> recorded) {
    return recorded.keySet().stream().filter(key -> key.startsWith(TOPIC)).map(key -> key.substring(TOPIC.length())).toList();
  }

  /** With failOnDataLoss=false, Spark would replace its position with one in the new topic, and a restore could no longer translate it. */
  void requireSameTopics(Query query) throws Hold {
    Map<String, String> recorded = checkpoint.section(prefixOf(query.place));
    if (!topicsIn(recorded).isEmpty()) requireSameTopics(query, recorded, group.topicIds(topicsIn(recorded)));
  }

  private static void requireSameTopics(Query query, Map<String, String> recorded, Map<String, String> current) throws Hold {
    for (String topic : topicsIn(recorded))
      if (current.containsKey(topic) && !current.get(topic).equals(recorded.get(TOPIC + topic)))
        throw new Hold(Hold.Problem.OTHER_TOPIC, topic, query.files.location,
            UNMOVED.equals(recorded.get(TOPIC + topic)) ? "has missed the change of its offsets in " + topic + " that a restore or a reset has requested"
            : "has the offsets of an earlier topic named " + topic + ", which was deleted and created again, or was in another cluster");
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
    if (Launcher.workingMs() - stateCheckedMs >= STATE_MS) {
      for (Query query : queries) requireState(query, checkpoint.section(prefixOf(query.place)));
      stateCheckedMs = Launcher.workingMs();
    }
    slowest.keySet().removeIf(partition -> !topicIds.containsKey(partition.topic()));
    if (isDue) measure(offsets);
    if (slowest.isEmpty() || slowest.equals(committed) && Launcher.workingMs() - committedMs < RECOMMIT_MS) return;
    group.commit(slowest);
    committed = slowest;
    committedMs = Launcher.workingMs();
  }

  /** Spark notices that only at its next record. */
  private static void requireState(Query query, Map<String, String> recorded) throws Hold, IOException {
    if (recorded.containsKey(HAS_STATE) && !query.files.isStateful()) throw new Hold(Hold.Problem.MISSING, query.files.location, "has lost the state of its query");
  }

  private void record(Query query, Set<TopicPartition> partitions) throws Hold, IOException {
    if (query.hasTemporaryCheckpoint()) return;
    Map<String, String> recorded = checkpoint.section(prefixOf(query.place));
    requireSameTopics(query, recorded, topicIds);
    Map<String, String> entries = new TreeMap<>(recorded);
    if (query.batchId >= 0) entries.remove(IS_NEW);
    if (query.hasCommittedState()) entries.put(HAS_STATE, "true");
    // A query has no offsets until it has read its checkpoint.
    if (!partitions.isEmpty()) entries.keySet().removeIf(key -> key.startsWith(TOPIC));
    for (TopicPartition partition : partitions) {
      String id = recorded.getOrDefault(TOPIC + partition.topic(), topicIds.get(partition.topic()));
      if (id != null) entries.put(TOPIC + partition.topic(), id);
    }
    hasChangedTopics |= !topicsIn(recorded).isEmpty() && !topicsIn(recorded).equals(topicsIn(entries));
    checkpoint.replaceSection(prefixOf(query.place), entries);
  }

  private void measure(Map<Query, Map<TopicPartition, Long>> offsets) throws Hold {
    Set<TopicPartition> partitions = new HashSet<>();
    offsets.values().forEach(own -> own.keySet().stream().filter(partition -> topicIds.containsKey(partition.topic())).forEach(partitions::add));
    Map<TopicPartition, Long> ends = group.offsets(partitions, OffsetSpec.latest());
    offsets.forEach((query, own) -> query.onLagMeasured(
        own.isEmpty() ? null : Long.valueOf(own.entrySet().stream().mapToLong(next -> Math.max(0, ends.getOrDefault(next.getKey(), 0L) - next.getValue())).sum())));
    measuredMs = Launcher.workingMs();
  }
}
