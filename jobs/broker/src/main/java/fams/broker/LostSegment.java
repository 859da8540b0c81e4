package fams.broker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** A segment that somebody has deleted from this broker, as recorded by the file OFFSET.lost in the replica's directory. */
record LostSegment(Path marker) {
  private static final String DEMOTED = "This replica has lost a segment, and is no longer the preferred leader.\n";

  TopicPartition partition() {
    String name = marker.getParent().getFileName().toString();
    int dash = name.lastIndexOf('-');
    return new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
  }

  long firstOffset() {
    return offsetOf(marker);
  }

  /** The base offset of the next segment on disk, or Long.MAX_VALUE. */
  long endOffset() throws IOException {
    return segmentsIn(marker.getParent()).tailMap(firstOffset(), false).entrySet().stream()
        .filter(segment -> segment.getValue())
        .mapToLong(segment -> segment.getKey())
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /** False once the segment is back, the user has accepted the loss, or Kafka has deleted the replica. */
  boolean isMissing() {
    return Files.exists(marker) && !Files.exists(marker.resolveSibling(marker.getFileName().toString().replace(".lost", ".log")));
  }

  boolean awaitsDemotion() {
    return isMissing() && marker.toFile().length() == 0;
  }

  void recordDemotion() throws IOException {
    Files.writeString(marker, DEMOTED);
  }

  /** Whether the segment that should contain the offset is in the directory of this replica. */
  static boolean isOnDisk(Path replica, long offset) throws IOException {
    var segment = segmentsIn(replica).floorEntry(offset);
    return segment != null && segment.getValue();
  }

  /** By base offset: true for a segment on disk, false for a lost one. */
  private static NavigableMap<Long, Boolean> segmentsIn(Path replica) throws IOException {
    NavigableMap<Long, Boolean> segments = new TreeMap<>();
    try (Stream<Path> files = Files.list(replica)) {
      files
          .filter(file -> file.getFileName().toString().matches("\\d{20}\\.(log|lost)"))
          .forEach(file -> segments.merge(offsetOf(file), file.toString().endsWith(".log"), Boolean::logicalOr));
    }
    return segments;
  }

  private static long offsetOf(Path file) {
    return Long.parseLong(file.getFileName().toString().substring(0, 20));
  }
}
