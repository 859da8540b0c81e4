package fams.site;

import java.util.regex.Pattern;

/** The words by which sites commonly name a kind of page, in addresses and titles. Each is a hint, which other signs can outweigh. */
final class SiteWords {
  private static final Pattern THREAD = Pattern.compile("(?i)[/=?&](?:(?:view|show)?(?:topic|thread)|threads|discussion|post|article|questions?|tid|t)(?:[/=-][^/?]*|\\.php\\?.*|&.*)\\d|/t/[^/]+/\\d");
  private static final Pattern PROFILE = Pattern.compile("(?iu)/(?:(?:users?|members?|profiles?)/(?:[^/]*\\.)?\\d+(?:$|[/-])|u/[^/]+/?$|memberlist|member\\.php|space-uid-)|[/=](?:user|用户):");
  private static final Pattern LISTING = Pattern.compile(
      "(?iu)/(?:(?:tags?|tagged|categor(?:y|ies)|authors?|users?|members?|profiles?|search)(?:$|[/.?])|(?:archives?|page/\\d+|(?:19|20)\\d\\d(?:/\\d\\d){0,2})/?(?:index)?(?:\\.html)?$|viewforum|forumdisplay)");
  private static final Pattern NAMESPACE = Pattern.compile("[/=](?:Category|Special|File|Template|Talk|\\w+_talk|Kategorie|Spezial|Cat\u00e9gorie|分类|特殊):"
      + "|/[_+](?:history|source|diff|edit|dir|index|search)(?:$|[/?])");
  private static final Pattern ABOUT_TITLE = Pattern.compile(
      "(?iu)about(?: us| me| this \\w+)?|contact(?: us| me)?|privacy(?: policy)?|cookie policy|terms(?: of (?:use|service)| and conditions)?|imprint|legal notice|disclaimer|advertise|donate|subscribe"
          + "|impressum|kontakt|datenschutz\\S*|\u00fcber (?:uns|mich)|\u00e0 propos|mentions l\u00e9gales|关于(?:我们?|本站)?|联系(?:我们?|方式)|隐私政策|友情链接");
  private static final Pattern LISTING_TITLE = Pattern.compile(
      "(?iu)(?:all )?(?:search(?: results)?|archives?|tags?|categor(?:y|ies)|authors?|members|member ?list|site ?map|recent changes|搜索(?:结果)?|归档|标签|分类)(?:[:：].*)?"
          + "|search results for .*|(?:posts|articles) (?:tagged|by|about|in) .*");

  private SiteWords() {}

  static boolean isThread(String address) {
    return THREAD.matcher(address).find();
  }

  static boolean isProfile(String address) {
    return PROFILE.matcher(address).find();
  }

  static boolean isListing(String address) {
    return LISTING.matcher(address).find();
  }

  /** Of a wiki's categories, tools and other pages beside its articles. */
  static boolean isWikiNamespace(String address) {
    return NAMESPACE.matcher(address).find();
  }

  static boolean isAboutTitle(String title) {
    return ABOUT_TITLE.matcher(title).matches();
  }

  static boolean isListingTitle(String title) {
    return LISTING_TITLE.matcher(title).matches();
  }
}
