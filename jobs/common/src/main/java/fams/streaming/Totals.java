package fams.streaming;

import fams.records.Skip;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The running totals of the day, for exactly the records in [from, next) of each partition. The cost of a batch depends only on the pages
 * that it touches.
 */
final class Totals {
  private static final long CLOCK_TOLERANCE_MS = 600_000;
  /** Longer than a public site is ever quiet, but one stray visitor does not empty an intranet's list for good. */
  private static final long OUTSIDE_VIEW_MEMORY_MS = 30 * 86_400_000L;

  final LogArrival arrival;
  private final HotLists lists;
  private final TopPages top;
  /** Null for any number of pages. */
  private final PageLimit limit;
  private final Map<String, Long> skipped;
  /** Pages that were counted before a rule excluded them. They return if the rule is removed. */
  private final Map<String, Tally> hidden = new HashMap<>();
  private Map<String, Tally> pages;
  private String day;
  private Map<Integer, Long> from;
  private Map<Integer, Long> next;
  private Map<Integer, Long> dayStart;
  private FinalList previousList;
  private long records;
  private long malformed;
  private long batchMs;
  private long evictions;
  private long outsideViewMs;

  Totals(Snapshot start, HotLists lists) {
    this.lists = lists;
    limit = lists.rules.readsPublicInput() ? new PageLimit(lists.weights, 1) : null;
    top = new TopPages(lists.weights, lists.depth());
    arrival = new LogArrival(lists.rules.readsAccessLog ? start.details.arrival : null);
    pages = new HashMap<>();
    skipped = new TreeMap<>(start.details.skipped);
    day = start.day;
    from = start.from;
    next = start.next;
    dayStart = start.details.dayStart;
    previousList = start.details.previousList;
    outsideViewMs = lists.rules.readsAccessLog ? start.details.outsideViewMs : 0;
    malformed = start.malformed;
    batchMs = start.batchMs;
    start.pages.forEach((page, tally) -> {
      if (!lists.rules.pages.hides(page)) add(page, tally.counting(lists.rules.countsVisitors));
    });
    start.pages.forEach((page, tally) -> {
      if (lists.rules.pages.hides(page)) hidden.put(page, tally);
    });
    records += hiddenRecords();
  }

  private long hiddenRecords() {
    return hidden.values().stream().mapToLong(tally -> tally.records).sum();
  }

  /**
   * After a change to a zone with an earlier date, the totals go on under that date. Their day would otherwise lie ahead, and every record
   * would be late. Only a new zone dates the last batch that long before the day.
   */
  void moveTo(ZoneId zone) {
    String date = Instant.ofEpochMilli(batchMs + CLOCK_TOLERANCE_MS).atZone(zone).toLocalDate().toString();
    if (batchMs == 0 || date.compareTo(day) >= 0) return;
    day = date;
    previousList = null;
  }

  DaySummary position() {
    return new DaySummary(day, from, next, records, malformed, pages.size(), skipped);
  }

  /** The time of the last batch. */
  long batchMs() {
    return batchMs;
  }

  List<TopPages.Ranked> top() {
    return top.list(pages);
  }

  /** The final list of the day before; null if there is none. */
  FinalList previousList() {
    return previousList;
  }

  /** Whether the public lists must leave the page out: the site has outside visitors, and none of them has read it. */
  boolean isPrivate(TopPages.Ranked ranked) {
    return outsideViewMs > 0 && ranked.tally.audience() == Audience.INSIDE;
  }

  /** How often pages have been evicted. */
  long evictions() {
    return evictions;
  }

  /**
   * Adds one batch. On a new day, the totals restart from zero at the offsets where the previous day ended. That day stays open while a
   * backlog has records for it and none for today.
   * @throws FatalException if a total overflows, which leaves the totals inconsistent
   */
  void add(long time, String today, Map<Integer, Long> newNext, List<Sums> sums) {
    if (sums.stream().anyMatch(one -> one.hasOutsideView)) outsideViewMs = time;
    else if (time - outsideViewMs > OUTSIDE_VIEW_MEMORY_MS) outsideViewMs = 0;
    for (Sums partial : sums) partial.previousDay().forEach(this::add);
    boolean isBacklog = sums.stream().anyMatch(one -> !one.previousDay().isEmpty()) && sums.stream().allMatch(one -> one.pages().isEmpty());
    if (!today.equals(day) && !isBacklog) begin(today);
    for (Sums partial : sums) {
      malformed += partial.malformed();
      partial.addSkippedTo(skipped);
      partial.pages().forEach(this::add);
    }
    arrival.add(time, sums);
    next = newNext;
    batchMs = time;
  }

  private void begin(String today) {
    previousList = Counting.follows(today, day) ? lists.finalList(day, top(), this::isPrivate) : null;
    day = today;
    from = next;
    dayStart = Collections.emptyMap();
    pages = new HashMap<>();
    records = 0;
    malformed = 0;
    skipped.clear();
    hidden.clear();
    top.clear();
    if (limit != null) limit.clear();
  }

  private void add(String page, Tally tally) {
    try {
      top.put(page, limit == null ? pages.merge(page, tally, Tally::plus) : limit.merge(pages, page, tally));
    } catch (ArithmeticException e) {
      throw new FatalException("the totals of " + Json.quoted(page) + " overflow a 64-bit integer: " + pages.get(page));
    }
    records += tally.records;
    if (limit != null && limit.isFull()) evict();
  }

  /** Evicts the hidden pages, or else the less popular half of the pages. @return false if there is no limit, or nothing is left to evict */
  boolean evict() {
    if (limit == null || pages.isEmpty() && hidden.isEmpty()) return false;
    long evicted = hidden.isEmpty() ? limit.evictHalf(pages) : hiddenRecords();
    hidden.clear();
    records -= evicted;
    skipped.merge(Skip.EVICTED.label, evicted, Long::sum);
    evictions++;
    top.clear();
    pages.forEach(top::put);
    return true;
  }

  /** The snapshot shares the page map, so it must be written before the next batch is added. */
  Snapshot snapshot(long epoch, boolean withPreviousList) {
    Snapshot.Details details =
        new Snapshot.Details(skipped, dayStart, withPreviousList ? previousList : null, arrival.toText(), lists.savedPages(), outsideViewMs);
    Map<String, Tally> all = hidden.isEmpty() ? pages : new HashMap<>(pages);
    all.putAll(hidden);
    return new Snapshot(epoch, batchMs, day, from, next, all, malformed, details);
  }
}
