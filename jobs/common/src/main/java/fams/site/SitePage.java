package fams.site;

/** What the site has said about a page. No text has a tab or a line break. Immutable. */
public final class SitePage {
  public static final String HOME = "the home page";
  static final int MAX_LINE = 200;

  /** Why the public list leaves the page out; empty if it does not. */
  public final String reason;
  /** The path and query to link to. */
  public final String address;
  /** Equal for all URLs of one entry. It differs from the address if the page names another host. */
  public final String canonical;
  public final String title;
  /** Of a refusal that an outage could explain, and otherwise 0. It is not saved. */
  final int status;
  final PageSigns signs;

  SitePage(String reason, String address, String canonical, String title, PageSigns signs) {
    this(reason, address, canonical, title, signs, 0);
  }

  private SitePage(String reason, String address, String canonical, String title, PageSigns signs, int status) {
    this.signs = signs;
    this.status = status;
    this.reason = reason;
    this.address = address;
    this.canonical = canonical;
    this.title = title;
  }

  static SitePage leftOut(String reason) {
    return leftOut(reason, 0);
  }

  static SitePage leftOut(String reason, int status) {
    return new SitePage(oneLine(reason), "", "", "", PageSigns.UNKNOWN, status == 403 || status == 404 ? status : 0);
  }

  /** At most 200 characters, and none that controls a terminal or reorders text. */
  static String oneLine(String text) {
    String line = text.replaceAll("[\\s\\p{Cc}\\u00a0\\u2028-\\u202e\\u2066-\\u2069\\ufeff]+", " ").trim();
    return line.codePointCount(0, line.length()) <= MAX_LINE ? line : line.substring(0, line.offsetByCodePoints(0, MAX_LINE - 1)) + '\u2026';
  }

  String toText() {
    return String.join("\t", reason, address, canonical, title);
  }
}
