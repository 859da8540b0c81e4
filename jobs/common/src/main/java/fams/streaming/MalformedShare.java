package fams.streaming;

import java.util.List;

/** How many of the latest records were malformed. The day's totals would hide a log format that was changed in the evening. */
final class MalformedShare {
  private static final double WINDOW_RECORDS = 1000;
  private double records;
  private double malformed;
  private String example;

  /** A batch displaces earlier records in proportion. */
  void add(List<Sums> batch) {
    long lines = batch.stream().mapToLong(Sums::lines).sum();
    double kept = records == 0 ? 0 : Math.min(1, Math.max(0, WINDOW_RECORDS - lines) / records);
    records = records * kept + lines;
    malformed = malformed * kept + batch.stream().mapToLong(Sums::malformed).sum();
    for (Sums sums : batch) if (sums.malformedExample() != null) example = sums.malformedExample();
  }

  /** Null before the first record. */
  String json() {
    return records == 0 ? null : new Json().put("records", Math.round(records)).put("malformed", Math.round(malformed)).put("example", example).toString();
  }
}
