package fams.streaming;

import static org.junit.Assert.assertEquals;

import fams.site.FakeSite;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.Test;

/** Invariant: once a site has had an outside visitor, a day's public list has only pages that one has read on that day. */
public class PrivatePagesTest {
  private static final String INSIDE = "10.0.0.7";
  private static final String OUTSIDE = "203.0.113.7";

  private static String view(Calculation calculation, String address, String page) {
    return calculation.view(1, page).replaceFirst("\\S+", address);
  }

  private static void read(Calculation calculation, String address, String page) {
    calculation.batch(Collections.singletonList(view(calculation, address, page)));
  }

  private static String pagesOf(List<TopPages.Ranked> list) {
    return list.stream().map(entry -> entry.page).collect(Collectors.joining(" "));
  }

  private static String leading(Map<String, Integer> clicks, Set<String> readOutside, boolean hasOutsiders) {
    return clicks.keySet().stream().filter(page -> !hasOutsiders || readOutside.contains(page))
        .sorted((a, b) -> clicks.get(b) - clicks.get(a)).limit(Calculation.TOP).collect(Collectors.joining(" "));
  }

  @Test
  public void randomHistories() throws Exception {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      Calculation calculation = new Calculation("");
      boolean hasOutsiders = false;
      Set<String> readOutsideBefore = new TreeSet<>();
      for (; calculation.day < 3; calculation.day++) {
        Map<String, Integer> clicks = new TreeMap<>();
        Set<String> readOutside = new TreeSet<>();
        for (int step = 0; step < 12; step++) {
          String page = "/" + random.nextInt(6);
          boolean isOutside = random.nextInt(6) == 0;
          read(calculation, isOutside ? OUTSIDE : INSIDE, page);
          clicks.merge(page, 1, Integer::sum);
          if (isOutside) readOutside.add(page);
          hasOutsiders |= isOutside;
          if (random.nextBoolean()) calculation.restart("");
          Ranking ranking = calculation.ranking();
          assertEquals("seed " + seed, leading(clicks, readOutside, hasOutsiders), pagesOf(ranking.published));
          if (ranking.previousList == null || !hasOutsiders) continue;
          for (TopPages.Ranked entry : ranking.previousList.top) assertEquals("seed " + seed, true, readOutsideBefore.contains(entry.page));
        }
        readOutsideBefore = readOutside;
      }
    }
  }

  @Test
  public void onlyAPublicAddressIsOutside() {
    List<String> outside = Arrays.asList("203.0.113.7", "172.32.0.1", "100.128.0.1", "192.169.0.1", "2001:db8::7", "::ffff:203.0.113.7");
    List<String> all = new ArrayList<>(outside);
    all.addAll(Arrays.asList("10.1.2.3", "172.16.0.1", "172.31.9.9", "192.168.0.1", "127.0.0.1", "169.254.0.1", "100.64.0.1", "0.0.0.0"));
    all.addAll(Arrays.asList("::1", "fd00::7", "fe80::1", "::ffff:10.0.0.1", "pc7.example.com", "-", "a.b.c.d", "...", "::ffff:"));
    all.removeIf(address -> {
      Calculation calculation = new Calculation("");
      read(calculation, INSIDE, "/private");
      read(calculation, address, "/other");
      return pagesOf(calculation.ranking().published).contains("/private");
    });
    assertEquals(outside, all);
  }

  @Test
  public void neitherReadsNorListsAPageThatTheSiteRefusesToOutsiders() throws Exception {
    try (FakeSite server = new FakeSite()) {
      Calculation calculation = new Calculation("", server::reader);
      for (String path : Arrays.asList("/a", "/staff")) server.pages.put(path, FakeSite.html("<title>T" + path + "</title>"));
      calculation.batch(Arrays.asList(
          view(calculation, OUTSIDE, "/a"), view(calculation, INSIDE, "/staff"), "{\"page\":\"/staff\"}",
          view(calculation, OUTSIDE, "/staff").replace(" 200 ", " 403 ")));
      calculation.ranking();
      calculation.site.readDuePages(false);
      assertEquals("/a", pagesOf(calculation.ranking().published));
      assertEquals("{/staff=no outside visitor has read it}", calculation.ranking().selection.leftOut.toString());
      assertEquals(false, server.requests.contains("/staff"));
      calculation.day++;
      calculation.batch(Collections.emptyList());
      assertEquals("/a", pagesOf(calculation.ranking().previousList.top));
    }
  }

  @Test
  public void anIntranetForgetsAStrayVisitor() {
    Calculation calculation = new Calculation("");
    read(calculation, OUTSIDE, "/a");
    calculation.day++;
    calculation.clockMs += 31 * 86_400_000L;
    read(calculation, INSIDE, "/b");
    assertEquals("/b", pagesOf(calculation.ranking().published));
  }

  @Test
  public void aPageFromASnapshotWithoutAudiencesStaysUntilItsNextViewIsFromInside() throws Exception {
    String previous = "{'day':'2015-04-16','top':[{'rank':1,'page':'/y','popularity':1.0,'records':1,'clicks':1,'stay':0.0,'likes':0}]}";
    String text = "fams-popularity-3 1 1429272000000 0 2015-04-17\nO 0 0 5\nP 3 3 0 0 /staff\nP 2 2 0 0 /a\nY " + previous + "\nL 1 1429272000000 0\nEND\n";
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
    Calculation calculation = new Calculation("");
    calculation.start(SnapshotCodec.read(bytes.toByteArray()), "");
    read(calculation, OUTSIDE, "/b");
    read(calculation, INSIDE, "/staff");
    assertEquals("/a /b", pagesOf(calculation.ranking().published));
    assertEquals("/y", pagesOf(calculation.ranking().previousList.top));
  }
}
