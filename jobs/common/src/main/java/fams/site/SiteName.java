package fams.site;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the site's name at the start or the end of its titles, and removes it. Immutable. */
final class SiteName {
  private static final String MARKS = "[-|:/~\u00b7\u00ab\u00bb\u2013\u2014\u2022\u2039\u203a<>]";
  /** A hyphen or an underscore without spaces separates only next to CJK text, and otherwise joins words. */
  private static final Pattern SEPARATOR = Pattern.compile(
      " " + MARKS + "++ |: | ?[|\uff5c\uff1a\u2014]++ ?|(?<=[\u2e80-\uffef])[-_\u00b7]++|[-_\u00b7]++(?=[\u2e80-\uffef])| ?[\\[\u3010](?=[^\\[\u3010]++$)|(?<=[\\]\u3011]) ?");
  private static final Pattern BRACKETS = Pattern.compile("^[\\[\u3010]|[\\]\u3011]$");
  private static final int MIN_SHARING_TITLES = 3;

  /** The home page's title, and its parts. */
  private final Set<String> homeParts = new HashSet<>();
  /** The starts and the ends that most titles share, each with their number. */
  private final Map<String, Integer> starts = new HashMap<>();
  private final Map<String, Integer> ends = new HashMap<>();

  /** A title, divided at one of its separators. */
  private static final class Split {
    final String start;
    final String end;

    Split(String start, String end) {
      this.start = start;
      this.end = end;
    }
  }

  /** @param homeTitle empty if it is unknown. @param articleTitles can share more than all titles do, such as "Topic" before the name */
  SiteName(String homeTitle, Set<String> otherTitles, Set<String> articleTitles) {
    homeParts.add(homeTitle);
    for (Split split : splitsOf(homeTitle)) {
      homeParts.add(bare(split.start));
      homeParts.add(bare(split.end));
    }
    for (Set<String> titles : Arrays.asList(articleTitles, otherTitles)) {
      addShared(titles, split -> split.start, starts);
      addShared(titles, split -> split.end, ends);
    }
  }

  private static void addShared(Set<String> titles, Function<Split, String> partOf, Map<String, Integer> shared) {
    Map<String, Integer> counts = new HashMap<>();
    for (String title : titles) for (Split split : splitsOf(title)) counts.merge(partOf.apply(split), 1, Integer::sum);
    counts.values().removeIf(count -> count < MIN_SHARING_TITLES || 3 * count <= 2 * titles.size());
    shared.putAll(counts);
  }

  String ownTitleOf(SitePage page) {
    String heading = page.signs.heading;
    // A series, or an article about the site, has the shared words in its heading too.
    if (heading.equals(page.title)) return page.title;
    String title = withoutName(page);
    // Some wikis have the page's id in place of a title.
    boolean isId = title.matches("[^\\s\\p{Lu}]+") && (page.address.endsWith('/' + title) || page.address.endsWith('=' + SiteClient.encoded(title)));
    return isId && !heading.isEmpty() && !homeParts.contains(heading) ? heading : title;
  }

  private String withoutName(SitePage page) {
    List<Split> splits = splitsOf(page.title);
    Split atStart = null;
    Split atEnd = null;
    // The longest name, so that a tagline goes with it.
    for (Split split : splits) {
      if (isName(split.start, starts, page)) atStart = split;
      if (isName(split.end, ends, page) && atEnd == null) atEnd = split;
    }
    if (atStart == null && atEnd == null) return page.title;
    // The other end can look like the name by chance, but then fewer titles have it.
    boolean isAtEnd = atStart == null || atEnd != null && ends.getOrDefault(atEnd.end, 0) >= starts.getOrDefault(atStart.start, 0);
    // The heading shows whether what stands between the title and the name, such as a board or a series, is part of the title.
    for (Split split : splits) if (page.signs.heading.equals(isAtEnd ? split.start : split.end)) return page.signs.heading;
    return isAtEnd ? atEnd.start : atStart.end;
  }

  private boolean isName(String part, Map<String, Integer> shared, SitePage page) {
    return shared.containsKey(part) || homeParts.contains(bare(part)) || bare(part).equals(page.signs.siteName);
  }

  private static List<Split> splitsOf(String title) {
    List<Split> splits = new ArrayList<>();
    for (Matcher separator = SEPARATOR.matcher(title); separator.find(); )
      if (separator.start() > 0 && separator.end() < title.length()) splits.add(new Split(title.substring(0, separator.start()), title.substring(separator.end())));
    return splits;
  }

  private static String bare(String part) {
    return BRACKETS.matcher(part).replaceAll("");
  }
}
