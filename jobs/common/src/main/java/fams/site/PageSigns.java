package fams.site;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** What one page says of its kind and of the site. {@link SiteTemplate} compares it with the other pages. Immutable. */
final class PageSigns {
  /** The strongest sign that the page is an article or a thread. The names are saved. */
  enum Content {
    NONE,
    TEXT,
    DATED,
    DECLARED
  }

  /** Keeps the page. */
  static final PageSigns UNKNOWN = new PageSigns("", Content.DECLARED, "", "", "", "", Collections.emptyList());
  private static final int FIELDS = 6;
  private static final int MAX_MENU_LINKS = 100;
  private static final int MIN_TEASERS = 3;
  /** About two sentences. A listing's description can be as long as MAX_DESCRIPTION, if its teasers are several times as long. */
  private static final int MIN_TEXT = 150;
  private static final int MAX_DESCRIPTION = 400;
  private static final int TEASERS_PER_TEXT = 3;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern ARTICLE_TYPE = Pattern.compile("\\w*(?:Article|Posting)|QAPage|Question|Recipe|HowTo|Review|Report|VideoObject|PodcastEpisode");
  private static final Pattern OTHER_TYPE = Pattern.compile("(?:Collection|SearchResults|Profile|About|Contact|Checkout)Page");
  private static final Pattern LISTING_CLASS = Pattern.compile("archive|search-results|(?:tag|author)-template");

  /** Why the page by itself is no article; empty if it may be one. */
  final String reason;
  final Content content;
  final String ogType;
  final String generator;
  final String siteName;
  /** See {@link Layout#heading}. */
  final String heading;
  /** Only for the home page. See {@link Layout#menu}. */
  final List<String> menu;

  private PageSigns(String reason, Content content, String ogType, String generator, String siteName, String heading, List<String> menu) {
    this.reason = reason;
    this.content = content;
    this.ogType = ogType;
    this.generator = generator;
    this.siteName = siteName;
    this.heading = heading;
    this.menu = menu;
  }

  /** @param document is changed. @param targetOf see {@link Layout} */
  static PageSigns of(Document document, String address, String title, boolean withMenu, Function<Element, String> targetOf) {
    List<String> types = schemaTypesOf(document);
    String ogType = HtmlPage.meta(document, "og:type").toLowerCase(Locale.ROOT);
    // A listing can describe each of its entries.
    boolean hasArticleType = types.stream().filter(type -> ARTICLE_TYPE.matcher(type).matches()).count() == 1;
    boolean isDeclared = hasArticleType || SiteWords.isThread(address) || ogType.equals("article") && !HtmlPage.meta(document, "article:published_time").isEmpty();
    // The heading that the home page's title has is the site's name, which belongs to the template.
    Layout layout = new Layout(document.body(), withMenu ? "" : title, targetOf);
    Content content = isDeclared ? Content.DECLARED : layout.isDated ? Content.DATED : layout.textLength >= MIN_TEXT ? Content.TEXT : Content.NONE;
    String reason = hasArticleType ? "" : declaredKindOf(document, types, ogType);
    if (reason.isEmpty() && !isDeclared) reason = apparentKindOf(address, layout, content);
    List<String> menu = layout.menu.stream().filter(link -> link.length() <= SitePage.MAX_LINE).limit(withMenu ? MAX_MENU_LINKS : 0).collect(Collectors.toList());
    return new PageSigns(reason, content, ogType, HtmlPage.meta(document, "generator"), HtmlPage.meta(document, "og:site_name"), layout.heading, menu);
  }

  private static String declaredKindOf(Document document, List<String> types, String ogType) {
    for (String type : types) if (OTHER_TYPE.matcher(type).matches()) return "not an article: its schema.org type is " + type;
    if (ogType.equals("profile")) return "not an article: its og:type is profile";
    for (String name : document.body().classNames()) if (LISTING_CLASS.matcher(name).matches()) return "a listing: its body has the class " + name;
    return "";
  }

  private static String apparentKindOf(String address, Layout layout, Content content) {
    if (SiteWords.isProfile(address)) return "a profile: by its address";
    if (SiteWords.isWikiNamespace(address)) return "not an article: by its address";
    if (content == Content.DATED) return "";
    if (layout.teasers >= MIN_TEASERS && layout.textLength <= Math.min(MAX_DESCRIPTION, layout.teaserLength / TEASERS_PER_TEXT))
      return "a listing: it consists of links to other pages";
    boolean hasLittleText = content == Content.NONE || layout.textLength < layout.teaserLength;
    return SiteWords.isListing(address) && hasLittleText ? "a listing: by its address" : "";
  }

  /** Of the page and its main items, from JSON-LD and microdata. */
  private static List<String> schemaTypesOf(Document document) {
    List<String> types = new ArrayList<>();
    for (Element element : document.select("html[itemtype], body[itemtype], main[itemtype]")) types.add(element.attr("itemtype"));
    for (Element script : document.select("script[type=application/ld+json]")) {
      try {
        addTypes(JSON.readTree(script.data()), types);
      } catch (IOException e) {
        // Search engines ignore invalid JSON-LD too, so sites do not notice it.
      }
    }
    return types.stream().map(type -> type.substring(type.lastIndexOf('/') + 1)).collect(Collectors.toList());
  }

  private static void addTypes(JsonNode node, List<String> types) {
    if (node == null) return;
    if (node.isTextual()) types.add(node.asText());
    else if (node.isArray()) node.forEach(item -> addTypes(item, types));
    else for (String key : Arrays.asList("@type", "@graph")) addTypes(node.get(key), types);
  }

  /** For {@link #parse}. */
  String toText() {
    List<String> fields = new ArrayList<>(Arrays.asList(reason, content.name(), ogType, generator, siteName, heading));
    fields.addAll(menu);
    return String.join("\t", fields);
  }

  static PageSigns parse(String text) {
    List<String> fields = Arrays.asList(text.split("\t", -1));
    return new PageSigns(fields.get(0), Content.valueOf(fields.get(1)), fields.get(2), fields.get(3), fields.get(4), fields.get(5), fields.subList(FIELDS, fields.size()));
  }
}
