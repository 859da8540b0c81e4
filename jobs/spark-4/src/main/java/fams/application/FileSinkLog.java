package fams.application;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The directory `_spark_metadata` of a file sink, which lists the output files of each batch. The sink skips every batch id up to the last one
 * there, and fails at its next compaction if one is missing. So the log must end where the checkpoint does.
 */
final class FileSinkLog {
  private static final String COMPACT = ".compact";
  private static final String VERSION = "v1";
  /** Has all entries while the log is renumbered. */
  private static final String MERGED = ".fams-ops-merged";
  private final Storage log;
  private final String output;
  private final int compactInterval;

  FileSinkLog(Storage log, String output, int compactInterval) {
    this.log = log;
    this.output = output;
    this.compactInterval = compactInterval;
  }

  /** @throws Hold if the sink is ahead, unless the operator has set the checkpoint back and so has accepted that output repeats */
  void alignWith(QueryCheckpoint checkpoint) throws Hold, IOException {
    List<String> names = log.names();
    List<String> batches = names.stream().filter(name -> name.matches("\\d{1,18}(\\.compact)?")).sorted(Comparator.comparingLong(FileSinkLog::idOf)).toList();
    long last = batches.isEmpty() ? -1 : idOf(batches.get(batches.size() - 1));
    long committed = checkpoint.lastCommitted();
    boolean isAhead = last > Math.max(committed, checkpoint.lastPlanned());
    if (isAhead && (committed < 0 || !checkpoint.isChanged()))
      throw new Hold(Hold.Problem.SINK_AHEAD, checkpoint.location,
          "continues with batch " + (committed + 1) + ", but " + output + "/_spark_metadata already has the batches up to " + last + ", so Spark would drop their records");
    if (committed < 0 || !isAhead && last >= committed && !names.contains(MERGED)) return;
    if (!names.contains(MERGED)) merge(batches, checkpoint);
    renumber(batches, committed);
    Launcher.say("the log of " + output + (last < 0 ? " was empty" : " ended with batch " + last) + ", and now ends with batch " + committed + " like the checkpoint");
  }

  private static long idOf(String name) {
    return Long.parseLong(name.replace(COMPACT, ""));
  }

  private void merge(List<String> batches, QueryCheckpoint checkpoint) throws Hold, IOException {
    long compacted = batches.stream().filter(name -> name.endsWith(COMPACT)).mapToLong(FileSinkLog::idOf).max().orElse(0);
    List<String> current = batches.stream().filter(name -> idOf(name) >= compacted).toList();
    byte[] version = VERSION.getBytes(StandardCharsets.UTF_8);
    for (String name : current)
      try (InputStream input = log.open(name)) {
        if (!Arrays.equals(version, input.readNBytes(version.length)) || Character.isDigit(input.read()))
          throw new Hold(Hold.Problem.SINK_AHEAD, checkpoint.location, "does not fit " + output + "/_spark_metadata, whose file " + name + " has an unknown format");
      }
    log.write(MERGED, merged -> {
      merged.write(version);
      // Each entry starts with a line break.
      for (String name : current)
        try (InputStream input = new BufferedInputStream(log.open(name))) {
          input.skipNBytes(version.length);
          input.transferTo(merged);
        }
    });
  }

  /** The last compacted batch gets all entries, and those after it none. */
  private void renumber(List<String> batches, long last) throws IOException {
    long compacted = (last + 1) / compactInterval * compactInterval - 1;
    List<String> kept = new ArrayList<>(List.of(compacted < 0 ? "0" : compacted + COMPACT));
    log.write(kept.get(0), first -> log.writeFileTo(MERGED, first));
    for (long id = Math.max(0, compacted) + 1; id <= last; id++) {
      kept.add(Long.toString(id));
      log.write(Long.toString(id), VERSION);
    }
    for (String name : batches) if (!kept.contains(name)) log.delete(name);
    log.delete(MERGED);
  }
}
