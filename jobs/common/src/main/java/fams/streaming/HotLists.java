package fams.streaming;

import fams.records.Rules;
import fams.site.Site;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Makes the lists of a batch from the totals, and tells the site's reader which pages they need. It never waits for the site. */
final class HotLists {
  final Rules rules;
  final Weights weights;
  private final int top;
  private final Site site;

  /** @param site null without publish.site */
  HotLists(Rules rules, Weights weights, int top, Site site) {
    this.rules = rules;
    this.weights = weights;
    this.top = top;
    this.site = site;
  }

  /** How many leading pages the totals must track. */
  int depth() {
    return site == null && !rules.readsAccessLog ? top : Selection.candidatesFor(top);
  }

  FinalList finalList(String day, List<TopPages.Ranked> leading, Predicate<TopPages.Ranked> isPrivate) {
    return new FinalList(day, site == null ? head(leading, isPrivate) : select(leading, isPrivate).eligible);
  }

  List<String> savedPages() {
    return site == null ? Collections.emptyList() : site.save();
  }

  Ranking rankingOf(Totals totals) {
    List<TopPages.Ranked> leading = totals.top();
    FinalList previous = totals.previousList();
    List<TopPages.Ranked> earlier = previous == null ? new ArrayList<>() : new ArrayList<>(previous.top);
    earlier.removeIf(ranked -> rules.pages.hides(ranked.page));
    List<TopPages.Ranked> all = head(leading, ranked -> false);
    if (site == null) {
      FinalList previousList = previous == null ? null : new FinalList(previous.day, head(earlier, totals::isPrivate));
      return new Ranking(totals.position(), all, head(leading, totals::isPrivate), null, previousList);
    }
    Selection today = select(leading, totals::isPrivate);
    Selection before = select(earlier, totals::isPrivate);
    boolean marksRequests = rules.readsAccessLog && totals.arrival.mayLackUserAgents();
    site.want(both(today.listedPages, before.listedPages), both(today.examinedPages, before.examinedPages), marksRequests);
    return new Ranking(totals.position(), all, today.entries, today, previous == null ? null : new FinalList(previous.day, before.entries));
  }

  /** For the state file; null without a site. */
  String siteJson(Ranking ranking) {
    if (site == null) return null;
    Selection today = ranking.selection;
    List<String> needed = site.neededPages();
    List<String> failures = needed.stream().map(site::failureAt).filter(Objects::nonNull).collect(Collectors.toList());
    Json json = new Json().put("origin", site.origin).put("listed", today.entries.size()).put("unread", today.unread);
    json.put("needed", needed.size()).put("failed", failures.size()).put("failure", failures.isEmpty() ? null : failures.get(0));
    return json.put("leftOut", today.leftOut.values().stream().collect(Collectors.groupingBy(reason -> reason.split(" /|:\\s", 2)[0], Collectors.counting()))).toString();
  }

  private Selection select(List<TopPages.Ranked> leading, Predicate<TopPages.Ranked> isPrivate) {
    return new Selection(leading, isPrivate, site, rules.pages, weights, top);
  }

  private List<TopPages.Ranked> head(List<TopPages.Ranked> pages, Predicate<TopPages.Ranked> isLeftOut) {
    return pages.stream().filter(isLeftOut.negate()).limit(top).collect(Collectors.toList());
  }

  private static List<String> both(List<String> first, List<String> second) {
    List<String> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }
}
