package fams.site;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** What is known about the site's leading pages, and when to read each again. No lock is held during a request. */
public final class Site {
  private static final long PAUSE_MS = 500;
  private static final int TIMEOUT_MS = 10_000;
  /** Leaves two of the five minutes in which a deleted page must leave the list. */
  private static final long LISTED_MS = 180_000;
  private static final long LEFT_OUT_MS = 300_000;
  private static final long RESERVE_MS = 1_800_000;
  private static final long RETRY_MS = 60_000;
  private static final int MAX_PAGES = 2000;
  private static final int MAX_SAVED_CHARS = 100_000;

  public final String origin;
  private final SiteClient client;
  private final LongSupplier clockMs;
  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private Set<String> listed = Collections.emptySet();
  private Set<String> wanted = Collections.emptySet();
  private long failedMs = Long.MIN_VALUE;
  private volatile boolean marksRequests;
  /** Of the last maintenance page, or null. It also gives away a page that is read for the first time. */
  private volatile String outageTitle;
  /** Null after a page has been read. */
  private SiteTemplate template;

  private static final class Entry {
    /** Null until the site has answered. */
    SitePage page;
    /** Of the last attempt, or null. */
    String failure;
    /** Null until this process has tried. */
    Long triedMs;
    Long answeredMs;
    /** Of the first failure since the last answer. */
    long failingSinceMs;
  }

  Site(String origin, SiteClient client, LongSupplier clockMs, List<String> saved) {
    this.origin = origin;
    this.client = client;
    this.clockMs = clockMs;
    for (String line : saved) {
      String[] fields = line.split("\t", 7);
      if (fields.length < 6 || !fields[0].equals(origin)) continue;
      // Releases before 0.11.0 saved no signs.
      entryOf(fields[5]).page = new SitePage(fields[1], fields[2], fields[3], fields[4], fields.length == 7 ? PageSigns.parse(fields[6]) : PageSigns.UNKNOWN);
    }
  }

  /** @param saved from {@link #save} */
  public Site(String origin, List<String> saved) {
    this(origin, new SiteClient(origin, PAUSE_MS, TIMEOUT_MS), () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), saved);
  }

  /**
   * With its own title. Null if the site has not yet answered for the page.
   * @param isChosen whether the inventory names a path or an address, which then need not be an article
   */
  public synchronized SitePage pageAt(String path, Predicate<String> isChosen) {
    SitePage page = publicPageAt(path);
    if (page == null || !page.reason.isEmpty()) return page;
    if (template == null) template = new SiteTemplate(known("/"), publicPages());
    String reason = isChosen.test(path) || isChosen.test(page.address) ? "" : template.whyNoArticle(page);
    return reason.isEmpty() ? new SitePage("", page.address, page.canonical, template.titleOf(page), page.signs) : SitePage.leftOut(reason);
  }

  private Collection<SitePage> publicPages() {
    Map<String, SitePage> byCanonical = new LinkedHashMap<>();
    for (String path : entries.keySet()) {
      SitePage page = publicPageAt(path);
      if (page != null && page.reason.isEmpty()) byCanonical.put(page.canonical, page);
    }
    return byCanonical.values();
  }

  private SitePage publicPageAt(String path) {
    if (!path.startsWith("/")) return SitePage.leftOut("not a path");
    if (HtmlPage.isHome(path)) return SitePage.leftOut(SitePage.HOME);
    SitePage page = known(path);
    SitePage home = known("/");
    if (page == null || home == null || !page.reason.isEmpty()) return page;
    // The root can redirect to the home page, and many sites answer any path or query with it.
    if (page.canonical.equals(home.canonical)) return SitePage.leftOut(SitePage.HOME);
    return page.title.equals(home.title) ? SitePage.leftOut("it has the title of the home page") : page;
  }

  /** Whether a page that moves up must be read again before it is shown. While the site fails, what is known must do. */
  public synchronized boolean isOutdated(String path) {
    Entry entry = entryOf(path);
    long nowMs = clockMs.getAsLong();
    return entry.failure == null && entry.answeredMs != null && nowMs - entry.answeredMs > LEFT_OUT_MS && failedMs < nowMs - RETRY_MS;
  }

  /** Why the last request for the page has failed, or null. */
  public synchronized String failureAt(String path) {
    return entries.containsKey(path) ? entries.get(path).failure : null;
  }

  /** @param candidates best first */
  public synchronized void want(Collection<String> listedPages, Collection<String> candidates, boolean marks) {
    listed = new LinkedHashSet<>(listedPages);
    wanted = new LinkedHashSet<>(listed);
    if (!candidates.isEmpty()) wanted.add("/");
    for (String path : candidates) if (path.startsWith("/") && !HtmlPage.isHome(path)) wanted.add(path);
    marksRequests = marks;
    if (entries.size() > MAX_PAGES) entries.keySet().retainAll(wanted);
  }

  /** The pages whose failures show that the site is down: the listed ones, or without a list all that were tried. */
  public synchronized List<String> neededPages() {
    List<String> pages = new ArrayList<>(listed.isEmpty() ? wanted : listed);
    pages.removeIf(path -> known(path) == null && failureAt(path) == null);
    return pages;
  }

  /** Lines for the snapshot, so that the next calculator has the titles even while the site is down. */
  public synchronized List<String> save() {
    List<String> lines = new ArrayList<>();
    int chars = 0;
    for (String path : wanted) {
      if (known(path) == null) continue;
      String line = origin + '\t' + known(path).toText() + '\t' + path + '\t' + known(path).signs.toText();
      chars += line.length();
      if (chars <= MAX_SAVED_CHARS) lines.add(line);
    }
    Collections.sort(lines);
    return lines;
  }

  /** Reads the pages that are due. Listed pages need a thread of their own, so that slow ones among the others cannot delay them. */
  public void readDuePages(boolean ofListed) {
    for (String path = takeDue(ofListed); path != null; path = takeDue(ofListed)) {
      try {
        record(path, read(path), null);
      } catch (IOException | RuntimeException | StackOverflowError e) {
        record(path, null, SitePage.oneLine(e.getClass() == IOException.class ? String.valueOf(e.getMessage()) : e.getClass().getSimpleName() + ": " + e.getMessage()));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  /** A proxy whose site is down can answer 403 or 404. It then does so for the home page too. */
  private SitePage read(String path) throws IOException, InterruptedException {
    SitePage page = client.read(path, marksRequests);
    boolean isSuspect = page.status != 0 && hadPage(path) && hadPage("/");
    if (isSuspect && (path.equals("/") || client.read("/", marksRequests).status == page.status)) throw new IOException("HTTP " + page.status + ", also for the home page");
    // A maintenance page can have status 200. It then replaces the title of every page.
    String other = hasNewTitle(path, page) || page.title.equals(outageTitle) ? pageToCompareWith(path) : null;
    if (other == null) return page;
    SitePage otherPage = client.read(other, marksRequests);
    if (!hasNewTitle(other, otherPage) || !otherPage.title.equals(page.title)) return page;
    outageTitle = page.title;
    throw new IOException("the title is \"" + page.title + "\", also for the home page");
  }

  private synchronized boolean hasNewTitle(String path, SitePage page) {
    return known(path) != null && !page.title.isEmpty() && !page.title.equals(known(path).title);
  }

  /** Null if there is none. */
  private synchronized String pageToCompareWith(String path) {
    if (path.equals("/")) return listed.stream().filter(this::hadPage).findFirst().orElse(null);
    return hadPage("/") ? "/" : null;
  }

  private synchronized boolean hadPage(String path) {
    return known(path) != null && !known(path).title.isEmpty();
  }

  private synchronized String takeDue(boolean ofListed) {
    String first = null;
    long firstMs = clockMs.getAsLong();
    for (String path : wanted) {
      if (listed.contains(path) != ofListed) continue;
      long dueMs = dueMs(entryOf(path), ofListed);
      if (dueMs >= firstMs) continue;
      first = path;
      firstMs = dueMs;
    }
    if (first != null) entryOf(first).triedMs = clockMs.getAsLong();
    return first;
  }

  private long dueMs(Entry entry, boolean isListed) {
    if (entry.triedMs == null) return Long.MIN_VALUE;
    if (entry.failure != null || entry.page == null || isListed && failedMs > entry.triedMs) return entry.triedMs + RETRY_MS;
    return entry.triedMs + (isListed ? LISTED_MS : entry.page.reason.isEmpty() ? RESERVE_MS : LEFT_OUT_MS);
  }

  private synchronized void record(String path, SitePage page, String failure) {
    template = null;
    if (page != null) {
      entryOf(path).page = page;
      entryOf(path).answeredMs = clockMs.getAsLong();
    }
    boolean isNewFailure = failure != null && entryOf(path).failure == null;
    entryOf(path).failure = failure;
    // The listed pages show whether one page fails or the whole site.
    if (isNewFailure) entryOf(path).failingSinceMs = failedMs = clockMs.getAsLong();
    else if (failure != null && failsAlone(path)) entryOf(path).page = null;
  }

  /** Whether most other listed pages have answered since it began to fail. Some sites answer 500 for a deleted page. */
  private boolean failsAlone(String path) {
    long sinceMs = entryOf(path).failingSinceMs;
    int majority = 0;
    for (String other : listed) {
      Entry entry = entryOf(other);
      if (!other.equals(path)) majority += entry.failure == null && entry.answeredMs != null && entry.answeredMs >= sinceMs ? 1 : -1;
    }
    return majority > 0;
  }

  private SitePage known(String path) {
    return entries.containsKey(path) ? entries.get(path).page : null;
  }

  private Entry entryOf(String path) {
    return entries.computeIfAbsent(path, key -> new Entry());
  }
}
