package fams.application;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Guards the checkpoint. A record in its directory names the cluster, the host that uses it, and the queries with the ids of their topics.
 * That a checkpoint has existed is known from a stamp on the host, the {@link StateMarker}, and the offsets of the application's consumer group.
 *
 * <p>The stamp has the location, and the id of the last start, which is in the record too. `launch` takes that id along to a new host, or
 * writes `lost` if it cannot read it, and adds the line `moved`. A failover writes `failover` in place of the id, and
 * a move in which the operator has agreed to leave files behind writes `fresh`.
 *
 * <p>A failover that cannot write every stamp is counted by the cluster; see src/features/applications/model/failovers.ts. The record has
 * that count as of its last start, so a lower one shows a checkpoint that was left behind.
 */
final class Checkpoint {
  static final String RECORD = "fams-ops.properties";
  /** The key is in the record from a reset until the application is ready. */
  static final String RESET = "reset";
  /** See {@link Variables#keepLiteralCheckpoint}. */
  static final String LITERAL = "hasLiteralPath";
  static final String FAILOVERS = "failovers";
  private static final String FILES = "programFiles";
  private static final String OUTSIDE = "onlyFilesOutside";
  /** A restore sets it to a file of the program that the backup lacks. The next start removes it. */
  private static final String FILE_ELSEWHERE = "fileElsewhere";
  private final Storage storage;
  private final String location;
  private final String host;
  private final Path stamp;
  private final Properties record = new Properties();
  private volatile boolean hasContent;

  Checkpoint(Storage storage, String location, String host, Path stamp) {
    this.storage = storage;
    this.location = location;
    this.host = host;
    this.stamp = stamp;
  }

  String location() {
    return location;
  }

  Storage storage() {
    return storage;
  }

  interface Eraser {
    /** Deletes the application's state, but not the record. */
    void erase() throws IOException;
  }

  /** Carries out a confirmed reset. The request goes last, so that an interrupted reset is repeated. */
  void resetIfRequested(Path request, Eraser eraser) throws IOException {
    String text = LocalFiles.read(request);
    String[] lines = text == null ? new String[] {""} : text.trim().split("\n");
    // The request may be for a place that the inventory has and this host does not know of yet.
    if (!lines[0].equals(location)) return;
    // A request of 0.9.0 has only the location.
    if (lines.length < 3 ? hasStartedSince("", Files.getLastModifiedTime(request).toMillis()) : hasStartedSince(lines[1], Long.parseLong(lines[2]))) {
      Launcher.say("discarding a reset from before the last start of the application");
    } else startOver(eraser);
    Files.delete(request);
    LocalFiles.sync(request.getParent());
  }

  void startOver(Eraser eraser) throws IOException {
    eraser.erase();
    Properties emptied = new Properties();
    emptied.put(RESET, "true");
    emptied.put(FAILOVERS, Long.toString(failovers()));
    write(emptied);
    Files.deleteIfExists(stamp);
  }

  void eraseDirectory() throws IOException {
    for (String name : storage.names()) if (!name.equals(RECORD)) storage.delete(name);
  }

  /**
   * Whether a request is void. The id alone cannot tell a later start from an older copy, and the time alone depends on two hosts' clocks.
   * @param start the id of the last start when the request was made; empty if it was unknown
   */
  boolean hasStartedSince(String start, long requestedAt) throws IOException {
    Properties found = read();
    if (found == null || start.equals(found.getProperty("start", start))) return false;
    // The launcher of 0.9.0 ignores these requests, and records no time.
    return found.containsKey("startedAt") ? Long.parseLong(found.getProperty("startedAt")) > requestedAt : !start.isEmpty();
  }

  /** The cluster's count, from the file beside the stamp. `launch` updates it before this host gets the assignment. */
  long failovers() throws IOException {
    String text = LocalFiles.read(stamp.resolveSibling(stamp.getFileName().toString().replaceFirst("[^.]+$", FAILOVERS)));
    return text == null ? 0 : Long.parseLong(text.trim());
  }

  /** The operator has chosen this checkpoint, so it no longer counts as outdated. */
  void accept() throws IOException {
    LocalFiles.replace(stamp, location + "\n", true);
  }

  /**
   * Call it before {@link #open}. A stamp without the id of a start only says that the application may have had state on a host that is gone.
   * @param hasLocalState whether the program has files here, as after they were copied by hand
   */
  void requireNoLostState(StateMarker marker, boolean hasLocalState) throws Hold, IOException {
    if (read() != null) return;
    String text = LocalFiles.read(stamp);
    if (text == null) {
      if (marker == StateMarker.STATEFUL && !hasLocalState) throw problem(Hold.Problem.MISSING, "is missing, although the application has had state");
      return;
    }
    String[] lines = text.split("\n");
    String start = lines.length < 2 ? "lost" : lines[1];
    if (start.equals("fresh") || marker == StateMarker.STATELESS && start.equals("lost")) {
      write(new Properties());
      Files.delete(stamp);
    }
  }

  /** Notes whether a plain program has files now. One that has been without them again deletes its own, so none are ever missed. */
  void noteFiles(boolean hasFiles) throws Hold, IOException {
    String noted = section(FILES).get("");
    if (hasFiles ? noted == null : "kept".equals(noted)) replaceSection(FILES, Collections.singletonMap("", hasFiles ? "kept" : "transient"));
  }

  /** Remembers whether the files that were noted are all outside this directory. */
  void noteFilesAreOutside(boolean areOutside) throws Hold, IOException {
    replaceSection(OUTSIDE, areOutside ? Collections.singletonMap("", "true") : Collections.emptyMap());
  }

  boolean wereFilesOutside() throws IOException {
    Properties found = read();
    return found != null && found.containsKey(OUTSIDE);
  }

  /** Whether the record is that of a start on this host. */
  boolean wasLastUsedHere() throws IOException {
    Properties found = read();
    return found != null && found.containsKey("start") && host.equals(found.getProperty("host"));
  }

  /** Call it only while the program is not running. @param elsewhere a file that it has had outside its directories, or null */
  void requireFiles(boolean hasFiles, String elsewhere) throws Hold, IOException {
    Properties found = read();
    if (!hasFiles && found != null && "kept".equals(found.getProperty(FILES)))
      throw problem(Hold.Problem.MISSING, "and the working directory have no files any more" + (elsewhere == null ? "" : ", and " + elsewhere + " is gone"));
  }

  void requireFileElsewhere() throws Hold, IOException {
    Properties found = read();
    String file = found == null ? null : found.getProperty(FILE_ELSEWHERE);
    if (file != null && !Files.exists(Paths.get(file)))
      throw problem(Hold.Problem.MISSING, "was restored without " + file + ", which the program had written (it starts once that file exists)");
  }

  boolean hasContent() {
    return hasContent;
  }

  /**
   * Takes the checkpoint for this host, or creates it.
   * @return whether another host had it
   */
  synchronized boolean open(String clusterId, boolean hasCommittedOffsets) throws Hold, IOException {
    Properties found = read();
    if (found == null && (hasCommittedOffsets || Files.exists(stamp)))
      throw problem(Hold.Problem.MISSING, "is missing, although the application has " + (Files.exists(stamp) ? "run before" : "committed offsets in its consumer group"));
    hasContent = found != null && hasContent(found);
    if (found != null && !hasFiles() && Files.exists(stamp) && hasQuery(found, "query./")) throw problem(Hold.Problem.MISSING, "has been emptied");
    if (hasContent && !clusterId.equals(found.getProperty("cluster", clusterId)))
      throw problem(Hold.Problem.OTHER_CLUSTER, "belongs to another Kafka cluster, or to this one before it was built again");
    if (found != null) requireLatestCopy(found);
    record.clear();
    if (found != null) record.putAll(found);
    if (record.containsKey("start") && !record.containsKey("startedAt")) record.put(LITERAL, "unknown");
    record.remove(FILE_ELSEWHERE);
    Object previous = record.put("host", host);
    record.put("cluster", clusterId);
    record.put(FAILOVERS, Long.toString(failovers()));
    record.put("start", UUID.randomUUID().toString());
    record.put("startedAt", Long.toString(System.currentTimeMillis()));
    // The stamp goes first: one that still says `moved` would refuse the new record.
    if (Files.exists(stamp)) writeStamp(record.getProperty("start"));
    write(record);
    return previous != null && !host.equals(previous);
  }

  private boolean hasFiles() throws IOException {
    return storage.names().stream().anyMatch(name -> !name.contains(RECORD) && !name.startsWith(".fams-ops-"));
  }

  /** A query may keep its checkpoint outside this directory. */
  private boolean hasContent(Properties found) throws IOException {
    return hasQuery(found, "query.") || hasFiles();
  }

  /** Counts only queries that have committed a batch, and that the application still has. */
  private static boolean hasQuery(Properties found, String prefix) {
    return found.stringPropertyNames().stream()
        .anyMatch(key -> key.startsWith(prefix) && key.endsWith("/:id") && !found.containsKey(key.replaceFirst("id$", "isNew"))
            && !found.containsKey(key.replaceFirst("id$", "isUnused")));
  }

  /** A host can have a checkpoint from when the application last ran there, or a copy that was made before its last start. */
  private void requireLatestCopy(Properties found) throws Hold, IOException {
    String text = LocalFiles.read(stamp);
    String[] lines = text == null ? new String[0] : text.split("\n");
    String leftBehind = "is outdated: the other cluster has been the primary since it was written";
    if ((hasContent || text != null) && Long.parseLong(found.getProperty(FAILOVERS, "0")) < failovers()) throw problem(Hold.Problem.LEFT_BEHIND, leftBehind);
    if (lines.length >= 3 && lines[1].equals("failover")) throw problem(Hold.Problem.LEFT_BEHIND, leftBehind + " (deleting " + stamp + " accepts it)");
    if (lines.length < 3 || !hasContent || !found.containsKey("start")) return;
    if (lines[1].equals("lost") ? host.equals(found.getProperty("host")) : !lines[1].equals(found.getProperty("start")))
      throw problem(Hold.Problem.OUTDATED, "is outdated: the application has run on another host since it was written or copied");
  }

  private void writeStamp(String start) throws IOException {
    LocalFiles.replace(stamp, location + "\n" + start + "\n", true);
  }

  /** Called regularly while the application runs. */
  void requireOwnership() throws Hold, IOException {
    Properties found = read();
    if (found == null) throw problem(Hold.Problem.MISSING, "has been deleted");
    if (!host.equals(found.getProperty("host"))) throw new Hold(Hold.Cause.UNASSIGNED, found.getProperty("host") + " has taken over the checkpoint");
    if (!hasContent) hasContent = hasContent(found);
    if (hasContent && !Files.exists(stamp)) writeStamp(found.getProperty("start"));
  }

  /** The entries of the record below a prefix, without it. */
  synchronized Map<String, String> section(String prefix) {
    Map<String, String> entries = new TreeMap<>();
    for (String key : record.stringPropertyNames()) if (key.startsWith(prefix)) entries.put(key.substring(prefix.length()), record.getProperty(key));
    return entries;
  }

  synchronized void replaceSection(String prefix, Map<String, String> entries) throws Hold, IOException {
    if (section(prefix).equals(entries)) return;
    requireOwnership();
    Properties before = (Properties) record.clone();
    record.keySet().removeIf(key -> key.toString().startsWith(prefix));
    entries.forEach((key, value) -> record.put(prefix + key, value));
    try {
      write(record);
    } catch (IOException e) {
      record.clear();
      record.putAll(before);
      throw e;
    }
  }

  private Hold problem(Hold.Problem problem, String predicate) {
    return new Hold(problem, location, predicate);
  }

  /** The stored record; null if there is none. */
  Properties read() throws IOException {
    return recordIn(storage);
  }

  static Properties recordIn(Storage directory) throws IOException {
    String text = directory.read(RECORD);
    if (text == null || text.isEmpty()) return null;
    Properties found = new Properties();
    found.load(new StringReader(text));
    return found;
  }

  void write(Properties entries) throws IOException {
    entries.put("format", "1");
    StringWriter text = new StringWriter();
    entries.store(text, "Written by fams-ops. Keep this file with the checkpoint.");
    storage.write(RECORD, text.toString());
  }
}
