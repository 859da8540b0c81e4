package fams.application;

import com.fasterxml.jackson.databind.JsonNode;
import fams.streaming.Json;
import fams.streaming.Timestamps;
import java.io.IOException;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.kafka.common.TopicPartition;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.streaming.StreamingRelationV2;
import org.apache.spark.sql.connector.catalog.Table;
import org.apache.spark.sql.connector.read.streaming.CompositeReadLimit;
import org.apache.spark.sql.connector.read.streaming.ReadLimit;
import org.apache.spark.sql.connector.read.streaming.ReadMinRows;
import org.apache.spark.sql.execution.streaming.ContinuousTrigger;
import org.apache.spark.sql.execution.streaming.ProcessingTimeTrigger;
import org.apache.spark.sql.execution.streaming.RealTimeTrigger;
import org.apache.spark.sql.execution.streaming.runtime.StreamExecution;
import org.apache.spark.sql.execution.streaming.sinks.FileStreamSink;
import org.apache.spark.sql.streaming.StreamingQueryProgress;
import org.apache.spark.sql.streaming.StreamingQueryStatus;
import org.apache.spark.sql.util.CaseInsensitiveStringMap;
import scala.jdk.javaapi.CollectionConverters;

/** One run of a structured query. */
final class Query implements Queries.Progress {
  /** A real-time batch lasts minutes, and processes records from its start. */
  private static final long REAL_TIME_READY_MS = 15_000;
  private static final String SERVERS = "kafka.bootstrap.servers";
  final StreamExecution execution;
  final Path root;
  /** See {@link Places}. */
  final String place;
  final QueryCheckpoint files;
  /** Whether all its Kafka sources do. Their offsets say nothing of a topic with the same name in this cluster. */
  final boolean readsOtherCluster;
  final boolean readsCommitted;
  final long startedMs = Launcher.workingMs();
  /** The last batch that the checkpoint has; -1 for none. */
  volatile long batchId;
  /** Whether its checkpoint has passed all checks. */
  volatile boolean isCleared;
  /** The unread records that Kafka had deleted when it started. */
  volatile long skipped;
  volatile boolean isParked;
  volatile boolean hasProcessedRows;
  private volatile boolean hasBeenReady;
  private volatile StreamingQueryProgress progress;
  private volatile long committedAtMs;
  private volatile Long lag;
  private volatile List<? extends JsonNode> recovered;
  private volatile Map<TopicPartition, Long> firstOffsets = Map.of();
  /** Since when it has had work without committing a batch; 0 if it has none. */
  private volatile long waitingSinceMs;

  Query(StreamExecution execution, Places places, ApplicationGroup group) throws IOException {
    this.execution = execution;
    root = new Path(execution.resolvedCheckpointRoot());
    place = places.placeOf(Places.locationOf(root));
    files = new QueryCheckpoint(storageAt(root), places.locationOf(place));
    List<CaseInsensitiveStringMap> sources = kafkaSourcesOf(execution.analyzedPlan());
    readsOtherCluster = !sources.isEmpty() && sources.stream().noneMatch(options -> group.mayBeThisCluster(options.get(SERVERS)));
    readsCommitted = sources.stream().allMatch(options -> "read_committed".equals(options.get("kafka.isolation.level")));
    scala.Option<Object> latest = execution.commitLog().getLatestBatchId();
    batchId = latest.isDefined() ? (Long) latest.get() : -1;
  }

  /** The options of each. */
  static List<CaseInsensitiveStringMap> kafkaSourcesOf(LogicalPlan plan) {
    return CollectionConverters.asJava(plan.collectLeaves()).stream()
        .flatMap(leaf -> leaf instanceof StreamingRelationV2 source ? Stream.of(source.extraOptions()) : Stream.empty())
        .filter(options -> options.containsKey(SERVERS)).toList();
  }

  /** Uses the application's own credentials. */
  private Storage storageAt(Path qualified) throws IOException {
    String location = Places.locationOf(qualified);
    if (location.startsWith("/")) return new DirectoryStorage(Paths.get(location));
    FileSystem client = fileSystemOf(qualified);
    return new HadoopStorage(qualified, () -> client);
  }

  private FileSystem fileSystemOf(Path path) throws IOException {
    return path.getFileSystem(execution.sparkSession().sessionState().newHadoopConf());
  }

  String id() {
    return execution.id().toString();
  }

  String name() {
    if (execution.name() != null) return execution.name();
    if (isManaged()) return place.substring(ManagedCheckpoints.ROOT.length(), place.length() - 1);
    return !place.startsWith("/") || place.equals("/") ? "query" : place.substring(1, place.length() - 1);
  }

  boolean isManaged() {
    return place.startsWith(ManagedCheckpoints.ROOT);
  }

  /** The names are part of the record, and of the places of unnamed queries; see src/features/applications/model/queries.ts. */
  static String kindOf(Table sink) {
    String name = sink.getClass().getName().toLowerCase(Locale.ROOT);
    return sink instanceof FileStreamSink ? "files" : Stream.of("kafka", "delta", "iceberg", "foreach").filter(name::contains).findFirst().orElse("other");
  }

  /** The directory of a file sink; null for any other sink. The sink shows it only as `FileSink[PATH]`. */
  Path output() throws IOException {
    if (!(execution.sink() instanceof FileStreamSink)) return null;
    String text = execution.sink().toString();
    Path path = new Path(text.substring(text.indexOf('[') + 1, text.lastIndexOf(']')));
    return fileSystemOf(path).makeQualified(path);
  }

  void alignSink() throws Hold, IOException {
    Path output = output();
    if (output == null) return;
    int compactInterval = execution.sparkSession().sessionState().conf().fileSinkLogCompactInterval();
    new FileSinkLog(storageAt(output).child(FileStreamSink.metadataDir()), Places.locationOf(output), compactInterval).alignWith(files);
  }

  boolean isContinuous() {
    return execution.trigger() instanceof ContinuousTrigger;
  }

  /** Whether Spark writes the offsets of a batch only after it has processed the records. */
  boolean logsOffsetsLast() {
    return isContinuous() || execution.trigger() instanceof RealTimeTrigger;
  }

  private long intervalMs() {
    if (execution.trigger() instanceof RealTimeTrigger trigger) return trigger.batchDurationMs();
    if (execution.trigger() instanceof ContinuousTrigger trigger) return trigger.intervalMs();
    return execution.trigger() instanceof ProcessingTimeTrigger trigger ? trigger.intervalMs() : 0;
  }

  /** How long a source with minOffsetsPerTrigger may wait for more records. */
  private static long maxDelayMsOf(Stream<ReadLimit> limits) {
    return limits.mapToLong(limit -> limit instanceof CompositeReadLimit composite ? maxDelayMsOf(Stream.of(composite.getReadLimits()))
        : limit instanceof ReadMinRows minimum ? minimum.maxTriggerDelayMs() : 0).max().orElse(0);
  }

  /** Spark makes one up for a console or memory sink without the option checkpointLocation, and a new one at each start. */
  boolean hasTemporaryCheckpoint() {
    return !isManaged() && root.getName().matches("(temporary-)?\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  }

  void onCommitted(long id) throws IOException {
    if (committedAtMs == 0) files.deleteOriginals();
    batchId = id;
    committedAtMs = System.currentTimeMillis();
    waitingSinceMs = 0;
    // A continuous query sends no progress events.
    if (!isContinuous() || hasProcessedRows) return;
    if (firstOffsets.isEmpty()) firstOffsets = offsets();
    else hasProcessedRows = !firstOffsets.equals(offsets());
  }

  void onProgress(StreamingQueryProgress event) {
    progress = event;
    hasProcessedRows |= event.numInputRows() > 0;
  }

  boolean hasCommittedState() {
    return committedAtMs > 0 && progress != null && progress.stateOperators().length > 0;
  }

  /** A first batch without rows proves nothing while another, with rows, follows at once. */
  @Override
  public boolean isReady() {
    StreamingQueryStatus status = execution.status();
    boolean isIdle = !status.isDataAvailable() && status.message().startsWith("Waiting for");
    hasBeenReady |= hasProcessedRows || isIdle || committedAtMs > 0 && (logsOffsetsLast() || status.message().equals("Waiting for next trigger"));
    hasBeenReady |= logsOffsetsLast() && isCleared && status.isDataAvailable() && Launcher.workingMs() - startedMs >= REAL_TIME_READY_MS;
    return hasBeenReady;
  }

  @Override
  public boolean isActive() {
    return execution.isActive();
  }

  @Override
  public boolean hasProcessedRows() {
    return hasProcessedRows;
  }

  @Override
  public boolean hasFailed() {
    return execution.exception().isDefined();
  }

  /** The next offsets to read after the last committed batch, or else the starting offsets, of all Kafka sources. */
  Map<TopicPartition, Long> offsets() throws IOException {
    if (readsOtherCluster) return Map.of();
    List<JsonNode> positions = new ArrayList<>();
    // While Spark recovers, it has the offsets of the batch before the last, which a change of the checkpoint has not translated.
    if (committedAtMs == 0 && (batchId < 0 || recovered == null)) recovered = files.positionsAfter(batchId);
    if (committedAtMs == 0) positions.addAll(recovered);
    else if (logsOffsetsLast()) positions.addAll(files.positionsAfter(batchId));
    else CollectionConverters.asJava(execution.committedOffsets().baseMap()).forEach((source, offset) -> {
      if (source.getClass().getName().startsWith("org.apache.spark.sql.kafka010.")) positions.add(OffsetsFile.parse(offset.json()));
    });
    Map<TopicPartition, Long> offsets = new HashMap<>();
    for (JsonNode position : positions)
      for (var topic : position.properties())
        for (var next : topic.getValue().properties()) offsets.merge(new TopicPartition(topic.getKey(), Integer.parseInt(next.getKey())), next.getValue().asLong(), Math::min);
    return offsets;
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
    json.put("intervalMs", intervalMs()).put("checkpoint", files.location);
    long maxDelayMs = maxDelayMsOf(CollectionConverters.asJava(execution.uniqueSources()).values().stream());
    if (maxDelayMs > 0) json.put("maxDelayMs", maxDelayMs);
    if (skipped > 0 && committedAtMs > 0) json.put("skipped", skipped);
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
    return System.currentTimeMillis() - committedAtMs < 10_000 + intervalMs() + last.batchDuration();
  }
}
