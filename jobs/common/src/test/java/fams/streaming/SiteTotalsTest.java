package fams.streaming;

import static fams.records.Records.NOON;
import static fams.streaming.SnapshotTest.offsets;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;

import fams.records.Records;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.Test;

/** Invariant: a record counts for its own day or not at all, and each is counted or has a reason. */
public class SiteTotalsTest {
  private static final long DAY_MS = 86_400_000;
  private static final Weights WEIGHTS = new Weights(1, 0, 0);
  private Totals totals = restored(Snapshot.empty(1, offsets(0)));
  private long offset;

  private static Totals restored(Snapshot snapshot) {
    return new Totals(snapshot, new HotLists(Records.rules(""), WEIGHTS, 10, null));
  }

  private static byte[] event(String page, int day) {
    return Records.bytes(Records.json("{'page':'" + page + "','time':" + (NOON + day * DAY_MS) + "}"));
  }

  private static String date(int day) {
    return "2015-04-" + (17 + day);
  }

  private Sums sums(int day) {
    return new Sums(new Counting(Records.rules(""), ZoneId.of("UTC"), WEIGHTS, 1, date(day), totals.position().day));
  }

  private void add(int day, Sums sums) {
    offset += sums.lines();
    totals.add(NOON + day * DAY_MS, date(day), offsets(offset), Collections.singletonList(sums));
  }

  private void batch(int day, byte[]... records) {
    Sums sums = sums(day);
    for (byte[] record : records) sums.add(record);
    add(day, sums);
  }

  private void restart() throws Exception {
    totals = restored(SnapshotCodec.read(SnapshotCodec.write(totals.snapshot(1, true))));
  }

  @Test
  public void goesOnUnderTheEarlierDateOfANewZone() {
    batch(0, event("/a", 0));
    totals.moveTo(ZoneId.of("-12:00"));
    assertEquals(date(0), totals.position().day);
    totals.moveTo(ZoneId.of("-13:00"));
    assertEquals(date(-1), totals.position().day);
    batch(-1, event("/a", -1));
    assertEquals(2, totals.position().records);
  }

  @Test
  public void aBacklogAcrossMidnightCompletesThePreviousDay() throws Exception {
    batch(0, event("/old", 0), event("/older", -1));
    batch(1, event("/old", 0));
    assertEquals(date(0), totals.position().day);
    batch(1, event("/old", 0), event("/new", 1));
    batch(1, event("/old", 0), event("/next", 2));
    restart();
    assertEquals(Records.json("{'day':'2015-04-17','top':[{'rank':1,'page':'/old','popularity':3.0,'records':3,'clicks':3,'stay':0.0,'likes':0}]}"), totals.previousList().json());
    assertEquals(Collections.singleton("/new"), totals.snapshot(1, true).pages.keySet());
    assertEquals("{future=1, late=1}", totals.position().skipped.toString());
    batch(3);
    assertNull(totals.previousList());
  }

  @Test
  public void randomHistoriesCountEachRecordForItsOwnDay() throws Exception {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      totals = restored(Snapshot.empty(1, offsets(offset)));
      Map<String, Long> sent = new HashMap<>();
      for (int step = 0, today = 0; step < 30 && today < 9; step++, today += random.nextInt(5) == 0 ? 1 : 0) {
        Sums sums = sums(today);
        for (int n = random.nextInt(4); n > 0; n--) {
          int day = today + random.nextInt(4) - 2;
          sums.add(event(date(day), day));
          boolean isOpen = day == today || day == today - 1 && date(day).equals(totals.position().day);
          if (isOpen) sent.merge(date(day), 1L, Long::sum);
        }
        add(today, sums);
        if (random.nextBoolean()) restart();
        String day = totals.position().day;
        assertEquals("seed " + seed, sent.getOrDefault(day, 0L).longValue(), totals.position().records);
        assertTrue("seed " + seed, totals.top().stream().allMatch(ranked -> ranked.page.equals(day)));
      }
    }
  }

  @Test
  public void aMillionDistinctPagesLeaveThePopularOnesExact() throws Exception {
    String padding = new String(new char[150]).replace('\0', 'a');
    for (int batch = 0; batch < 4; batch++) {
      Sums sums = sums(0);
      for (int i = 0; i < 250_000; i++) sums.add(event(i % 1000 == 0 ? "/hot" : "/" + padding + (batch * 250_000 + i), 0));
      add(0, sums);
    }
    restart();
    assertEquals(1000, totals.top().get(0).tally.records);
    assertTrue(totals.position().pages < 60_000);
    assertEquals(1_000_000, totals.position().records + totals.position().skipped.get("evicted"));
  }

  @Test
  public void theMalformedShareFollowsTheLatestRecords() {
    MalformedShare share = new MalformedShare();
    for (int batch = 0; batch < 2; batch++) {
      Sums sums = sums(0);
      for (int i = 0; i < (batch == 0 ? 50_000 : 600); i++) sums.add(batch == 0 ? event("/a", 0) : Records.bytes("no record"));
      share.add(Collections.singletonList(sums));
    }
    assertEquals(Records.json("{'records':1000,'malformed':600,'example':'no record'}"), share.json());
  }
}
