package fams.records;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Decides which page a URL names, and whether it counts. Immutable. */
public final class Pages {
  private static final Pattern SCRIPT = Pattern.compile("/|.*\\.(?:php|aspx?|jsp|cgi)");

  private final List<Glob> include;
  /** The patterns of `include` that name the end of a page, such as `/wiki/*.js`, and so mean a page whatever its extension. */
  private final List<Glob> includedEndings;
  /** The patterns of `include`. Beside others, one that matches every page only lets the remaining pages count. */
  private final List<Glob> chosen;
  private final List<Glob> exclude;
  private final List<Glob> hosts;
  private final Set<String> parameters;
  /** Instead of `parameters`, for the root and for paths such as /viewtopic.php. */
  private final Set<String> scriptParameters;
  private final Set<String> staticExtensions;
  private final Substrings crawlers;

  Pages(Function<String, List<String>> rules) {
    include = globs(rules.apply("include"));
    includedEndings = globs(rules.apply("include").stream().filter(pattern -> !pattern.endsWith("*")).collect(Collectors.toList()));
    chosen = globs(rules.apply("include").stream().filter(pattern -> include.size() == 1 || !pattern.matches("/?\\*+")).collect(Collectors.toList()));
    exclude = globs(rules.apply("exclude"));
    hosts = globs(rules.apply("hosts"));
    scriptParameters = new HashSet<>(rules.apply("scriptParameters"));
    parameters = new HashSet<>(rules.apply("parameters"));
    staticExtensions = new HashSet<>(rules.apply("staticExtensions"));
    crawlers = new Substrings(rules.apply("crawlers").stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).collect(Collectors.toList()));
  }

  private static List<Glob> globs(List<String> patterns) {
    return patterns.stream().map(pattern -> new Glob(UrlText.pattern(pattern))).collect(Collectors.toList());
  }

  PageView viewOf(Request request) {
    int status = request.status;
    if (!request.isGet) return PageView.skipped(Skip.METHOD);
    if (OwnRequests.include(request)) return PageView.skipped(Skip.OWN_REQUEST);
    if (!countsHostOf(request)) return PageView.skipped(Skip.HOST);
    // A 304 shows the page from the browser's cache.
    if (status / 100 != 2 && status != 304) return PageView.skipped(status / 100 == 3 ? Skip.REDIRECT : Skip.ERROR);
    String page = pageOf(request.target);
    if (page == null) return PageView.skipped(Skip.ERROR);
    Skip skip = isStatic(page) && !anyMatches(includedEndings, page.getBytes(StandardCharsets.UTF_8)) ? Skip.STATIC : skipOf(page);
    if (skip == null && request.userAgent != null && crawlers.occursInLine(request.userAgent, 0, request.userAgent.length)) skip = Skip.CRAWLER;
    return skip == null ? PageView.of(page, 1, 0, 0, request.timeMs) : PageView.skipped(skip);
  }

  boolean countsHostOf(Request request) {
    return hosts.isEmpty() || anyMatches(hosts, request.virtualHost().getBytes(StandardCharsets.UTF_8));
  }

  /** Whether a page that other rules have counted stays out of all lists. */
  public boolean hides(String page) {
    return skipOf(page) != null;
  }

  /** By `exclude` alone. @param address from {@link #addressOf} */
  public boolean excludes(String address) {
    return matchesAddress(exclude, address);
  }

  /** Whether `include` names the page, so that it is listed even if it is no article. @param address from {@link #addressOf} */
  public boolean chooses(String address) {
    return matchesAddress(chosen, address);
  }

  private boolean matchesAddress(List<Glob> globs, String address) {
    byte[] bytes = address.getBytes(StandardCharsets.UTF_8);
    return anyMatches(globs, bytes) || anyMatches(globs, pageOf(bytes).getBytes(StandardCharsets.UTF_8));
  }

  /** Spells the path of a URL like that of a page, and keeps its whole query, which may be null. */
  public static String addressOf(String path, String query) {
    byte[] bytes = ('/' + path).getBytes(StandardCharsets.UTF_8);
    return UrlText.path(bytes, 0, bytes.length) + (query == null || query.isEmpty() ? "" : '?' + query);
  }

  /** Returns null if the target is neither a path nor an absolute URL. */
  String pageOf(byte[] target) {
    int end = UrlText.indexOf(target, 0, target.length, '#');
    int query = UrlText.indexOf(target, 0, end, '?');
    int start = UrlText.indexOf(target, 0, query, '/');
    if (start > 0) {
      if (start + 1 >= query || target[start - 1] != ':' || target[start + 1] != '/') return null;
      start = UrlText.indexOf(target, start + 2, query, '/');
    } else if (query == 0) return null;
    String path = start == query ? "/" : UrlText.path(target, start, query);
    if (query == end) return path;
    Set<String> names = !scriptParameters.isEmpty() && SCRIPT.matcher(path).matches() ? scriptParameters : parameters;
    return names.isEmpty() ? path : path + keptQuery(target, query + 1, end, names);
  }

  /** Sorted by name. Of a repeated parameter, the last counts, as in PHP. */
  private static String keptQuery(byte[] target, int from, int to, Set<String> names) {
    Map<String, String> kept = new TreeMap<>();
    for (int start = from, end; start < to; start = end + 1) {
      end = UrlText.indexOf(target, start, to, '&');
      int equals = UrlText.indexOf(target, start, end, '=');
      String name = UrlText.parameter(target, start, equals);
      if (equals + 1 < end && names.contains(name)) kept.put(name, name + '=' + UrlText.parameter(target, equals + 1, end));
    }
    return kept.isEmpty() ? "" : '?' + String.join("&", kept.values());
  }

  /** Returns null if the page counts. A pattern can match the path, or the path with its parameters. */
  Skip skipOf(String page) {
    // A character has at most three bytes.
    if (include.isEmpty() && exclude.isEmpty() && 3 * page.length() <= PageView.MAX_PAGE_BYTES) return null;
    byte[] bytes = page.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > PageView.MAX_PAGE_BYTES) return Skip.TOO_LONG;
    return (include.isEmpty() || anyMatches(include, bytes)) && !anyMatches(exclude, bytes) ? null : Skip.EXCLUDED;
  }

  private static boolean anyMatches(List<Glob> globs, byte[] page) {
    int pathLength = UrlText.indexOf(page, 0, page.length, '?');
    for (Glob glob : globs) if (glob.matches(page, pathLength) || pathLength < page.length && glob.matches(page, page.length)) return true;
    return false;
  }

  private boolean isStatic(String page) {
    // A servlet container appends its session after a semicolon.
    int end = 0;
    while (end < page.length() && page.charAt(end) != '?' && !page.startsWith(";jsessionid=", end)) end++;
    int dot = page.lastIndexOf('.', end);
    return dot >= 0 && staticExtensions.contains(page.substring(dot + 1, end).toLowerCase(Locale.ROOT));
  }
}
