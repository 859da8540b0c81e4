package fams.site;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.Elements;
import org.jsoup.select.NodeVisitor;

/**
 * Divides a page into the site's template, teasers and its own text. A teaser is a link to another page by its title, with the date, counts
 * or excerpt that go with it. Lengths are in Latin letters: a CJK character counts as three.
 */
final class Layout {
  private static final String MAIN = "main, [role=main]";
  private static final String CONTENT = MAIN + ", article";
  private static final String HEADINGS = "h1, h2, h3, h4";
  private static final String DATES = "time, .published, [itemprop=datePublished]";
  private static final List<String> FRAME = Arrays.asList("header", "footer");
  private static final List<String> MENU_ROLES = Arrays.asList("navigation", "menubar", "banner", "contentinfo");
  private static final List<String> ASIDE_ROLES = Arrays.asList("complementary", "search", "dialog");
  private static final Pattern META_LINK = Pattern.compile("\\b(?:tag|category|author|prev|next)\\b");
  private static final Pattern MENU_NAME = Pattern.compile("(?i)(?:^|[\\s_-])(?:(?:main|top|site)?(?:menu|nav|navbar|navigation)|header|masthead|footer)(?:$|[\\s_-])");
  private static final Pattern ASIDE_NAME = Pattern.compile("(?i)(?:^|[\\s_-])(?:sidebar|aside|widget|breadcrumbs?|pagination|modal)(?:$|[\\s_-])");
  private static final Pattern RELATED = Pattern.compile("(?iu)(?:^|[\\s_-])(?:related|similar|suggested|see also|further reading|相关|参见)");
  private static final int MAX_MENU_LABEL = 30;
  private static final int MIN_TEASER_LABEL = 12;
  /** What may precede a teaser's link, such as a date and a category. */
  private static final int MAX_TEASER_LEAD = 100;
  /** Shorter blocks are labels, dates and counts. */
  private static final int MIN_SENTENCE = 50;
  /** In place of a target, for an element that is more than one teaser. */
  private static final String SHARED = "";

  /** The addresses that the menus link to, and the content does not. */
  final Set<String> menu = new LinkedHashSet<>();
  /** The heading that the title begins or ends with, or else the content's first h1; empty if there is neither. */
  final String heading;
  final int teasers;
  final int teaserLength;
  /** Of the sentences outside the template, teasers and links. */
  final int textLength;
  /** Whether the page has a date of its own. */
  final boolean isDated;

  private final Element body;
  private final Function<Element, String> targetOf;
  private final Map<Element, Span> spans = new IdentityHashMap<>();

  /** Where an element's text is in that of the page. */
  private static final class Span {
    int start;
    int length;
    int linkLength;
    boolean hasContent;
    boolean hasDate;
  }

  /**
   * @param body loses all but its own text
   * @param targetOf the address of a link; null unless it is another page of the site
   */
  Layout(Element body, String title, Function<Element, String> targetOf) {
    this.body = body;
    this.targetOf = targetOf;
    // Removing an element takes time in proportion to its siblings, and emptying it does not.
    body.select("svg, template, select, button, label, textarea").forEach(Element::empty);
    measure();
    Element titleHeading = headingIn(title);
    removeTemplate(titleHeading);
    Element own = titleHeading != null ? titleHeading : body.select("h1").stream().filter(h1 -> h1.hasText() && !hasLink(h1)).findFirst().orElse(null);
    heading = own == null ? "" : textOf(own);
    for (Element link : body.select("a[href]")) menu.remove(targetOf.apply(link));
    List<Element> found = findTeasers(own);
    teasers = found.size();
    List<Element> parts = withExcerpts(found);
    teaserLength = parts.stream().mapToInt(part -> spans.get(part).length).sum();
    parts.forEach(Element::empty);
    List<Element> dates = body.select(DATES);
    isDated = !dates.isEmpty() && (found.isEmpty() || dates.size() == 1 || spans.get(dates.get(0)).start < spans.get(found.get(0)).start);
    textLength = sentencesLength();
  }

  private void measure() {
    Set<Element> contents = new HashSet<>(body.select(CONTENT));
    Set<Element> dates = new HashSet<>(body.select(DATES));
    body.traverse(new NodeVisitor() {
      private int position;

      @Override
      public void head(Node node, int depth) {
        if (node instanceof TextNode) position += lengthOf(((TextNode) node).text());
        else if (node instanceof Element) spans.computeIfAbsent((Element) node, key -> new Span()).start = position;
      }

      @Override
      public void tail(Node node, int depth) {
        Span span = spans.get(node);
        if (span == null) return;
        span.length = position - span.start;
        span.hasContent |= contents.contains(node);
        span.hasDate |= dates.contains(node);
        if (node.nameIs("a")) span.linkLength = span.length;
        if (node == body) return;
        Span parent = spans.get(node.parent());
        parent.linkLength += span.linkLength;
        parent.hasContent |= span.hasContent;
        parent.hasDate |= span.hasDate;
      }
    });
  }

  /** The site's name is often a heading too, but links to the home page. */
  private Element headingIn(String title) {
    Element longest = null;
    for (Element candidate : body.select("h1, h2")) {
      if (spans.get(candidate).length > 3 * SitePage.MAX_LINE || hasLink(candidate)) continue;
      String text = textOf(candidate);
      boolean isPart = !text.isEmpty() && (title.startsWith(text) || title.endsWith(text));
      if (isPart && (longest == null || spans.get(candidate).length > spans.get(longest).length)) longest = candidate;
    }
    return longest;
  }

  private boolean hasLink(Element element) {
    return element.select("a[href]").stream().anyMatch(link -> targetOf.apply(link) != null);
  }

  private void removeTemplate(Element titleHeading) {
    Set<Element> needed = new HashSet<>(body.select(MAIN));
    if (titleHeading != null) needed.add(titleHeading);
    needed.addAll(new Elements(needed).parents());
    // The traversal skips the children of an element that it has emptied.
    body.traverse((node, depth) -> {
      Span span = spans.get(node);
      if (span == null || needed.contains(node) || node == body) return;
      Element element = (Element) node;
      boolean isMenu = !span.hasContent && isMenu(element, span);
      if (!isMenu && !isAside(element, span)) return;
      for (Element link : element.select(isMenu ? "a[href]" : "nav a[href]")) if (spans.get(link).length <= MAX_MENU_LABEL) menu.add(targetOf.apply(link));
      element.empty();
    });
    menu.remove(null);
  }

  private boolean isMenu(Element element, Span span) {
    if (element.nameIs("nav") || MENU_ROLES.contains(element.attr("role"))) return true;
    boolean isFrame = FRAME.contains(element.normalName()) || FRAME.contains(element.id());
    boolean isNamed = hasName(element, MENU_NAME) && 2 * span.linkLength > span.length && element.selectFirst(HEADINGS) == null;
    return (isFrame || isNamed) && element.closest(CONTENT) == null;
  }

  private boolean isAside(Element element, Span span) {
    if (element.nameIs("aside") || ASIDE_ROLES.contains(element.attr("role"))) return true;
    // A wrapper of the whole page can have a class such as "with-sidebar".
    if (hasName(element, ASIDE_NAME) && element.selectFirst("h1") == null && (2 * span.length < spans.get(body).length || 3 * span.linkLength > span.length)) return true;
    if (hasName(element, RELATED) && element.selectFirst("h1") == null) return true;
    Element before = element.previousElementSibling();
    return before != null && !before.nameIs("h1") && before.is(HEADINGS) && spans.get(before).length < MIN_SENTENCE && RELATED.matcher(before.text()).find();
  }

  private static boolean hasName(Element element, Pattern name) {
    return element.attributesSize() > 0 && name.matcher(element.id() + ' ' + element.className()).find();
  }

  private List<Element> findTeasers(Element ownHeading) {
    Map<String, Element> links = teaserLinks("h1 a, h2 a, h3 a, h4 a, a:has(" + HEADINGS + ")", true);
    if (links.size() < 2) teaserLinks("a", false).forEach(links::putIfAbsent);
    Map<Element, String> targets = new IdentityHashMap<>();
    claim(ownHeading, SHARED, targets);
    links.forEach((target, link) -> claim(link, target, targets));
    List<Element> found = new ArrayList<>();
    links.forEach((target, link) -> {
      Element teaser = link;
      while (teaser.parent() != body && target.equals(targets.get(teaser.parent())) && leadOf(link, teaser.parent()) <= MAX_TEASER_LEAD) teaser = teaser.parent();
      found.add(teaser);
    });
    return found;
  }

  /** A listing need not wrap its entries. Each is then a heading, with its siblings up to the next heading of that rank. */
  private static List<Element> withExcerpts(List<Element> teasers) {
    Set<Element> parts = new LinkedHashSet<>(teasers);
    Map<Element, List<Element>> byParent = teasers.stream().filter(teaser -> teaser.is(HEADINGS)).collect(Collectors.groupingBy(Element::parent));
    for (List<Element> headings : byParent.values()) {
      if (headings.size() < 2) continue;
      for (Element heading : headings)
        for (Element next = heading.nextElementSibling(); next != null && !endsSection(next, heading) && parts.add(next); ) next = next.nextElementSibling();
    }
    return new ArrayList<>(parts);
  }

  private static boolean endsSection(Element element, Element heading) {
    return element.is(HEADINGS) && element.normalName().compareTo(heading.normalName()) <= 0;
  }

  /** The first link to each page. Those in a thread's posts lead to their authors or have a fragment. */
  private Map<String, Element> teaserLinks(String selector, boolean isHeading) {
    Map<String, Element> links = new LinkedHashMap<>();
    for (Element link : body.select(selector)) {
      String target = targetOf.apply(link);
      if (target == null || link.attr("href").contains("#") || META_LINK.matcher(link.attr("rel")).find()) continue;
      if (SiteWords.isProfile(target) || SiteWords.isListing(target) && !SiteWords.isThread(target) && !isHeading) continue;
      Span around = spans.get(link.parent());
      boolean isInSentence = around.length - around.linkLength >= MIN_SENTENCE && (link.parent().nameIs("p") || leadOf(link, link.parent()) > MAX_MENU_LABEL);
      Element row = link.closest("li, tr");
      boolean mayBeShort = isHeading || SiteWords.isThread(target) || row != null && spans.get(row).hasDate;
      if (!isInSentence && spans.get(link).length >= (mayBeShort ? 1 : MIN_TEASER_LABEL)) links.putIfAbsent(target, link);
    }
    return links;
  }

  /** Gives the element and its ancestors to one target, and marks those that another has. */
  private static void claim(Element start, String target, Map<Element, String> targets) {
    for (Element element = start; element != null && !SHARED.equals(targets.get(element)); element = element.parent())
      targets.merge(element, target, (first, second) -> SHARED);
  }

  private int leadOf(Element link, Element ancestor) {
    return spans.get(link).start - spans.get(ancestor).start;
  }

  private int sentencesLength() {
    body.select("a[href], " + HEADINGS).forEach(Element::empty);
    Map<Element, Integer> blocks = new IdentityHashMap<>();
    body.nodeStream(TextNode.class).forEach(text -> {
      Element block = text.parent();
      while (!block.isBlock() && block != body) block = block.parent();
      blocks.merge(block, lengthOf(text.text()), Integer::sum);
    });
    return blocks.values().stream().filter(length -> length >= MIN_SENTENCE).mapToInt(length -> length).sum();
  }

  /** Without the sign of a permalink. */
  private static String textOf(Element heading) {
    return SitePage.oneLine(heading.text().replaceFirst("[\u00b6\\p{Co}]$| #$", ""));
  }

  private static int lengthOf(String text) {
    return text.trim().chars().map(c -> c >= 0x2e80 ? 3 : 1).sum();
  }
}
