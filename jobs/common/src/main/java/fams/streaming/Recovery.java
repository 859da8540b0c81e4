package fams.streaming;

import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.TreeMap;

/** Checks the committed snapshot against the input topic and the clock before the calculator resumes from it. */
final class Recovery {
  /** The remedy for errors that only a reset of the totals can fix. */
  static final String RESET_INSTRUCTIONS = "To discard the totals and recount the records now in the topic, run \"fams-ops hot reset --recount\".";

  private Recovery() {}

  /**
   * @param last the committed snapshot, or null if there is none
   * @param processedOffsets the offsets reached after that snapshot
   * @param earliest the log start offsets
   * @param latest the end offsets
   * @throws FatalException if unprocessed records were deleted, or the topic lacks offsets that were already processed
   */
  static Snapshot startingSnapshot(
      Snapshot last, Map<Integer, Long> processedOffsets, long epoch, String topic, Map<Integer, Long> earliest,
      Map<Integer, Long> latest) {
    if (last == null) return Snapshot.empty(epoch, earliest);
    Map<Integer, Long> added = new TreeMap<>();
    for (Map.Entry<Integer, Long> entry : earliest.entrySet()) {
      String partitionName = topic + "/" + entry.getKey();
      long logStart = entry.getValue();
      Long next = last.next.get(entry.getKey());
      long processed = next == null ? 0 : next;
      if (next == null) added.put(entry.getKey(), logStart);
      if (processed < logStart)
        throw new FatalException(
            logStart - processed + " records were deleted before they were counted: " + partitionName + " was processed up to offset " + processed
                + ", but its log start offset is " + logStart + ". Raise the topic's retention. " + RESET_INSTRUCTIONS);
      // A newly elected leader can briefly report an end offset that is too low.
      long end = processedOffsets.getOrDefault(entry.getKey(), processed);
      if (end > latest.getOrDefault(entry.getKey(), 0L))
        throw new FatalException.AfterRetries(
            partitionName + " was processed up to offset " + end + ", but its end offset is " + latest.get(entry.getKey())
                + ": the topic was deleted and recreated, or has lost records. " + RESET_INSTRUCTIONS);
    }
    for (Integer partition : last.next.keySet())
      if (!earliest.containsKey(partition))
        throw new FatalException.AfterRetries(
            topic + "/" + partition + " is in the snapshot but does not exist: the topic was recreated with fewer partitions. " + RESET_INSTRUCTIONS);
    return last.withPartitions(added);
  }

  /**
   * The day never moves backwards, so one batch with a clock far in the future would block the daily reset until that date.
   * @throws FatalException if the snapshot's day is later than tomorrow
   */
  static void checkDay(String day, LocalDate today) {
    checkDay(day, today, today.plusDays(1));
  }

  /**
   * A clock that was ahead has ended the day early, so the totals lack its first records. Call it after {@link Totals#moveTo}.
   * @throws FatalException if the day begins more than an hour after `now`
   */
  static void checkClock(String day, ZonedDateTime now) {
    checkDay(day, now.toLocalDate(), now.plusHours(1).toLocalDate());
  }

  private static void checkDay(String day, LocalDate today, LocalDate latest) {
    if (day.isEmpty() || !LocalDate.parse(day).isAfter(latest)) return;
    throw new FatalException("the snapshot is dated " + day + ", but this host's date is " + today
        + ": correct the clock, or reset the totals if the clock is right. " + RESET_INSTRUCTIONS);
  }
}
