package fams.site;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import fams.records.Records;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.After;
import org.junit.Test;

/** Which pages are articles, and what their own titles are. */
public class ArticlesTest {
  private static final String SENTENCE = "<p>The fans stayed at full speed for the whole of the first night.</p>";
  private static final String TEXT = SENTENCE + SENTENCE + SENTENCE;
  private static final String ROWS = "<table>" + repeat(5, "<tr><td><a href=/n/#>The subject of thread #</a> by <a href=/members/#>Somebody Else</a><td><time>Monday</time>") + "</table>";
  private static final String EXCERPTS = repeat(3, "<article><time>Monday</time><h2><a href=/n/#>Post #</a></h2>" + TEXT + "</article>");
  private static final String LINKS = "a listing: it consists of links to other pages";
  private static final String IN_MENU = "navigation: it is in the home page's menu";
  private final FakeSite server = new FakeSite();
  private final List<String> paths = new ArrayList<>();

  public ArticlesTest() throws IOException {}

  @After
  public void stop() {
    server.close();
  }

  private static String repeat(int count, String markup) {
    return IntStream.range(0, count).mapToObj(i -> markup.replace("#", String.valueOf(i))).collect(Collectors.joining());
  }

  private static String jsonLd(String json) {
    return "<script type=application/ld+json>" + json.replace('\'', '"') + "</script>";
  }

  private static String meta(String property, String content) {
    return "<meta property=" + property + " content='" + content + "'>";
  }

  private void page(String path, String title, String markup) {
    server.pages.put(path.split("\\?")[0], FakeSite.html("<title>" + title + "</title>" + markup));
    if (!paths.contains(path)) paths.add(path);
  }

  private void articles(String markup) {
    for (int i = 0; i < 6; i++) page("/n/" + i, "Post " + i, markup + TEXT);
  }

  private Site read() {
    Site site = server.reader(Collections.emptyList());
    site.want(Collections.emptyList(), paths, false);
    site.readDuePages(false);
    return site;
  }

  private static String outcome(Site site, String path, String rules) {
    SitePage page = site.pageAt(path, Records.rules(rules).pages::chooses);
    return page.reason.isEmpty() ? page.title : page.reason;
  }

  /** The next calculator must agree before it has read anything. */
  private String outcome(String path) {
    Site site = read();
    assertEquals(outcome(site, path, ""), outcome(server.reader(site.save()), path, ""));
    return outcome(site, path, "");
  }

  /** Each case is the outcome, a path, a title and markup. */
  private void assertOutcomes(String[][] cases) {
    for (String[] one : cases) {
      page(one[1], one[2], one[3]);
      assertEquals(Arrays.toString(one), one[0], outcome(one[1]));
      paths.remove(one[1]);
    }
  }

  @Test
  public void removesTheNameThatTheHomePageShows() {
    String[][] cases = {
      {"Notes", "Kafka - a review | Notes", "Kafka - a review"},
      {"Notes – Small servers", "Disks – Notes", "Disks"},
      {"Notes – Small servers", "Disks – Notes – Small servers", "Disks"},
      {"Notes — Index", "Notes — Disks: a list", "Disks: a list"},
      {"start [Notes]", "[Solved] Disks [Notes]", "[Solved] Disks"},
      {"Notes", "[Notes] Disks", "Disks"},
      {"机房笔记_首页", "今日热点_机房笔记", "今日热点"},
      {"Notes", "Notes: five years on :: Notes", "Notes: five years on"},
      {"Notes", "Notes turns five", "Notes turns five"},
      {"Notes", "Foot-Notes", "Foot-Notes"},
      {"Welcome", "Kafka - a review", "Kafka - a review"},
    };
    for (String[] one : cases) {
      page("/", one[0], "");
      assertOutcomes(new String[][] {{one[2], "/a", one[1], ""}});
    }
  }

  @Test
  public void removesTheNameThatThePageOrTheOtherTitlesShow() {
    assertOutcomes(new String[][] {
      {"Disks", "/a", "Disks · Notes", meta("og:site_name", "Notes")},
      {"Disks", "/a", "Disks · Notes", meta("og:site_name", "Notes") + meta("og:title", "Notes")},
    });
    for (int i = 0; i < 4; i++) page("/n/" + i, "Post " + i + " - Notes", "");
    assertOutcomes(new String[][] {
      {"Disks", "/a", "Disks - Notes", ""},
      {"Disks", "/a", "Disks - Hardware - Notes", "<h1><a href=/>Notes</a></h1><h2>Disks</h2>"},
      {"Disks - a review", "/a", "Disks - a review - Notes", "<h1>Disks - a review</h1><h2>Disks</h2>"},
      {"Spare disks", "/wiki.php?id=rack:spare_disks", "rack:spare_disks - Notes", "<h1>Spare disks</h1>"},
    });
  }

  @Test
  public void removesWhatOnlyTheThreadsShareUnlessTheHeadingHasIt() {
    for (int i = 0; i < 4; i++) {
      page("/topic/" + i, "Post " + i + " - Topic - Notes", "");
      page("/b/" + i, "Board " + i + " - Notes", "");
    }
    assertOutcomes(new String[][] {
      {"Disks", "/topic/7", "Disks - Topic - Notes", ""},
      {"Off - Topic", "/topic/7", "Off - Topic - Notes", "<h1>Off - Topic</h1>"},
    });
  }

  @Test
  public void keepsTheNameOfASeries() {
    for (int i = 0; i < 4; i++) page("/n/" + i, "Our rack: part " + i, "<h1>Our rack: part " + i + "</h1>");
    assertEquals("Our rack: part 1", outcome("/n/1"));
  }

  @Test
  public void leavesOutWhatSaysThatItIsNoArticle() {
    assertOutcomes(new String[][] {
      {"not an article: its schema.org type is CollectionPage", "/a", "T", meta("og:type", "article") + jsonLd("{'@graph':[{'@type':['WebPage','CollectionPage']}]}") + TEXT},
      {"not an article: its schema.org type is ProfilePage", "/a", "T", "<body itemtype=https://schema.org/ProfilePage>" + TEXT},
      {"not an article: its og:type is profile", "/a", "T", meta("og:type", "profile") + TEXT},
      {"a listing: its body has the class archive", "/topic/7", "T", "<body class='wide archive'>" + TEXT},
      {LINKS, "/a", "T", "<h1>T</h1>" + SENTENCE + ROWS},
      {LINKS, "/a", "T", "<ul>" + repeat(3, "<li><time>Monday</time> <a href=/n/#>ZFS</a>") + "</ul>"},
      {LINKS, "/a", "T", jsonLd("[{'@type':'BlogPosting'},{'@type':'BlogPosting'}]") + EXCERPTS + "<aside>" + TEXT + TEXT + TEXT + "</aside>"},
      {LINKS, "/a", "T", "<h1>T</h1>" + repeat(3, "<h2><a href=/n/#>Post #</a></h2><h4>Monday</h4>" + TEXT)},
      {"a listing: by its address", "/tag/disks", "T", TEXT + TEXT + TEXT + EXCERPTS + "<p>Page 1"},
      {"a listing: by its address", "/tag/disks", "T", "<article><h2><a href=/n/1>Post</a></h2><time>Monday</time>" + TEXT + "</article>"},
      {"not an article: by its address", "/wiki/Category:Disks", "T", TEXT},
      {"not an article: by its address", "/disks/_history/", "T", TEXT},
      {"a listing: by its title", "/a", "Search", "<form><input></form>"},
      {"a profile: by its address", "/members/7", "T", "Joined <time>Monday</time>"},
      {"not an article: by its title", "/a", "关于我们", TEXT},
    });
  }

  @Test
  public void keepsAPageInDoubt() {
    String posts = repeat(4, "<div><h4><a href=/members/#>Member number #</a></h4>" + SENTENCE + "</div>");
    assertOutcomes(new String[][] {
      {"T", "/a", "T", "<img src=a.png>"},
      {"T", "/a", "T", jsonLd("{'@type':") + jsonLd("") + "<body class=category-disks>"},
      {"T", "/a", "T", meta("og:type", "website")},
      {"T", "/a", "T", posts},
      {"T", "/a", "T", "<h1>T</h1>" + TEXT + ROWS},
      {"T", "/a", "T", "<h1>T</h1>" + repeat(3, "<h3><a href=/n/#>Post #</a></h3>" + SENTENCE) + "<h2>Results</h2>" + TEXT},
      {"T", "/a", "T", "<h1>T</h1><time>Monday</time>" + EXCERPTS},
      {"T", "/a", "T", jsonLd("{'@type':'NewsArticle'}") + EXCERPTS},
      {"T", "/a", "T", "<h1>T</h1>Any ideas?<h3>Similar threads</h3>" + ROWS},
      {"T", "/a", "T", "<h1>T</h1>Any ideas?<div class=related-posts>" + EXCERPTS + "</div>"},
      {"T", "/topic/7", "T", "Any ideas?" + ROWS},
      {"T", "/category/disks/a", "T", "<time>Monday</time>"},
      {"T", "/user/quickstart", "T", "<div class=with-sidebar>" + TEXT + "</div>"},
      {"T", "/archives/1234", "T", ""},
      {"Search", "/a", "Search", TEXT},
      {"Contact", "/a", "Contact", "<time>Monday</time>"},
      {"About our rack", "/a", "About our rack", ""},
    });
  }

  @Test
  public void ogTypeWebsiteCountsIfTheSameSoftwareMarksItsArticles() {
    articles(meta("og:type", "article"));
    assertOutcomes(new String[][] {
      {"not an article: its og:type is website", "/a", "T", meta("og:type", "website") + TEXT},
      {"T", "/a", "T", meta("og:type", "website") + "<meta name=generator content=Wiki>" + TEXT},
    });
  }

  @Test
  public void aPageWithoutTextIsNoArticleIfTheOthersHaveDates() {
    articles("");
    assertOutcomes(new String[][] {{"T", "/a", "T", "No threads yet"}});
    articles("<time>Monday</time>");
    assertOutcomes(new String[][] {{"not an article: it has no text or date of its own", "/a", "T", "No threads yet"}, {"T", "/a", "T", TEXT}});
  }

  @Test
  public void leavesOutTheMenusPagesUnlessTheyAreArticles() {
    articles("");
    page("/", "Home", "<ul id=main-menu><li><a href=jobs>Jobs</a><li><a href=/new>New</a><li><a href=/about>About</a><li><a href=/both>Both</a></ul>"
        + "<article><header><a href=/teased>Teased</a></header><a href=/both>Both</a></article><footer><a href=/shop/index.html>Shop</a></footer>");
    assertOutcomes(new String[][] {
      {IN_MENU, "/jobs/", "T", TEXT},
      {IN_MENU, "/shop/", "T", meta("og:type", "article") + TEXT},
      {"not an article: by its title", "/about", "About", jsonLd("{'@type':'Article'}")},
      {"T", "/new", "T", "<time>Monday</time>"},
      {"T", "/both", "T", ""},
      {"T", "/teased", "T", ""},
    });
    for (String home : Arrays.asList("<header><h1><a href=/>Home</a></h1><a href=/jobs/>Jobs</a></header>", "<aside><nav><a href=/jobs/>Jobs</a></nav></aside>")) {
      page("/", "Home", home);
      assertOutcomes(new String[][] {{IN_MENU, "/jobs/", "T", TEXT}});
    }
    page("/", "Home", "<nav>" + repeat(6, "<a href=/n/#>Post #</a>") + "</nav>");
    assertEquals("Post 1", outcome("/n/1"));
  }

  @Test
  public void includeOverridesTheKindButNotNoindex() {
    page("/", "Notes", "");
    page("/about", "About - Notes", "");
    page("/draft", "Draft", "<meta name=robots content=noindex>");
    Site site = read();
    for (String patterns : Arrays.asList("'/about'", "'*','/ab*'", "'*'")) assertEquals("About", outcome(site, "/about", ",'include':[" + patterns + "]"));
    assertEquals("not an article: by its title", outcome(site, "/about", ",'include':['*','/jobs']"));
    assertEquals("noindex", outcome(site, "/draft", ",'include':['/draft']"));
  }

  @Test
  public void opensThePagesThatAnEarlierReleaseSaved() {
    Site site = server.reader(Arrays.asList(server.origin + "\tthe home page\t\t\tNotes\t/", server.origin + "\t\t/a\t/a\tDisks - Notes\t/a"));
    assertEquals("Disks", outcome(site, "/a", ""));
  }

  @Test
  public void anyMarkupGivesATitleOrAReason() {
    String[] parts = {"<nav>", "</nav>", "<main>", "<aside>", "<h1>", "</h1>", "<h2>", "<a href=/n/1>", "<a href=?>", "<a href='//['>", "</a>", "<table>", "<td>", "<svg>", "<frameset>",
      "<div class=menu>", "</div>", "<time>", "<template>", "<button>", "Related", "A", " - ", "[", "]", "\t", SENTENCE, ROWS, EXCERPTS};
    Random random = new Random(1);
    for (int run = 0; run < 100; run++) {
      for (String path : Arrays.asList("/", "/A"))
        page(path, "A" + random.ints(4, 21, 26).mapToObj(i -> parts[i]).collect(Collectors.joining()), random.ints(20, 0, parts.length).mapToObj(i -> parts[i]).collect(Collectors.joining()));
      Site site = read();
      assertEquals("run " + run, Arrays.asList(null, null), Arrays.asList(site.failureAt("/"), site.failureAt("/A")));
      assertTrue("run " + run, !outcome(server.reader(site.save()), "/A", "").isEmpty());
    }
  }
}
