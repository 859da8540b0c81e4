package fams.streaming;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import fams.records.Rules;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.Test;

public class RankingTest {
  private static final Weights WEIGHTS = new Weights(0.8, 0.8, 1);

  private static Ranking of(Map<String, Tally> pages, int top) {
    Totals totals = new Totals(new Snapshot(3, 0, "2026-11-23", SnapshotTest.offsets(1), SnapshotTest.offsets(9), pages, 2), new HotLists(Rules.DEFAULT, WEIGHTS, top, null));
    return new Ranking(totals.position(), totals.top(), totals.top(), null, null);
  }

  private static String sorted(Map<String, Tally> pages, int top) {
    return pages.entrySet().stream()
        .sorted((entry, other) -> {
          int order = Double.compare(WEIGHTS.popularity(other.getValue()), WEIGHTS.popularity(entry.getValue()));
          return order != 0 ? order : entry.getKey().compareTo(other.getKey());
        })
        .limit(top).map(entry -> "\n(" + entry.getKey() + "," + WEIGHTS.popularity(entry.getValue()) + ")").collect(Collectors.joining());
  }

  @Test
  public void computesPopularityFromTheWeights() {
    assertEquals(2.2, WEIGHTS.popularity(new Tally(1, 1, 500_000, 1)), 1e-12);
  }

  @Test
  public void ordersTiesByName() {
    Map<String, Tally> pages = new HashMap<>();
    for (String name : Arrays.asList("b", "a", "d", "c")) pages.put(name, new Tally(1, 1, 0, 0));
    pages.put("z", new Tally(1, 2, 0, 0));
    assertEquals("Time: 1970-01-01T00:00:01.000Z\n(z,1.6)\n(a,0.8)\n(b,0.8)", of(pages, 3).toLogText(1000));
  }

  @Test
  public void topPagesMatchAFullSort() {
    Random random = new Random(4);
    Map<String, Tally> pages = new HashMap<>();
    for (int i = 0; i < 2000; i++) pages.put("page" + i, new Tally(1, random.nextInt(30), random.nextInt(10) * 1_000_000L, random.nextInt(3) - 1));
    assertEquals("Time: 1970-01-01T00:00:00.000Z" + sorted(pages, 25), of(pages, 25).toLogText(0));
  }

  @Test
  public void topPagesStayCorrectAsPopularityRisesAndFalls() {
    Random random = new Random(5);
    Map<String, Tally> pages = new HashMap<>();
    TopPages top = new TopPages(WEIGHTS, 7);
    for (int i = 0; i < 20_000; i++) {
      String page = "page" + random.nextInt(i < 10_000 ? 400 : 60);
      // In the second half popularity mostly falls, so top pages drop below pages that were never tracked.
      Tally change = new Tally(1, random.nextInt(3), 0, i < 10_000 ? 1 : -random.nextInt(9));
      top.put(page, pages.merge(page, change, Tally::plus));
      if (i % 10 > 0) continue;
      String list = top.list(pages).stream().map(entry -> "\n(" + entry.page + "," + entry.popularity + ")").collect(Collectors.joining());
      assertEquals("after " + i, sorted(pages, 7), list);
    }
  }

  @Test
  public void theDocumentHasExactlyTheseFields() {
    Map<String, Tally> pages = new HashMap<>();
    pages.put("a\"\\\n\u2028", new Tally(2, 5, 2_500_000, -1));
    assertEquals(
        "{\"epoch\":3,\"batchTime\":\"1970-01-01T00:00:02.000Z\",\"day\":\"2026-11-23\",\"offsets\":{\"0\":{\"from\":1,\"next\":9}},\"records\":2,"
            + "\"malformed\":2,\"top\":[{\"rank\":1,\"page\":\"a\\\"\\\\\\u000a\\u2028\",\"popularity\":5.0,\"records\":2,\"clicks\":5,\"stay\":2.5,"
            + "\"likes\":-1}]}",
        of(pages, 10).json(3, 2000));
  }

  @Test
  public void aDayWithoutRecordsHasAnEmptyRanking() {
    assertTrue(of(new HashMap<>(), 10).json(3, 0).endsWith("\"top\":[]}"));
  }
}
