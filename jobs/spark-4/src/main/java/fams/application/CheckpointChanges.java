package fams.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Changes the checkpoints of the structured queries before the application starts. src/features/applications/model/changes.ts describes the request.
 * A change is complete once the record has its id, and can be repeated until then.
 */
final class CheckpointChanges {
  /** The key of the record with the version that has last started a query. */
  static final String VERSION = "version";
  private static final String APPLIED = "changes";
  private static final int MAX_APPLIED = 200;
  private static final String INCOMING = ".fams-ops-incoming";
  private static final Pattern QUERY_LOG = Pattern.compile("((?:[^./][^/]*/)*)(?:offsets/\\d+|sources/[^/]+/0)");
  private static final Pattern DSTREAM_ENTRY = Pattern.compile("((?:[^/]+/)*?)(checkpoint-\\d+(?:\\.bk)?$|(?:receivedBlockMetadata|receivedData|[\\p{XDigit}-]{36}/rdd-\\d+)(?=/)).*");
  private final Checkpoint checkpoint;
  private final Places places;

  CheckpointChanges(Checkpoint checkpoint, Places places) {
    this.checkpoint = checkpoint;
    this.places = places;
  }

  /** Deletes Spark's checkpoint files at the recorded places, and anywhere in the application's own directory. */
  void erase() throws IOException {
    Storage own = checkpoint.storage();
    own.delete(INCOMING);
    Set<String> all = new TreeSet<>(placesIn(checkpoint.read()));
    Set<String> ofDStreams = new TreeSet<>();
    for (String name : own.files()) {
      Matcher query = QUERY_LOG.matcher(name);
      Matcher dStream = DSTREAM_ENTRY.matcher(name);
      if (query.matches()) all.add("/" + query.group(1));
      if (dStream.matches()) ofDStreams.add(dStream.group(1) + dStream.group(2));
    }
    for (String place : all) if (places.checkpointAt(place) != null) places.checkpointAt(place).delete();
    for (String name : ofDStreams) own.delete(name);
  }

  void apply(Path requestFile) throws Hold, IOException {
    String text = LocalFiles.read(requestFile);
    if (text == null) return;
    JsonNode request = OffsetsFile.parse(text);
    if (request.path("format").asInt() != 1)
      throw new Hold(Hold.Problem.UNKNOWN_FORMAT, checkpoint.location(), "cannot be changed, because " + requestFile + " has an unknown format");
    if (request.path(Checkpoint.FAILOVERS).asLong() < checkpoint.failovers()) Launcher.say("discarding the changes of the checkpoint from before the last failover");
    else for (JsonNode change : request.path("changes")) apply(change, request.path("clusterId").asText());
    // A command may have added a change in the meantime.
    if (!text.equals(LocalFiles.read(requestFile))) {
      apply(requestFile);
      return;
    }
    for (JsonNode change : request.path("changes")) {
      Path copy = Paths.get(change.path("from").asText());
      if (copy.isAbsolute() && copy.getParent().endsWith(INCOMING)) new DirectoryStorage(copy.getParent().getParent()).delete(INCOMING);
    }
    Files.delete(requestFile);
    LocalFiles.sync(requestFile.getParent());
  }

  private void apply(JsonNode change, String clusterId) throws Hold, IOException {
    String id = change.path("id").asText();
    JsonNode chosen = change.path("chosen");
    if (chosen.isObject() && checkpoint.hasStartedSince(chosen.path("start").asText(), chosen.path("at").asLong())) {
      Launcher.say("discarding a change of the checkpoint from before the last start of the application");
      return;
    }
    if (!appliedIn(checkpoint.read()).contains(id)) {
      Properties record = change.path("kind").asText().equals("install") ? install(id, change) : move(id, change);
      if (record == null) return;
      List<String> applied = appliedIn(record);
      applied.add(id);
      record.put(APPLIED, String.join(",", applied.subList(Math.max(0, applied.size() - MAX_APPLIED), applied.size())));
      // The ids of the topics still guard the offsets that were not translated.
      record.put("cluster", clusterId);
      if (chosen.isObject()) record.put(Checkpoint.FAILOVERS, Long.toString(checkpoint.failovers()));
      checkpoint.write(record);
    }
    if (chosen.isObject()) checkpoint.accept();
  }

  private Properties install(String id, JsonNode change) throws Hold, IOException {
    String from = change.path("from").asText();
    Properties record = places.storageAt(from) == null ? null : Checkpoint.recordIn(places.storageAt(from));
    if (record == null) throw new Hold(Hold.Problem.MISSING, checkpoint.location(), "cannot be replaced, because its copy in " + from + " is missing");
    Map<String, QueryCheckpoint> sources = new TreeMap<>();
    for (var query : change.path("queries").properties()) {
      String location = query.getValue().asText();
      QueryCheckpoint source = places.storageAt(location) == null ? null : new QueryCheckpoint(places.storageAt(location), location);
      if (source == null || places.checkpointAt(query.getKey()) == null || !source.hasBegun(id) && !isRecorded(source, record, query.getKey()))
        throw new Hold(Hold.Problem.MISSING, location, "is missing or out of reach, or is not the one " + change.path("origin").asText());
      sources.put(query.getKey(), source);
    }
    for (var source : sources.entrySet()) {
      QueryCheckpoint target = places.checkpointAt(source.getKey());
      String prefix = QueryRecords.prefixOf(source.getKey());
      if (!target.location.equals(source.getValue().location)) target.replaceWith(id, source.getValue());
      record.put(prefix + QueryRecords.ID, target.rewrite(id, position -> true));
      record.put(prefix + QueryRecords.IS_UNCLAIMED, "true");
    }
    Properties before = checkpoint.read();
    for (String place : placesIn(before)) {
      if (sources.containsKey(place) || places.checkpointAt(place) == null) continue;
      if (!change.path("keepsOthers").asBoolean()) {
        places.checkpointAt(place).replaceWith(id, null);
        continue;
      }
      record.keySet().removeIf(key -> key.toString().startsWith(QueryRecords.prefixOf(place)));
      for (String key : before.stringPropertyNames()) if (key.startsWith(QueryRecords.prefixOf(place))) record.put(key, before.get(key));
    }
    // The time is by another cluster's clock, and must not void the changes that follow.
    record.put("startedAt", "0");
    Launcher.say("installed the checkpoint " + change.path("origin").asText());
    return record;
  }

  /** @return null if it applies to no query */
  private Properties move(String id, JsonNode change) throws Hold, IOException {
    Properties record = checkpoint.read();
    String topic = change.path("topic").asText();
    if (change.has("unlessAfter") && appliedIn(record).stream().anyMatch(one -> one.startsWith(change.get("unlessAfter").asText()))) return null;
    boolean hasMoved = false;
    for (String place : placesIn(record)) {
      String prefix = QueryRecords.prefixOf(place);
      QueryCheckpoint query = places.checkpointAt(place);
      if (query == null || !change.path("place").asText(place).equals(place)) continue;
      if (!change.path("fromTopicId").asText().equals(record.getProperty(prefix + QueryRecords.TOPIC + topic))) continue;
      boolean isThere = query.hasBegun(id) || isRecorded(query, record, place);
      // The request may have followed a move to a host with an older copy.
      if (isThere && change.has("batchId") && change.get("batchId").asLong() != query.lastCommitted()) continue;
      String queryId = isThere ? query.rewrite(id, position -> translate(position, topic, change.path("partitions"))) : null;
      Launcher.say((queryId == null ? "cannot translate" : "has set") + " the offsets of " + topic + " in " + query.location);
      if (queryId == null) {
        // Within one topic, only an id that no topic has keeps the query from continuing at its old offsets.
        if (!change.path("fromTopicId").equals(change.path("toTopicId"))) continue;
        record.put(prefix + QueryRecords.TOPIC + topic, QueryRecords.UNMOVED);
        hasMoved = true;
        continue;
      }
      record.putIfAbsent(prefix + QueryRecords.PREVIOUS_ID, record.get(prefix + QueryRecords.ID));
      record.put(prefix + QueryRecords.ID, queryId);
      record.put(prefix + QueryRecords.TOPIC + topic, change.path("toTopicId").asText());
      hasMoved = true;
    }
    return hasMoved ? record : null;
  }

  /** A new id in the record would hide that the files were lost. */
  private static boolean isRecorded(QueryCheckpoint query, Properties record, String place) throws IOException {
    return query.id().equals(record.getProperty(QueryRecords.prefixOf(place) + QueryRecords.ID));
  }

  /** Must match `translateOffsets` in src/features/applications/model/changes.ts. */
  static boolean translate(ObjectNode position, String topic, JsonNode partitions) {
    if (!position.has(topic)) return true;
    ObjectNode translated = position.objectNode();
    for (var partition : partitions.properties()) {
      JsonNode current = position.get(topic).path(partition.getKey());
      long offset = current.asLong(0);
      for (JsonNode run : partition.getValue()) {
        long first = run.get(0).asLong();
        if (first <= offset && offset <= run.get(1).asLong()) translated.put(partition.getKey(), run.get(2).asLong() + Math.min(offset - first, run.get(3).asLong()));
      }
      if (!current.isMissingNode() && !translated.has(partition.getKey())) return false;
    }
    position.set(topic, translated);
    return true;
  }

  /** Spark repeats an uncommitted batch with the sources of the version that planned it, on which any other version fails. */
  void discardBatchesOfOtherVersion(String version) throws Hold, IOException {
    Properties record = checkpoint.read();
    if (record == null || version.equals(record.getProperty(VERSION))) return;
    String id = "after-" + record.getProperty("start");
    for (String place : placesIn(record)) {
      QueryCheckpoint query = places.checkpointAt(place);
      long batchId = query == null ? -1 : query.lastCommitted();
      if (batchId < 0) continue;
      OffsetsFile planned = query.offsetsOf(batchId + 1);
      if (!query.hasBegun(id) && (!planned.isKnown() || planned.hasSourcesOf(query.offsetsOf(batchId)) || !isRecorded(query, record, place))) continue;
      record.put(QueryRecords.prefixOf(place) + QueryRecords.ID, query.rewrite(id, position -> true));
      checkpoint.write(record);
      Launcher.say("discarded batch " + (batchId + 1) + " in " + query.location + ", which another version has planned for other sources");
    }
  }

  /** A place outside its own directory that the application no longer uses may now be the checkpoint of another one. */
  private static List<String> placesIn(Properties record) {
    if (record == null) return List.of();
    return QueryRecords.placesIn(record.stringPropertyNames()).stream()
        .filter(place -> place.startsWith("/") || !record.containsKey(QueryRecords.prefixOf(place) + QueryRecords.IS_UNUSED)).toList();
  }

  private static List<String> appliedIn(Properties record) {
    return new ArrayList<>(record == null || !record.containsKey(APPLIED) ? List.of() : List.of(record.getProperty(APPLIED).split(",")));
  }
}
