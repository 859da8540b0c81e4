package fams.streaming;

import static org.junit.Assert.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetResetStrategy;
import org.apache.kafka.common.TopicPartition;
import org.junit.Test;

public class CommittedRecordsTest {
  private static final TopicPartition VIEWS = new TopicPartition("views", 0);

  @Test
  public void readsAcrossOffsetGaps() {
    MockConsumer<byte[], byte[]> consumer = new MockConsumer<>(OffsetResetStrategy.NONE);
    consumer.updateBeginningOffsets(Map.of(VIEWS, 0L));
    // Offset 4 is a transaction marker, and 7 and 8 are aborted: the position advances without records.
    consumer.schedulePollTask(() -> add(consumer, 2, 3, 5));
    consumer.schedulePollTask(() -> add(consumer, 6));
    consumer.schedulePollTask(() -> consumer.seek(VIEWS, 9));
    assertEquals(List.of(2L, 3L, 5L, 6L), read(new CommittedRecords(consumer, VIEWS), 2, 9));
  }

  @Test
  public void leavesRecordsPastTheRangeForTheNextBatch() {
    MockConsumer<byte[], byte[]> consumer = new MockConsumer<>(OffsetResetStrategy.NONE);
    consumer.updateBeginningOffsets(Map.of(VIEWS, 0L));
    consumer.schedulePollTask(() -> add(consumer, 0, 1, 2, 3));
    CommittedRecords records = new CommittedRecords(consumer, VIEWS);
    assertEquals(List.of(0L, 1L), read(records, 0, 2));
    assertEquals(List.of(2L), read(records, 2, 3));
    consumer.schedulePollTask(() -> add(consumer, 4));
    assertEquals(List.of(3L, 4L), read(records, 3, 5));
  }

  @Test
  public void fetchesAgainWhenARangeIsRepeatedOrSkipped() {
    MockConsumer<byte[], byte[]> consumer = new MockConsumer<>(OffsetResetStrategy.NONE);
    consumer.updateBeginningOffsets(Map.of(VIEWS, 0L));
    CommittedRecords records = new CommittedRecords(consumer, VIEWS);
    for (long from : new long[] {0, 0, 3, 1}) {
      consumer.schedulePollTask(() -> add(consumer, from, from + 1, from + 2, from + 3));
      assertEquals(List.of(from, from + 1), read(records, from, from + 2));
    }
  }

  private static void add(MockConsumer<byte[], byte[]> consumer, long... offsets) {
    for (long offset : offsets) consumer.addRecord(new ConsumerRecord<>(VIEWS.topic(), VIEWS.partition(), offset, null, new byte[0]));
  }

  private static List<Long> read(CommittedRecords records, long from, long until) {
    List<Long> offsets = new ArrayList<>();
    records.read(from, until, record -> offsets.add(record.offset()));
    return offsets;
  }
}
