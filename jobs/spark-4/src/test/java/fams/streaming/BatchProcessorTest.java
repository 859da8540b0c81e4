package fams.streaming;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import fams.publish.PublicList;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.Test;

public class BatchProcessorTest {
  private static final long NOON = Instant.parse("2015-04-17T12:00:00Z").toEpochMilli();
  private static final long DAY_MS = 86_400_000;
  private final MockTopics topics = new MockTopics();
  private final List<String> failures = new ArrayList<>();
  private final List<PublicList> published = new ArrayList<>();

  private static void process(BatchProcessor processor, long from, long until, long batchTime) {
    processor.process(List.of(new PartitionRange(0, from, until)), batchTime, BatchProcessorTest::aggregate);
  }

  private BatchProcessor processor(SnapshotStore store, Snapshot start, String... more) throws Exception {
    CalculatorSettings settings = MockTopics.settings(more);
    return new BatchProcessor(start, settings, store,
        new CalculatorStatus(settings.state, settings.intervalMs), new JobExit((state, reason) -> failures.add(reason)), published::add);
  }

  /** Finds a record at every second offset, as if the others were transaction markers. */
  private static List<Sums> aggregate(Map<Integer, Long> from, Map<Integer, Long> next, Counting counting) {
    Sums sums = new Sums(counting);
    for (long at = from.get(0); at < next.get(0); at += 2) sums.add("page1|1|1|1".getBytes(StandardCharsets.UTF_8));
    return List.of(sums);
  }

  /** Processes one view with each of these timestamps. */
  private static void process(BatchProcessor processor, long from, long batchTime, List<Long> timestamps) {
    processor.process(List.of(new PartitionRange(0, from, from + timestamps.size())), batchTime, (first, next, counting) -> {
      Sums sums = new Sums(counting);
      for (long timestamp : timestamps) sums.add("page1|1|1|1".getBytes(StandardCharsets.UTF_8), timestamp);
      return List.of(sums);
    });
  }

  private BatchProcessor newProcessor(String... more) throws Exception {
    SnapshotStore store = topics.store(MockTopics.settings());
    store.takeOver();
    return processor(store, Snapshot.empty(1, Map.of(0, 0L)), more);
  }

  private String committedDay() throws Exception {
    Snapshot snapshot = topics.store(MockTopics.settings()).takeOver();
    return snapshot.day + " " + snapshot.records + " " + snapshot.details.skipped;
  }

  @Test
  public void aViewCountsForTheDayOfItsTimestampInTheZone() throws Exception {
    long midnight = Instant.parse("2015-04-17T16:00:00Z").toEpochMilli();
    BatchProcessor processor = newProcessor("zone=+08:00");
    process(processor, 0, NOON, List.of(NOON));
    process(processor, 1, midnight + 5000, List.of(NOON - DAY_MS, NOON, midnight - 1, midnight));
    assertEquals("2015-04-18 1 {late=1}", committedDay());
  }

  @Test
  public void aBatchThatWasHeldUpOverMidnightLosesNoViewOfTheNewDay() throws Exception {
    ZoneOffset zone = ZoneOffset.ofHours(12 - LocalTime.now(ZoneOffset.UTC).getHour());
    long now = System.currentTimeMillis();
    BatchProcessor processor = newProcessor("zone=" + zone);
    process(processor, 0, now - DAY_MS, List.of(now - DAY_MS));
    process(processor, 1, now - DAY_MS + 2000, List.of(now - DAY_MS, now, now));
    SnapshotStore second = topics.store(MockTopics.settings());
    process(processor(second, second.takeOver(), "zone=" + zone), 4, now, List.of(now));
    assertEquals(LocalDate.now(zone) + " 3 {}", committedDay());
  }

  @Test
  public void commitsSnapshotAndRankingInOneTransaction() throws Exception {
    SnapshotStore store = topics.store(MockTopics.settings());
    assertEquals(null, store.takeOver());
    BatchProcessor processor = processor(store, Snapshot.empty(1, Map.of(0, 0L)));
    process(processor, 0, 10, NOON);
    assertEquals(1, topics.activeProducer().commitCount());
    assertEquals(2, topics.activeProducer().history().size());
    process(processor, 10, 14, NOON + 1000);
    // An old, empty batch is not published.
    process(processor, 14, 14, NOON + 2000);
    assertEquals(2, topics.activeProducer().commitCount());
    assertTrue(topics.lists().get(1), topics.lists().get(1).contains("\"offsets\":{\"0\":{\"from\":0,\"next\":14}},\"records\":7,"));

    // After midnight, even an empty batch publishes an empty ranking.
    process(processor, 14, 14, NOON + DAY_MS);
    assertTrue(topics.lists().get(2), topics.lists().get(2).contains("\"day\":\"2015-04-18\",\"offsets\":{\"0\":{\"from\":14,\"next\":14}},\"records\":0,"));
    assertTrue(processor.stop(1000));
    assertEquals(List.of(), failures);
  }

  /** Otherwise two calculators could publish with the same epoch. */
  @Test
  public void theFirstBatchAfterATakeoverCommitsASnapshot() throws Exception {
    SnapshotStore first = topics.store(MockTopics.settings());
    first.takeOver();
    process(processor(first, Snapshot.empty(1, Map.of(0, 0L))), 0, 10, NOON);
    SnapshotStore second = topics.store(MockTopics.settings());
    process(processor(second, second.takeOver()), 10, 10, NOON + 1000);
    SnapshotStore third = topics.store(MockTopics.settings());
    assertEquals(5, third.takeOver().records);
    assertEquals(3, third.epoch());
  }

  @Test
  public void replaysUpToTheCommittedOffsets() throws Exception {
    SnapshotStore first = topics.store(MockTopics.settings());
    first.takeOver();
    first.commit(Snapshot.empty(1, Map.of(0, 0L)), null);
    first.commitOffsets(NOON, new DaySummary("", Map.of(0, 0L), Map.of(0, 6L), 3, 0, 1, Map.of()), null);
    SnapshotStore second = topics.store(MockTopics.settings());
    BatchProcessor processor = processor(second, second.takeOver());
    assertEquals(Map.of(0, 6L), processor.replay(second.processedOffsets(), BatchProcessorTest::aggregate));
    process(processor, 6, 8, NOON + 1000);
    assertTrue(topics.lists().get(0), topics.lists().get(0).contains("\"next\":8"));
  }

  @Test
  public void evictsPagesUntilTheSnapshotFits() throws Exception {
    Path rules = Files.writeString(Files.createTempFile("rules", ".json"), "{\"formats\":[\"json\"],\"zone\":\"UTC\"}");
    SnapshotStore first = topics.store(MockTopics.settings());
    first.takeOver();
    Random random = new Random(1);
    processor(first, Snapshot.empty(1, Map.of(0, 0L)), "rules.file=" + rules).process(List.of(new PartitionRange(0, 0, 50_000)), NOON, (from, next, counting) -> {
      Sums sums = new Sums(counting);
      for (int i = 0; i < 50_000; i++) sums.add(("{\"page\":\"/" + (i % 100 == 0 ? "hot" : random.nextLong()) + "\"}").getBytes(StandardCharsets.UTF_8));
      return List.of(sums);
    });
    Snapshot committed = topics.store(MockTopics.settings()).takeOver();
    assertEquals(500, committed.pages.get("/hot").records);
    assertEquals(50_000, committed.records + committed.details.skipped.get("evicted"));
    assertEquals(1, published.size());
  }
}
