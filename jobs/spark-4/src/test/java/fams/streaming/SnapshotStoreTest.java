package fams.streaming;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.junit.Test;

public class SnapshotStoreTest {
  private static final ProducerRecord<byte[], byte[]> RANKING =
      new ProducerRecord<>(MockTopics.LISTS, 0, null, "list".getBytes(StandardCharsets.UTF_8));
  private final MockTopics topics = new MockTopics();

  /** Ten records of one page, processed up to offset `next`. */
  private static Snapshot totals(long epoch, long next) {
    return new Snapshot(epoch, 1000, "2026-12-24", Map.of(0, 0L), Map.of(0, next), Map.of("page1", new Tally(10, 1, 1, 0)), 0);
  }

  @Test
  public void takeoverResumesFromTheLastSnapshot() throws Exception {
    SnapshotStore first = topics.store(MockTopics.settings());
    assertNull(first.takeOver());
    assertEquals(1, first.epoch());
    first.commit(totals(1, 10), RANKING);
    first.commit(totals(1, 12), RANKING);
    assertEquals(1, topics.activeProducer().commitCount() - 1);

    SnapshotStore second = topics.store(MockTopics.settings("host=h2"));
    assertEquals("the calculator on h1 is active", second.describeActive());
    assertEquals(Map.of(0, 12L), second.takeOver().next);
    assertEquals(2, second.epoch());
    assertEquals(1, second.committedOffset());
    assertEquals(Map.of(0, 12L), second.processedOffsets());
    IllegalStateException refused = assertThrows(IllegalStateException.class, () -> first.commit(totals(1, 14), RANKING));
    assertTrue(refused.getMessage(), refused.getMessage().contains("another calculator took over"));
  }

  @Test
  public void takeoverReadsOffsetsCommittedAfterTheSnapshot() throws Exception {
    SnapshotStore first = topics.store(MockTopics.settings());
    first.takeOver();
    first.commit(totals(1, 10), RANKING);
    for (long next = 11; next < 40; next++) first.commitOffsets(2000, totals(1, next).position(), RANKING);

    SnapshotStore second = topics.store(MockTopics.settings());
    Snapshot found = second.takeOver();
    assertEquals(Map.of(0, 10L), found.next);
    assertEquals(10, found.records);
    assertEquals(Map.of(0, 39L), second.processedOffsets());
    assertEquals(0, second.committedOffset());
  }

  @Test
  public void aCorruptOrMissingSnapshotIsFatal() throws Exception {
    SnapshotStore first = topics.store(MockTopics.settings());
    first.takeOver();
    first.commit(totals(1, 10), RANKING);
    first.commitOffsets(2000, totals(1, 11).position(), RANKING);
    SnapshotStore second = topics.store(MockTopics.settings());
    topics.delete(1);
    assertFatal(second, "offset 0) is missing. To discard the totals and recount the records now in the topic, run \"fams-ops hot reset --recount");

    topics.activeProducer().beginTransaction();
    topics.activeProducer().send(new ProducerRecord<>("snapshots", 0, "2 h1".getBytes(StandardCharsets.UTF_8), new byte[9]));
    topics.activeProducer().commitTransaction();
    assertFatal(topics.store(MockTopics.settings()), "offset 2) is corrupt");
  }

  private static void assertFatal(SnapshotStore store, String expected) {
    FatalException failure = assertThrows(FatalException.class, store::takeOver);
    assertTrue(failure.getMessage(), failure.getMessage().contains(expected));
  }

  @Test
  public void anOversizedSnapshotIsFatal() throws Exception {
    SnapshotStore small = topics.store(MockTopics.settings("snapshot.max.bytes=50"));
    small.takeOver();
    assertThrows(FatalException.class, () -> small.commit(totals(1, 10), RANKING));
    SnapshotStore refused = topics.store(MockTopics.settings());
    refused.takeOver();
    topics.activeProducer().commitTransactionException = new KafkaException("error state", new RecordTooLargeException("too large"));
    assertThrows(FatalException.class, () -> refused.commit(totals(1, 10), RANKING));
  }

  @Test
  public void reportsRejectedTimestampsAsClockSkew() throws Exception {
    SnapshotStore store = topics.store(MockTopics.settings());
    store.takeOver();
    topics.activeProducer().commitTransactionException = new KafkaException("error state", new InvalidTimestampException("out of range"));
    IllegalStateException refused = assertThrows(IllegalStateException.class, () -> store.commit(totals(1, 10), RANKING));
    assertTrue(refused.getMessage(), refused.getMessage().startsWith("the brokers rejected the record timestamps"));
  }

  @Test
  public void reportsAMissingAcl() throws Exception {
    SnapshotStore store = topics.store(MockTopics.settings());
    topics.activeProducer().initTransactionException = new TransactionalIdAuthorizationException("Transactional Id authorization failed.");
    IllegalStateException refused = assertThrows(IllegalStateException.class, store::takeOver);
    assertEquals("could not initialize transactions: Transactional Id authorization failed.", JobExit.reasonOf(refused));
  }
}
