package fams.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * The file run/app-NAME.queries, from which fams-ops knows the queries of a stopped application and a checkpoint on S3. It also has the last
 * batch of each query id, which shows an older copy of a checkpoint whatever its sources are. See src/features/applications/model/queries.ts.
 */
final class QueryReport {
  private static final int MAX_IDS = 200;
  private final Path file;
  private final ObjectNode report;
  private String written = "";

  QueryReport(Path file) throws IOException {
    this.file = file;
    report = OffsetsFile.parse(LocalFiles.read(file)) instanceof ObjectNode found ? found : OffsetsFile.JSON.createObjectNode();
  }

  /** -1 if this host has seen none. */
  synchronized long lastBatchOf(String id) {
    return report.path("lastBatches").path(id).asLong(-1);
  }

  /** Reads the recorded queries before the application starts. @param record null if there is none */
  synchronized void readAll(Properties record, Places places) throws IOException {
    List<String> all = record == null ? List.of() : QueryRecords.placesIn(record.stringPropertyNames());
    report.withObjectProperty("queries").retain(all);
    for (String place : all) {
      QueryCheckpoint files = places.checkpointAt(place);
      if (files != null) read(place, files, files.id(), files.lastCommitted());
    }
    write(record == null ? Map.of() : record);
  }

  synchronized void update(Map<String, String> record, Collection<Query> queries) throws IOException {
    for (Query query : queries) {
      long batchId = query.batchId;
      JsonNode known = entryOf(query.place);
      boolean isCurrent = known.path("id").asText().equals(query.id()) && known.path("batchId").asLong() == batchId;
      if (!isCurrent || batchId < 0 || !query.execution.isActive()) read(query.place, query.files, query.id(), batchId);
    }
    write(record);
  }

  private ObjectNode entryOf(String place) {
    return report.withObjectProperty("queries").withObjectProperty(place);
  }

  private void read(String place, QueryCheckpoint files, String id, long batchId) throws IOException {
    ObjectNode entry = report.objectNode().put("location", files.location).put("id", id).put("batchId", batchId).put("isStateful", files.isStateful());
    entry.putArray("positions").addAll(files.positionsAfter(batchId));
    entry.putArray("planned").addAll(files.offsetsOf(batchId + 1).positions());
    entryOf(place).setAll(entry);
    long last = Math.max(batchId, lastBatchOf(id));
    ObjectNode lastBatches = report.withObjectProperty("lastBatches");
    lastBatches.remove(id);
    lastBatches.put(id, last);
    if (lastBatches.size() > MAX_IDS) lastBatches.remove(lastBatches.fieldNames().next());
  }

  private void write(Map<?, ?> record) throws IOException {
    ObjectNode entries = report.put("format", 1).putObject("record");
    record.forEach((key, value) -> entries.put(key.toString(), value.toString()));
    String text = report + "\n";
    if (!text.equals(written)) LocalFiles.replace(file, text, false);
    written = text;
  }
}
