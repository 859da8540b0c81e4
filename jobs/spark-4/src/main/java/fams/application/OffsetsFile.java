package fams.application;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A file of Spark's offset log: the version, a line of metadata, and a line for each source, which in v2 starts with `ID:`. The file with a
 * Kafka source's starting offsets has a zero byte, `v1`, and one such line.
 */
final class OffsetsFile {
  static final ObjectMapper JSON = new ObjectMapper();
  private static final String STARTING_OFFSETS = "\0v1";
  private final String[] lines;
  /** The offsets of the Kafka sources, by line. */
  private final Map<Integer, ObjectNode> positions = new TreeMap<>();

  /** @param text null for a missing file */
  OffsetsFile(String text) {
    lines = (text == null ? "" : text).split("\n", -1);
    for (int i = lines[0].equals(STARTING_OFFSETS) ? 1 : 2; i < lines.length && isKnown(); i++)
      if (parse(lines[i].substring(prefixOf(i).length())) instanceof ObjectNode position && isOfKafka(position)) positions.put(i, position);
  }

  boolean isKnown() {
    return List.of("v1", "v2", STARTING_OFFSETS).contains(lines[0]);
  }

  private String prefixOf(int line) {
    return lines[0].equals("v2") ? lines[line].substring(0, lines[line].indexOf(':') + 1) : "";
  }

  /** A missing node unless the text is JSON. */
  static JsonNode parse(String text) {
    try {
      return text == null ? JSON.missingNode() : JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return JSON.missingNode();
    }
  }

  private static boolean isOfKafka(ObjectNode position) {
    return position.properties().stream().allMatch(topic -> topic.getKey().matches("[\\w.-]+") && topic.getValue().isObject()
        && topic.getValue().properties().stream().allMatch(partition -> partition.getKey().matches("\\d{1,9}") && partition.getValue().isIntegralNumber()));
  }

  /** The next offsets of each Kafka source, by topic and partition. Changing them changes {@link #text}. */
  List<ObjectNode> positions() {
    return new ArrayList<>(positions.values());
  }

  /** Whether both files have the same sources, with the same topics. */
  boolean hasSourcesOf(OffsetsFile other) {
    return lines.length == other.lines.length && topics().equals(other.topics());
  }

  private Set<String> topics() {
    Set<String> topics = new TreeSet<>();
    positions.forEach((line, position) -> position.fieldNames().forEachRemaining(topic -> topics.add(line + " " + topic)));
    return topics;
  }

  String text() {
    String[] changed = lines.clone();
    positions.forEach((line, position) -> changed[line] = prefixOf(line) + position);
    return String.join("\n", changed);
  }
}
