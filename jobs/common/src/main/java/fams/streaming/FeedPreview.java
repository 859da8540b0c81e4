package fams.streaming;

import fams.records.PageView;
import fams.records.Rules;
import fams.records.Skip;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** What the calculator would make of the lines of a feed today. */
final class FeedPreview {
  private static final int TOP = 10;
  /** The producer has a small heap. */
  private static final double LIMIT_SHARE = 0.5;
  private final Rules rules;
  private final Map<String, Tally> pages;
  private final Weights byClicks = new Weights(1, 0, 0);
  private final PageLimit limit = new PageLimit(byClicks, LIMIT_SHARE);
  private final Map<String, Long> skipped = new TreeMap<>();
  private String day;
  private Counting today;
  private long counted;

  /** @param ranksPages ranks the pages of all days by clicks, so that an old log also shows what the rules do */
  FeedPreview(Rules rules, boolean ranksPages) {
    this.rules = rules;
    this.pages = ranksPages ? new HashMap<>() : null;
    beginDay();
  }

  private void beginDay() {
    day = LocalDate.now(rules.zone).toString();
    today = new Counting(rules, byClicks, 1, day, day);
  }

  synchronized void add(PageView view) {
    // A feed from `tail -F` outlasts the day.
    if (today.skipOf(System.currentTimeMillis()) != null) beginDay();
    Skip skip = view.skip == null ? today.skipOf(view.timeMs) : view.skip;
    if (skip == null) counted++;
    else skipped.merge(skip.label, 1L, Long::sum);
    if (view.skip != null || pages == null) return;
    if (pages.merge(view.page, Tally.of(view), Tally::plus).records == 1 && limit.add(view.page)) limit.evictHalf(pages);
  }

  synchronized String json() {
    TopPages top = new TopPages(byClicks, TOP);
    if (pages != null) pages.forEach(top::put);
    Json json = DaySummary.putSkipped(new Json().put("day", day).put("counted", counted), skipped);
    return json.raw("top", pages == null ? "[]" : Ranking.topJson(top.list(pages))).toString();
  }
}
