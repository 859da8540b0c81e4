package fams.streaming;

import fams.records.Pages;
import fams.site.Site;
import fams.site.SitePage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The public list that a day's leading pages give. Invariant: it has only pages that the site has shown to be public, each once. */
final class Selection {
  /** Pages below the list are read too: several URLs of one can add up, and one may have to move up while the site is down. */
  private static final int DEPTH = 3;
  private static final int MAX_LEFT_OUT = 200;

  final List<TopPages.Ranked> entries = new ArrayList<>();
  /** The most read URL of each entry. */
  final List<String> listedPages = new ArrayList<>();
  /** The pages that were looked at, best first. */
  final List<String> examinedPages = new ArrayList<>();
  /** The reasons, for the pages that would otherwise be in the list. */
  final Map<String, String> leftOut = new LinkedHashMap<>();
  /** All public and unread pages, each under its most read URL. */
  final List<TopPages.Ranked> eligible = new ArrayList<>();
  final int unread;

  /** How many leading pages a list of this length is chosen from. */
  static int candidatesFor(int top) {
    return DEPTH * top + MAX_LEFT_OUT;
  }

  Selection(List<TopPages.Ranked> leading, Predicate<TopPages.Ranked> isPrivate, Site site, Pages rules, Weights weights, int top) {
    Map<String, TopPages.Ranked> byCanonical = new HashMap<>();
    Map<String, SitePage> publicPages = new HashMap<>();
    for (TopPages.Ranked ranked : leading) {
      if (isPrivate.test(ranked)) {
        if (byCanonical.size() < top) leftOut.put(ranked.page, "no outside visitor has read it");
        continue;
      }
      SitePage page = site.pageAt(ranked.page, rules::chooses);
      boolean mayBeAlias = page != null ? byCanonical.containsKey(page.canonical) : byCanonical.keySet().stream().anyMatch(ranked.page::startsWith);
      if (byCanonical.size() + eligible.size() >= DEPTH * top && !mayBeAlias) continue;
      examinedPages.add(ranked.page);
      String reason = page == null ? whyUnread(site.failureAt(ranked.page)) : page.reason;
      if (reason.isEmpty() && rules.excludes(page.address)) reason = "its canonical address is excluded";
      if (byCanonical.size() < top && !reason.isEmpty()) leftOut.put(ranked.page, reason);
      if (page == null) eligible.add(ranked);
      if (!reason.isEmpty()) continue;
      publicPages.put(ranked.page, page);
      String address = publicPages.get(byCanonical.merge(page.canonical, ranked, (first, other) -> merged(first, other, weights)).page).address;
      if (byCanonical.size() <= top && !address.equals(ranked.page)) leftOut.put(ranked.page, "counted as " + address);
    }
    unread = eligible.size();
    eligible.addAll(byCanonical.values());
    eligible.sort(TopPages.BEST_FIRST);
    for (TopPages.Ranked ranked : eligible) {
      SitePage page = publicPages.get(ranked.page);
      if (page == null || listedPages.size() == top) continue;
      if (!site.isOutdated(ranked.page)) entries.add(new TopPages.Ranked(page.address, ranked.tally, ranked.popularity, page.title));
      listedPages.add(ranked.page);
    }
  }

  private static String whyUnread(String failure) {
    return failure == null ? "not read yet" : "cannot be read: " + failure;
  }

  private static TopPages.Ranked merged(TopPages.Ranked first, TopPages.Ranked other, Weights weights) {
    Tally tally = first.tally.copy().plus(other.tally);
    return new TopPages.Ranked(first.page, tally, weights.popularity(tally));
  }
}
