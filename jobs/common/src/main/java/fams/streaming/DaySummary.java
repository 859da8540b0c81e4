package fams.streaming;

import fams.records.Skip;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** An immutable summary of one day: offsets and counts, without the per-page totals. */
final class DaySummary {
  /** ISO 8601; empty before the first batch. */
  final String day;
  /** The day's first offset in each partition. */
  final Map<Integer, Long> from;
  /** The next offset to process in each partition. */
  final Map<Integer, Long> next;
  /** Excludes malformed and skipped records. */
  final long records;
  final long malformed;
  /** The number of distinct pages. */
  final int pages;
  /** The numbers of late and filtered records, by the labels of {@link Skip}. */
  final Map<String, Long> skipped;

  DaySummary(String day, Map<Integer, Long> from, Map<Integer, Long> next, long records, long malformed, int pages, Map<String, Long> skipped) {
    this.day = day;
    this.from = Collections.unmodifiableMap(new TreeMap<>(from));
    this.next = Collections.unmodifiableMap(new TreeMap<>(next));
    this.records = records;
    this.malformed = malformed;
    this.pages = pages;
    this.skipped = Collections.unmodifiableMap(new TreeMap<>(skipped));
  }

  /** Adds `late` and `filtered`, as `fams-ops status` and `fams-ops feed` show them. */
  static Json putSkipped(Json json, Map<String, Long> skipped) {
    Map<String, Long> filtered = new TreeMap<>(skipped);
    filtered.remove(Skip.LATE.label);
    return json.put("late", skipped.getOrDefault(Skip.LATE.label, 0L).longValue()).put("filtered", filtered);
  }
}
