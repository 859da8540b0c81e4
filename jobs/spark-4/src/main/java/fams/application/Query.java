package fams.application;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import fams.streaming.Json;
import fams.streaming.Timestamps;
import java.util.HashMap;
import java.util.Map;
import org.apache.hadoop.fs.Path;
import org.apache.kafka.common.TopicPartition;
import org.apache.spark.sql.execution.streaming.ProcessingTimeTrigger;
import org.apache.spark.sql.execution.streaming.runtime.StreamExecution;
import org.apache.spark.sql.streaming.StreamingQueryProgress;
import org.apache.spark.sql.streaming.StreamingQueryStatus;
import scala.jdk.javaapi.CollectionConverters;

/** One run of a structured query. */
final class Query {
  private static final ObjectMapper JSON = new ObjectMapper();
  final StreamExecution execution;
  final Path root;
  /** The path of its checkpoint within the application's; null if it is elsewhere. */
  final String place;
  /** The last batch that the checkpoint has; -1 for none. */
  volatile long batchId;
  volatile boolean isParked;
  volatile boolean hasProcessedRows;
  private volatile boolean hasBeenReady;
  private volatile StreamingQueryProgress progress;
  private volatile long committedAtMs;
  private volatile Long lag;
  /** Since when it has had work without committing a batch; 0 if it has none. */
  private volatile long waitingSinceMs;

  Query(StreamExecution execution, String applicationCheckpoint) {
    this.execution = execution;
    root = new Path(execution.resolvedCheckpointRoot());
    Path own = new Path(applicationCheckpoint);
    String path = root.toUri().getPath() + "/";
    String prefix = own.toUri().getPath() + "/";
    boolean isSameStore = String.valueOf(root.toUri().getAuthority()).equals(String.valueOf(own.toUri().getAuthority()));
    place = isSameStore && path.startsWith(prefix) ? path.substring(prefix.length() - 1) : null;
    scala.Option<Object> latest = execution.commitLog().getLatestBatchId();
    batchId = latest.isDefined() ? (Long) latest.get() : -1;
  }

  String name() {
    return execution.name() != null ? execution.name() : place == null || place.equals("/") ? "query" : place.substring(1, place.length() - 1);
  }

  /** Spark makes one up for a query without the option checkpointLocation, and a new one at each start. */
  boolean hasTemporaryCheckpoint() {
    return root.getName().matches("(temporary-)?\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  }

  void onCommitted(long id) {
    batchId = id;
    committedAtMs = System.currentTimeMillis();
    waitingSinceMs = 0;
  }

  void onProgress(StreamingQueryProgress event) {
    progress = event;
    hasProcessedRows |= event.numInputRows() > 0;
  }

  /** A first batch without rows proves nothing while another, with rows, follows at once. */
  boolean isReady() {
    StreamingQueryStatus status = execution.status();
    boolean isIdle = !status.isDataAvailable() && status.message().startsWith("Waiting for");
    hasBeenReady |= hasProcessedRows || isIdle || committedAtMs > 0 && status.message().equals("Waiting for next trigger");
    return hasBeenReady;
  }

  /** The next offsets to read after the last committed batch, of all Kafka sources. */
  Map<TopicPartition, Long> offsets() {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    CollectionConverters.asJava(execution.committedOffsets().baseMap()).forEach((source, offset) -> {
      if (!source.getClass().getName().startsWith("org.apache.spark.sql.kafka010.")) return;
      parse(offset.json()).forEach((topic, partitions) -> partitions.forEach((id, next) -> offsets.merge(new TopicPartition(topic, id), next, Math::min)));
    });
    return offsets;
  }

  private static Map<String, Map<Integer, Long>> parse(String json) {
    try {
      return JSON.readValue(json, new TypeReference<Map<String, Map<Integer, Long>>>() {});
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("unexpected Kafka offsets: " + json, e);
    }
  }

  /** @param records null if the query has no Kafka offsets yet */
  void onLagMeasured(Long records) {
    lag = records;
    boolean hasWork = records != null && records > 0 || execution.status().isDataAvailable() || !isReady();
    if (!hasWork) waitingSinceMs = 0;
    else if (waitingSinceMs == 0) waitingSinceMs = System.currentTimeMillis();
  }

  Json describe() {
    Json json = new Json().put("name", name()).put("batchId", batchId);
    json.put("intervalMs", execution.trigger() instanceof ProcessingTimeTrigger trigger ? trigger.intervalMs() : 0);
    StreamingQueryProgress last = progress;
    if (last != null) json.put("batchMs", last.batchDuration()).put("rowsPerSecond", execution.status().isDataAvailable() || isRecent(last) ? last.inputRowsPerSecond() : 0);
    if (committedAtMs > 0) json.put("committedAt", Timestamps.iso(committedAtMs));
    Long records = lag;
    if (records != null) json.put("lag", records.longValue());
    long since = waitingSinceMs;
    if (since > 0) json.put("waitingSince", Timestamps.iso(since));
    return hasTemporaryCheckpoint() ? json.raw("hasTemporaryCheckpoint", "true") : json;
  }

  /** Spark sends no progress event while a query is idle, so the last rate would stand for ever. */
  private boolean isRecent(StreamingQueryProgress last) {
    long intervalMs = execution.trigger() instanceof ProcessingTimeTrigger trigger ? trigger.intervalMs() : 0;
    return System.currentTimeMillis() - committedAtMs < 10_000 + intervalMs + last.batchDuration();
  }
}
