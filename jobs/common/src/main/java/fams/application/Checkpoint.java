package fams.application;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Guards the checkpoint. A record in its directory names the cluster, the host that uses it, and the queries with the ids of their topics.
 * That a checkpoint has existed is known from a stamp on the host, and from the offsets of the application's consumer group.
 *
 * <p>The stamp has the location, and the id of the last start, which is in the record too. `launch` takes that id along to a new host, or
 * writes `lost` if it cannot read it, and adds the line `moved`.
 */
final class Checkpoint {
  static final String RECORD = "fams-ops.properties";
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

  /** Carries out a confirmed reset. The request goes last, so that an interrupted reset is repeated. */
  void resetIfRequested(Path request) throws IOException {
    String confirmed = LocalFiles.read(request);
    // The request may be for a place that the inventory has and this host does not know of yet.
    if (confirmed == null || !confirmed.trim().equals(location)) return;
    storage.delete();
    Files.deleteIfExists(stamp);
    Files.delete(request);
    LocalFiles.sync(request.getParent());
  }

  /**
   * Takes the checkpoint for this host, or creates it.
   * @return whether another host had it
   */
  synchronized boolean open(String clusterId, boolean hasCommittedOffsets) throws Hold, IOException {
    Properties found = read();
    if (found == null && (hasCommittedOffsets || Files.exists(stamp)))
      throw problem("is missing, although the application has " + (Files.exists(stamp) ? "run before" : "committed offsets in its consumer group"));
    hasContent = storage.names().stream().anyMatch(name -> !name.contains(RECORD));
    if (found != null && !hasContent && Files.exists(stamp) && found.stringPropertyNames().stream().anyMatch(key -> key.startsWith("query.")))
      throw problem("has been emptied");
    if (found != null && hasContent && !clusterId.equals(found.getProperty("cluster")))
      throw problem("belongs to another Kafka cluster, or to this one before it was built again");
    if (found != null) requireLatestCopy(found);
    record.clear();
    if (found != null) record.putAll(found);
    Object previous = record.put("host", host);
    record.put("cluster", clusterId);
    record.put("start", UUID.randomUUID().toString());
    // The stamp goes first: one that still says `moved` would refuse the new record.
    if (Files.exists(stamp)) writeStamp(record.getProperty("start"));
    save();
    return previous != null && !host.equals(previous);
  }

  /** A host can have a checkpoint from an earlier stay of the application, or a copy that was made before its last start. */
  private void requireLatestCopy(Properties found) throws Hold, IOException {
    String text = LocalFiles.read(stamp);
    String[] lines = text == null ? new String[0] : text.split("\n");
    if (lines.length < 3 || !hasContent) return;
    if (lines[1].equals("lost") ? host.equals(found.getProperty("host")) : !lines[1].equals(found.getProperty("start")))
      throw problem("is outdated: the application has run on another host since it was written or copied");
  }

  private void writeStamp(String start) throws IOException {
    LocalFiles.replace(stamp, location + "\n" + start + "\n", true);
  }

  /** Called regularly while the application runs. */
  void requireOwnership() throws Hold, IOException {
    Properties found = read();
    if (found == null) throw problem("has been deleted");
    if (!host.equals(found.getProperty("host"))) throw new Hold(Hold.Cause.UNASSIGNED, found.getProperty("host") + " has taken over the checkpoint");
    if (!hasContent) hasContent = storage.names().stream().anyMatch(name -> !name.contains(RECORD));
    if (hasContent && !Files.exists(stamp)) writeStamp(found.getProperty("start"));
  }

  /** The entries of the record below a prefix, without it. */
  synchronized Map<String, String> section(String prefix) {
    Map<String, String> entries = new TreeMap<>();
    for (String key : record.stringPropertyNames()) if (key.startsWith(prefix)) entries.put(key.substring(prefix.length()), record.getProperty(key));
    return entries;
  }

  List<String> names() throws IOException {
    return storage.names();
  }

  synchronized void replaceSection(String prefix, Map<String, String> entries) throws Hold, IOException {
    if (section(prefix).equals(entries)) return;
    requireOwnership();
    Properties before = (Properties) record.clone();
    record.keySet().removeIf(key -> key.toString().startsWith(prefix));
    entries.forEach((key, value) -> record.put(prefix + key, value));
    try {
      save();
    } catch (IOException e) {
      record.clear();
      record.putAll(before);
      throw e;
    }
  }

  Hold problem(String predicate) {
    return new Hold(Hold.Cause.CHECKPOINT, "the checkpoint " + location + " " + predicate);
  }

  private Properties read() throws IOException {
    String text = storage.read(RECORD);
    if (text == null) return null;
    Properties found = new Properties();
    found.load(new StringReader(text));
    return found;
  }

  private void save() throws IOException {
    record.put("format", "1");
    StringWriter text = new StringWriter();
    record.store(text, "Written by fams-ops. Keep this file with the checkpoint.");
    storage.write(RECORD, text.toString());
  }
}
