package fams.application;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Spark's files in the checkpoint of one structured query. Other files in its directory may be output, and are never touched.
 *
 * <p>Each change keeps the files that it replaces under its id, and reads them from there if it is repeated after a crash.
 */
final class QueryCheckpoint {
  private static final String ORIGINALS = ".fams-ops-original";
  private static final String METADATA = "metadata";
  private static final List<String> DIRECTORIES = List.of("commits", "offsets", "sources", "state");
  private static final Pattern SPARK_FILE = Pattern.compile("(commits|offsets)/\\.*\\d[^/]*|sources/.+|state/\\d+/.+");
  /** Batch N writes version N + 1 of each state store. Must match src/features/applications/model/query-files.ts. */
  private static final Pattern STATE_VERSION = Pattern.compile("state/.*/(\\d+)(?:_[\\w-]+)?\\.(?:delta|snapshot|changelog|zip)(?:\\.crc)?");
  private static final Pattern BATCH_FILE = Pattern.compile("(?:offsets|state/.*/_metadata/v2)/(\\d+)");
  final String location;
  private final Storage root;

  QueryCheckpoint(Storage root, String location) {
    this.root = root;
    this.location = location;
  }

  /** Empty if there is no checkpoint. */
  String id() throws IOException {
    return OffsetsFile.parse(root.read(METADATA)).path("id").asText();
  }

  /** -1 for none. */
  long lastCommitted() throws IOException {
    return lastBatchIn("commits");
  }

  long lastPlanned() throws IOException {
    return lastBatchIn("offsets");
  }

  private long lastBatchIn(String log) throws IOException {
    return root.child(log).names().stream().filter(name -> name.matches("\\d{1,18}")).mapToLong(Long::parseLong).max().orElse(-1);
  }

  boolean isStateful() throws IOException {
    return !root.child("state").names().isEmpty();
  }

  OffsetsFile offsetsOf(long batchId) throws IOException {
    return new OffsetsFile(root.read("offsets/" + batchId));
  }

  /** Where each Kafka source continues after the batch. */
  List<ObjectNode> positionsAfter(long batchId) throws IOException {
    List<ObjectNode> positions = new ArrayList<>();
    for (String name : positionFilesOf(batchId)) positions.addAll(new OffsetsFile(root.read(name)).positions());
    return positions;
  }

  private List<String> positionFilesOf(long batchId) throws IOException {
    if (batchId >= 0) return List.of("offsets/" + batchId);
    return root.child("sources").files().stream().filter(name -> name.matches("[^/]+/0")).map(name -> "sources/" + name).toList();
  }

  /** Whether the checkpoint was changed, and has not committed a batch since. */
  boolean isChanged() throws IOException {
    return !root.child(ORIGINALS).names().isEmpty();
  }

  boolean hasBegun(String change) throws IOException {
    return root.child(ORIGINALS).names().contains(change);
  }

  void deleteOriginals() throws IOException {
    root.delete(ORIGINALS);
  }

  /**
   * Sets the position after the last committed batch, and discards the uncommitted one. The next batch may then differ from one with the same
   * id that a sink has seen. Delta and Iceberg would skip it, so the query gets a new id; for files, see {@link FileSinkLog}.
   *
   * @param move changes the offsets of one source, or returns false if it cannot
   * @return the new id of the query; null if nothing was changed
   */
  String rewrite(String change, Predicate<ObjectNode> move) throws Hold, IOException {
    Storage originals = root.child(ORIGINALS + "/" + change);
    long batchId = lastCommitted();
    String id = UUID.nameUUIDFromBytes((change + location).getBytes(StandardCharsets.UTF_8)).toString();
    if (!(OffsetsFile.parse(root.read(METADATA)) instanceof ObjectNode metadata)) throw unknownFormat(METADATA);
    // The id changes first, so that a backup can tell a checkpoint that is being changed from the one that the record describes.
    Map<String, String> texts = new LinkedHashMap<>(Map.of(METADATA, metadata.put("id", id).toString()));
    for (String name : positionFilesOf(batchId)) {
      String original = originals.read(name);
      OffsetsFile file = new OffsetsFile(original == null ? root.read(name) : original);
      if (batchId >= 0 && !file.isKnown()) throw unknownFormat(name);
      if (!file.positions().stream().allMatch(move)) return null;
      if (!file.positions().isEmpty()) texts.put(name, file.text());
    }
    for (var text : texts.entrySet()) {
      if (originals.read(text.getKey()) == null) originals.write(text.getKey(), root.read(text.getKey()));
      root.write(text.getKey(), text.getValue());
    }
    for (String name : visibleFiles())
      if (batchOf(name) > batchId || batchId < 0 && name.startsWith("state/")) root.move(name, ORIGINALS + "/" + change + "/" + name);
    // Spark refuses to plan batch 0 while the directory has any entry.
    if (batchId < 0) deleteFilesIn("state");
    return id;
  }

  private Hold unknownFormat(String name) {
    return new Hold(Hold.Problem.UNKNOWN_FORMAT, location, "cannot be changed, because its file " + name + " has an unknown format");
  }

  private static long batchOf(String name) {
    Matcher state = STATE_VERSION.matcher(name);
    Matcher batch = BATCH_FILE.matcher(name);
    return state.matches() ? Long.parseLong(state.group(1)) - 1 : batch.matches() ? Long.parseLong(batch.group(1)) : -1;
  }

  /** @param source null to leave no checkpoint here */
  void replaceWith(String change, QueryCheckpoint source) throws IOException {
    String replaced = ORIGINALS + "/" + change + "/replaced";
    if (root.read(replaced + ".complete") == null) {
      List<String> names = visibleFiles();
      if (names.isEmpty() && source == null) return;
      for (String name : names) root.move(name, replaced + "/" + name);
      deleteFiles();
      root.write(replaced + ".complete", "");
    }
    if (source != null) for (String name : source.visibleFiles()) root.copy(source.root, name);
  }

  /** The copy counts as changed only if its source does. */
  void copyFrom(QueryCheckpoint source) throws IOException {
    replaceWith("copy-" + source.id(), source);
    if (!source.isChanged()) deleteOriginals();
  }

  void delete() throws IOException {
    deleteOriginals();
    deleteFiles();
  }

  private void deleteFiles() throws IOException {
    for (String directory : DIRECTORIES) deleteFilesIn(directory);
    if (hasMetadata()) root.delete(METADATA);
  }

  private void deleteFilesIn(String directory) throws IOException {
    List<String> names = filesIn(directory);
    if (names.stream().allMatch(SPARK_FILE.asMatchPredicate())) root.delete(directory);
    else for (String name : names) if (SPARK_FILE.matcher(name).matches()) root.delete(name);
  }

  /** An Iceberg table has a directory of that name. */
  private boolean hasMetadata() throws IOException {
    return root.names().contains(METADATA) && root.child(METADATA).files().isEmpty();
  }

  private List<String> filesIn(String directory) throws IOException {
    return root.child(directory).files().stream().map(name -> directory + "/" + name).toList();
  }

  /** Hidden files are Hadoop's checksums, or unfinished. */
  private List<String> visibleFiles() throws IOException {
    List<String> names = new ArrayList<>(hasMetadata() ? List.of(METADATA) : List.of());
    for (String directory : DIRECTORIES) filesIn(directory).stream().filter(SPARK_FILE.asMatchPredicate()).filter(name -> !name.contains("/.")).forEach(names::add);
    return names;
  }
}
