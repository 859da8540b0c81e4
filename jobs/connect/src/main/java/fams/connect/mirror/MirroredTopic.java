package fams.connect.mirror;

import java.util.Map;
import java.util.TreeMap;

/**
 * @param tombstoneMs the topic's delete.retention.ms on the primary, or -1 if it is not compacted
 * @param primaryId the first characters of the linked topic id, as is `standbyId`. Both are empty in a config of fams-ops 0.7.0
 */
record MirroredTopic(String name, int partitions, long tombstoneMs, String primaryId, String standbyId) {
  /** The value of fams-ops.topics is a list of NAME:PARTITIONS:TOMBSTONE_MS:PRIMARY_ID:STANDBY_ID. */
  static Map<String, MirroredTopic> parseAll(Map<String, String> config) {
    Map<String, MirroredTopic> topics = new TreeMap<>();
    for (String entry : config.get("fams-ops.topics").split(",")) {
      String[] fields = (entry + "::").split(":", -1);
      topics.put(fields[0], new MirroredTopic(fields[0], Integer.parseInt(fields[1]), Long.parseLong(fields[2]), fields[3], fields[4]));
    }
    return topics;
  }

  boolean isCompacted() {
    return tombstoneMs >= 0;
  }
}
