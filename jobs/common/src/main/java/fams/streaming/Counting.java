package fams.streaming;

import fams.records.PageView;
import fams.records.Rules;
import fams.records.Skip;
import java.io.Serializable;
import java.time.LocalDate;
import java.time.ZoneId;

/** How the executors count one batch. */
final class Counting implements Serializable {
  private static final long serialVersionUID = 1L;
  /** The sums of all partitions meet in the driver's heap, so more partitions than this share the page limit. */
  private static final int PARTITIONS_WITH_FULL_LIMIT = 3;

  private final String rules;
  final Weights weights;
  final double limitShare;
  /** The day is [startMs, endMs). */
  private final long startMs;
  private final long endMs;
  /** The start of the previous day while its totals are still open, and otherwise startMs. */
  final long previousStartMs;

  /**
   * @param zone of the day; {@link Rules#DEFAULT} does not carry it
   * @param day empty for totals that have no day yet, which take records of any time
   * @param openDay the day of the totals before this batch; may be empty
   */
  Counting(Rules rules, ZoneId zone, Weights weights, int partitions, String day, String openDay) {
    this.rules = rules.json;
    this.weights = weights;
    limitShare = Math.min(1, (double) PARTITIONS_WITH_FULL_LIMIT / partitions);
    startMs = day.isEmpty() ? Long.MIN_VALUE : startOf(day, 0, zone);
    endMs = day.isEmpty() ? Long.MAX_VALUE : startOf(day, 1, zone);
    previousStartMs = !day.isEmpty() && follows(day, openDay) ? startOf(day, -1, zone) : startMs;
  }

  /** Returns null if a record of this time counts for the day. */
  Skip skipOf(long timeMs) {
    return timeMs >= endMs ? Skip.FUTURE : timeMs < startMs && timeMs != PageView.NO_TIME ? Skip.LATE : null;
  }

  Rules rules() {
    return Rules.of(rules);
  }

  static boolean follows(String day, String previousDay) {
    return LocalDate.parse(day).minusDays(1).toString().equals(previousDay);
  }

  private static long startOf(String day, int daysLater, ZoneId zone) {
    return LocalDate.parse(day).plusDays(daysLater).atStartOfDay(zone).toInstant().toEpochMilli();
  }
}
