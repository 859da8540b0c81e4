package fams.site;

import fams.site.PageSigns.Content;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the home page and the other known pages have in common. That gives each its own title, and shows which are no articles. */
final class SiteTemplate {
  private static final int MIN_ARTICLES = 3;

  private final SiteName name;
  private final Set<String> menu = new HashSet<>();
  /** By generator: a site's blog may mark its articles, although its wiki does not. */
  private final Map<String, Marks> marks = new HashMap<>();
  private final Map<SitePage, String> titles = new IdentityHashMap<>();
  /** Whether the menu links to so many of the pages that it is a table of contents, as in a manual. */
  private final boolean isMenuContents;

  /** Numbers of pages that may be articles. */
  private static final class Marks {
    int ogArticles;
    /** Dated, or declared as articles. */
    int marked;
    int onlyText;

    void add(SitePage page) {
      if (page.signs.ogType.equals("article")) ogArticles++;
      if (isArticle(page)) marked++;
      else if (page.signs.content == Content.TEXT) onlyText++;
    }
  }

  /** @param home null if it is unknown. @param pages the other public pages, each once */
  SiteTemplate(SitePage home, Collection<SitePage> pages) {
    name = new SiteName(home == null ? "" : home.title, titlesOf(pages.stream()), titlesOf(pages.stream().filter(SiteTemplate::isArticle)));
    if (home != null) home.signs.menu.forEach(link -> menu.add(withoutIndex(link)));
    for (SitePage page : pages) if (page.signs.reason.isEmpty()) marks.computeIfAbsent(page.signs.generator, key -> new Marks()).add(page);
    Collection<SitePage> others = pages.stream().filter(page -> reasonBesidesMenu(page).isEmpty()).collect(Collectors.toList());
    isMenuContents = 3 * others.stream().filter(this::isNavigation).count() > others.size();
  }

  private static Set<String> titlesOf(Stream<SitePage> pages) {
    return pages.map(page -> page.title).collect(Collectors.toSet());
  }

  String titleOf(SitePage page) {
    return titles.computeIfAbsent(page, name::ownTitleOf);
  }

  /** Empty for an article or a thread, and in doubt. */
  String whyNoArticle(SitePage page) {
    String reason = reasonBesidesMenu(page);
    return reason.isEmpty() && !isMenuContents && isNavigation(page) ? "navigation: it is in the home page's menu" : reason;
  }

  private String reasonBesidesMenu(SitePage page) {
    PageSigns signs = page.signs;
    if (!signs.reason.isEmpty()) return signs.reason;
    if (SiteWords.isAboutTitle(titleOf(page)) && (!isArticle(page) || isInMenu(page))) return "not an article: by its title";
    if (isArticle(page)) return "";
    if (SiteWords.isListingTitle(titleOf(page)) && signs.content == Content.NONE) return "a listing: by its title";
    Marks others = marks.getOrDefault(signs.generator, new Marks());
    if (signs.ogType.equals("website") && others.ogArticles >= MIN_ARTICLES) return "not an article: its og:type is website";
    boolean areArticlesMarked = others.marked >= MIN_ARTICLES && others.marked > others.onlyText;
    return areArticlesMarked && signs.content == Content.NONE ? "not an article: it has no text or date of its own" : "";
  }

  /** A menu can also have the latest articles. */
  private boolean isNavigation(SitePage page) {
    return isInMenu(page) && !isArticle(page);
  }

  private boolean isInMenu(SitePage page) {
    return menu.contains(withoutIndex(page.address));
  }

  private static boolean isArticle(SitePage page) {
    return page.signs.content == Content.DECLARED || page.signs.content == Content.DATED;
  }

  private static String withoutIndex(String address) {
    return address.replaceFirst("/(?:index\\.html?)?$", "");
  }
}
