package fams.streaming;

import fams.records.PageView;
import fams.records.Request;
import fams.records.Rules;
import fams.records.Skip;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** What the calculator would make of the lines of a feed today. */
final class FeedPreview {
  private static final int TOP = 10;
  private static final int MAX_EXCERPT_LENGTH = 400;
  /** The producer has a small heap. */
  private static final double LIMIT_SHARE = 0.5;
  private final Rules rules;
  private final Map<String, Tally> pages;
  private final Weights byClicks = new Weights(1, 0, 0);
  private final PageLimit limit = new PageLimit(byClicks, LIMIT_SHARE);
  private final Map<String, Long> skipped = new TreeMap<>();
  private final Json examples = new Json();
  /** How one line was read: the first that is a page view, or else the first GET. */
  private String sample;
  private int sampleQuality;
  private String day;
  private Counting today;
  private long counted;

  /** @param ranksPages ranks the pages of all days by clicks or visitors, so that an old log also shows what the rules do */
  FeedPreview(Rules rules, boolean ranksPages) {
    this.rules = rules;
    this.pages = ranksPages ? new HashMap<>() : null;
    beginDay();
  }

  private void beginDay() {
    day = LocalDate.now(rules.zone).toString();
    today = new Counting(rules, rules.zone, byClicks, 1, day, day);
  }

  /** @param request null unless the line is from an access log */
  synchronized void add(byte[] line, PageView view, Request request) {
    // A feed from `tail -F` outlasts the day.
    if (today.skipOf(System.currentTimeMillis()) != null) beginDay();
    Skip skip = view.skip == null ? today.skipOf(view.timeMs) : view.skip;
    if (skip == null) counted++;
    else if (skipped.merge(skip.label, 1L, Long::sum) == 1 && pages != null) examples.put(skip.label, excerptOf(line));
    if (pages == null) return;
    if (request != null) offerSample(line, view, request);
    if (view.skip != null) return;
    limit.merge(pages, view.page, rules.countsVisitors ? Tally.of(view, request) : Tally.of(view));
    if (limit.isFull()) limit.evictHalf(pages);
  }

  private void offerSample(byte[] line, PageView view, Request request) {
    int quality = view.skip == null ? 3 : view.skip == Skip.METHOD ? 1 : 2;
    if (quality <= sampleQuality) return;
    Json json = new Json().put("line", excerptOf(line));
    request.describe().forEach((field, value) -> json.put(field, excerptOf(value)));
    sample = json.put("page", view.skip == null ? view.page : "").toString();
    sampleQuality = quality;
  }

  private static String excerptOf(byte[] line) {
    return excerptOf(new String(line, StandardCharsets.UTF_8));
  }

  private static String excerptOf(String text) {
    return text.length() > MAX_EXCERPT_LENGTH ? text.substring(0, MAX_EXCERPT_LENGTH) + "..." : text;
  }

  synchronized String json() {
    TopPages top = new TopPages(byClicks, TOP);
    if (pages != null) pages.forEach(top::put);
    Json json = DaySummary.putSkipped(new Json().put("day", day).put("counted", counted), skipped);
    json.raw("sample", sample).raw("examples", examples.toString());
    return json.raw("top", pages == null ? "[]" : Ranking.topJson(top.list(pages))).toString();
  }
}
