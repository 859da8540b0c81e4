package fams.site;

import fams.records.OwnRequests;
import fams.records.Pages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.jsoup.parser.Tag;

/** Takes the title and the canonical address from a page, and decides whether it is public. */
final class HtmlPage {
  static final Pattern NOINDEX = Pattern.compile("(?i)\\bnoindex\\b|(?:^|,)\\s*+none\\b");
  static final String XHTML = "application/xhtml+xml";
  private static final int MAX_ADDRESS_LENGTH = 1024;
  private static final Pattern CHARSET = Pattern.compile("(?i)charset=[\"']?(\\p{Alnum}[\\w-]*)");
  /** Browsers decode each of these charsets as its superset, and pages rely on that. */
  private static final String[][] SUPERSETS = {
    {"GB2312", "GB18030"}, {"GBK", "GB18030"}, {"ISO-8859-1", "windows-1252"}, {"US-ASCII", "windows-1252"}, {"Shift_JIS", "windows-31j"}, {"EUC-KR", "x-windows-949"},
    {"Big5", "Big5-HKSCS"},
  };
  private static final Pattern HOME = Pattern.compile("(?i)/(?:(?:index|default)\\.\\w+)?");
  private static final String LOGIN_WORDS = "(?:log[-_ ]?[io]n|sign[-_ ]?(?:in|up)|register|anmelden|connexion|(?:用户|会员)?(?:登录|登入|注册)|提示信息|ログイン|вход)";
  private static final Pattern LOGIN_URL = Pattern.compile("(?iu)[/=](?:wp-)?(?:" + LOGIN_WORDS + "|auth|sso|logging)(?:$|[/.?&])");
  private static final Pattern LOGIN_PATH = Pattern.compile("(?iu)(?:/(?:users?|accounts?|auth|admin))?/(?:wp-)?" + LOGIN_WORDS + "(?:/|\\.\\w+)?");
  private static final Pattern LOGIN_TITLE = Pattern.compile("(?iu)(?:please |user |members? )?" + LOGIN_WORDS + "(?: to .*| required)?");
  private static final Pattern NOT_FOUND_TITLE = Pattern.compile("(?iu)(?:error )?(?:404:? )?(?:(?:page |post )?not found|seite nicht gefunden|(?:页面|文章)(?:不存在|未找到)|未找到页面)");
  /** A longer delay ends a session, and does not move the page. */
  private static final Pattern REFRESH = Pattern.compile("\\s*+\\d\\s*+[;,]\\s*+\\S");
  private static final Pattern SESSION_PARAMETER = Pattern.compile("(?i)(?:sid|phpsessid|jsessionid)=\\w{16,}");
  private static final Pattern PAGING_PARAMETER = Pattern.compile("(?:page|start)=\\d+");

  private HtmlPage() {}

  /** @param url after all redirects. @param isRoot whether the request was for `/`, whose menu is needed */
  static SitePage read(byte[] body, String contentType, URL url, boolean isRedirected, boolean isRoot) throws IOException {
    Document document = parse(body, contentType, url);
    String title = titleOf(document);
    URL canonical = canonicalOf(document, url);
    boolean isHere = canonical.getHost().equalsIgnoreCase(url.getHost());
    String address = isHere ? firstPageOf(canonical, url) : addressOf(url);
    boolean isHidden = document.select("meta[name=robots]").stream().anyMatch(meta -> NOINDEX.matcher(meta.attr("content")).find());
    if (isHome(address) || isHome(addressOf(url))) return new SitePage(SitePage.HOME, "", "", isHome(address) ? title : "", signsOf(document, url, address, title, isRoot));
    if (isLogin(document, title, addressOf(url), isRedirected)) return SitePage.leftOut("a login page");
    // Discuz! answers 200 for a deleted thread.
    if (document.selectFirst("#messagetext.alert_error, #messagetext.alert_info") != null) return SitePage.leftOut("a notice of the forum");
    if (isHidden) return SitePage.leftOut("noindex");
    if (hasPart(title, NOT_FOUND_TITLE) || hasPart(SitePage.oneLine(document.title()), NOT_FOUND_TITLE)) return SitePage.leftOut("not found, by its title");
    if (isRefreshed(document)) return SitePage.leftOut("redirects with a refresh tag");
    if (title.isEmpty()) return SitePage.leftOut("no title");
    String key = isHere ? address : SiteClient.encoded(canonical.getHost()) + addressOf(canonical);
    if (Math.max(address.length(), key.length()) > MAX_ADDRESS_LENGTH) return SitePage.leftOut("its address is too long");
    return new SitePage("", address, key, title, signsOf(document, url, address, title, isRoot));
  }

  private static PageSigns signsOf(Document document, URL url, String address, String title, boolean withMenu) {
    List<String> own = Arrays.asList(address, addressOf(url));
    return PageSigns.of(document, address, title, withMenu, link -> {
      try {
        URL target = SiteClient.resolve(url, link.absUrl("href"));
        String other = target.getHost().equalsIgnoreCase(url.getHost()) ? firstPageOf(target, url) : null;
        return own.contains(other) ? null : other;
      } catch (MalformedURLException e) {
        return null;
      }
    });
  }

  /** The content of the first tag with this name or property; empty if there is none. */
  static String meta(Document document, String name) {
    return SitePage.oneLine(document.select("meta[property=" + name + "], meta[name=" + name + "]").attr("content"));
  }

  static boolean isHome(String address) {
    return HOME.matcher(address).matches();
  }

  /** As in a browser, a byte order mark wins over the header, and that over the document. */
  private static Document parse(byte[] body, String contentType, URL url) throws IOException {
    boolean isXml = contentType.toLowerCase(Locale.ROOT).startsWith(XHTML);
    String named = charsetIn(contentType);
    Document document = parse(body, named, url, isXml);
    // jsoup looks for the tag only in the first 5 kB. Markup that could be read as ASCII is not UTF-16, whatever it says.
    if (named == null && document.charset().equals(StandardCharsets.UTF_8))
      named = document.select("meta[charset], meta[http-equiv=content-type]").stream()
          .map(meta -> charsetIn(meta.hasAttr("charset") ? "charset=" + meta.attr("charset").trim() : meta.attr("content")))
          .filter(name -> name != null && !name.startsWith("UTF-16")).findFirst().orElse(null);
    String charset = named == null ? document.charset().name() : named;
    for (String[] pair : SUPERSETS) if (charset.equals(pair[0]) && Charset.isSupported(pair[1])) charset = pair[1];
    return charset.equals(document.charset().name()) ? document : parse(body, charset, url, isXml);
  }

  private static Document parse(byte[] body, String charset, URL url, boolean isXml) throws IOException {
    Parser parser = Parser.htmlParser();
    // In XHTML, any element can close itself.
    if (isXml) parser.tagSet().onNewTag(tag -> tag.set(Tag.SelfClose));
    return Jsoup.parse(new ByteArrayInputStream(body), charset, url.toString(), parser);
  }

  /** The canonical name; null if there is none that Java knows. */
  private static String charsetIn(String contentType) {
    Matcher matcher = CHARSET.matcher(contentType);
    return matcher.find() && Charset.isSupported(matcher.group(1)) ? Charset.forName(matcher.group(1)).name() : null;
  }

  private static String titleOf(Document document) {
    String shared = meta(document, "og:title");
    // Stray markup in the head moves the title to the body.
    Element title = document.selectFirst("title:not(svg title)");
    return (shared.isEmpty() || shared.equals(meta(document, "og:site_name"))) && title != null ? SitePage.oneLine(title.text()) : shared;
  }

  /** A link in the body can come from a forum's user. */
  private static URL canonicalOf(Document document, URL url) {
    try {
      URL canonical = SiteClient.resolve(url, document.head().select("link[rel=canonical]").attr("abs:href"));
      return canonical.getProtocol().startsWith("http") ? canonical : url;
    } catch (MalformedURLException e) {
      return url;
    }
  }

  private static String addressOf(URL url) {
    String query = url.getQuery() == null ? null : SiteClient.encoded(url.getQuery()).replaceAll("&?" + OwnRequests.PARAMETER, "");
    return Pages.addressOf(url.getPath(), query);
  }

  /** Discourse and phpBB give each page of a thread its own canonical address. A page number stays if it was requested, or if it alone names the page. */
  private static String firstPageOf(URL canonical, URL url) {
    String[] parts = addressOf(canonical).split("\\?", 2);
    if (parts.length == 1) return parts[0];
    List<String> kept = new ArrayList<>(Arrays.asList(parts[1].split("&")));
    List<String> requested = Arrays.asList(String.valueOf(url.getQuery()).split("&"));
    kept.removeIf(parameter -> SESSION_PARAMETER.matcher(parameter).matches());
    if (kept.size() > 1 || addressOf(url).startsWith(parts[0] + '/'))
      kept.removeIf(parameter -> PAGING_PARAMETER.matcher(parameter).matches() && !requested.contains(parameter));
    return kept.isEmpty() ? parts[0] : parts[0] + '?' + String.join("&", kept);
  }

  /** The browser goes on to the target, which has its own line in the log. */
  private static boolean isRefreshed(Document document) {
    return document.select("meta[http-equiv=refresh]:not(noscript meta)").stream().anyMatch(meta -> REFRESH.matcher(meta.attr("content")).lookingAt());
  }

  /** Sites join a page's title and their own name with a separator. */
  private static boolean hasPart(String title, Pattern pattern) {
    return Arrays.stream(title.split(" [-|:\u00b7\u2013\u2014\u2022\u2039]+ ")).anyMatch(part -> pattern.matcher(part).matches());
  }

  /** A password field alone is no proof: many forums have one on every page. */
  private static boolean isLogin(Document document, String title, String address, boolean isRedirected) {
    boolean hasLoginUrl = LOGIN_URL.matcher(address).find();
    boolean hasLoginTitle = hasPart(title, LOGIN_TITLE);
    if (LOGIN_PATH.matcher(address).matches() || isRedirected && (hasLoginUrl || hasLoginTitle)) return true;
    if (document.selectFirst("input[type=password]") == null) return false;
    // WordPress asks for post_password in place of a protected post, and phpBB has its form in place of a private topic.
    if (hasLoginUrl || hasLoginTitle || document.selectFirst("input[name=post_password], body#phpbb form#login") != null) return true;
    Element rest = document.body().clone();
    rest.select("label, button, a, h1, h2, nav, header, footer").remove();
    return !rest.hasText();
  }
}
