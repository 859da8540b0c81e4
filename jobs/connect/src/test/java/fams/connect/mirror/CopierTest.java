package fams.connect.mirror;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.junit.Test;

/** The test is the two clusters and Connect's offset store. */
public final class CopierTest implements Clusters, OffsetStorageReader {
  private static final String LINKED = "a:1:-1:pa:sa,b:1:-1:pb:sb";

  private final Map<String, String> primaryIds = new HashMap<>(Map.of("a", "pa1", "b", "pb1"));
  private final Map<String, String> standbyIds = new HashMap<>(Map.of("a", "sa1", "b", "sb1"));
  private final Map<Map<String, ?>, Map<String, Object>> stored = new HashMap<>();
  private final List<ConsumerRecord<byte[], byte[]>> log = new ArrayList<>();
  private Standby standby = Standby.UNKNOWN;
  private long logStart;
  private long now;
  private int primaryRequests;
  private MockConsumer<byte[], byte[]> consumer;
  private ClusterResourceListener metadata;
  private Copier copier = start(LINKED);

  private Copier start(String topics) {
    consumer = new MockConsumer<>("earliest");
    consumer.updateBeginningOffsets(Map.of(new TopicPartition("a", 0), 0L, new TopicPartition("b", 0), 0L));
    Reader reader = new Reader(1 << 20, deserializer -> {
      metadata = (ClusterResourceListener) deserializer;
      return consumer;
    });
    Map<String, String> config = Map.of(
        "fams-ops.topics", topics, "task.assigned.partitions", "a-0,b-0", "source.cluster.alias", "east", "producer.override.max.block.ms", "30000");
    return new Copier(config, reader, this, this, () -> now);
  }

  /** Each value is a topic and an offset, such as a0, and any padding. */
  private void produce(String... values) {
    for (String value : values) log.add(new ConsumerRecord<>(value.substring(0, 1), 0, value.charAt(1) - '0', null, value.getBytes()));
  }

  private List<SourceRecord> poll() throws InterruptedException {
    consumer.schedulePollTask(() -> {
      for (var record : log) {
        TopicPartition partition = new TopicPartition(record.topic(), 0);
        if (consumer.assignment().contains(partition) && record.offset() >= consumer.position(partition)) consumer.addRecord(record);
      }
    });
    List<SourceRecord> records = copier.poll();
    return records == null ? List.of() : records;
  }

  private String commit(List<SourceRecord> batch) {
    List<SourceRecord> sent = new ArrayList<>();
    for (SourceRecord record : batch) sent.add(record);
    for (SourceRecord record : sent) stored.put(record.sourcePartition(), new HashMap<>(record.sourceOffset()));
    return sent.stream().map(record -> new String((byte[]) record.value()).trim()).sorted().collect(Collectors.joining(" "));
  }

  private String copy(String... values) throws InterruptedException {
    produce(values);
    now += Copier.CHECK_EVERY_MS;
    return commit(poll());
  }

  @Test
  public void continuesAfterARestartBetweenAndWithinBatches() throws InterruptedException {
    assertEquals("a0 a1", copy("a0", "a1"));
    copier = start(LINKED);
    produce("a2", "a3", "a4");
    assertEquals("a2", commit(poll().subList(0, 1)));
    copier = start(LINKED);
    assertEquals("a3 a4", copy());
    assertEquals(Set.of("offset", "since", "time", "checksum"), stored.values().iterator().next().keySet());
  }

  @Test
  public void storesAGapInTheMiddleOfABatchWithTheFirstRecordAfterIt() throws InterruptedException {
    logStart = 6;
    produce("a0", "a1", "a6", "a7");
    List<SourceRecord> batch = poll();
    assertNull(batch.get(1).sourceOffset().get("gapAt"));
    assertEquals(List.of(2L, 6L), List.of(batch.get(2).sourceOffset().get("gapFrom"), batch.get(2).sourceOffset().get("gapTo")));
  }

  @Test
  public void waitsAtARejectedRecordAndCopiesTheOtherTopic() throws InterruptedException {
    standby = new Standby(Map.of(), Map.of("a", new Standby.Limits("max.message.bytes", 200, false, Long.MAX_VALUE, Long.MAX_VALUE)));
    assertEquals("a0 b0", copy("a0", "a1" + " ".repeat(200), "a2", "b0"));
    now += Copier.RETRY_RECORD_MS;
    assertEquals("b1", copy("b1"));
    standby = Standby.UNKNOWN;
    assertEquals("a1 a2", copy());
  }

  @Test
  public void waitsAtACorruptBatchAndCopiesTheOtherTopic() throws InterruptedException {
    copy("a0");
    consumer.setPollException(new KafkaException("when fetching the next record from a-0. If needed"));
    assertEquals("", copy());
    assertEquals("b0", copy("a1", "b0"));
    now += Copier.RETRY_CORRUPT_MS;
    assertEquals("a1", copy());
  }

  @Test
  public void fetchesEverythingAgainIfTheCorruptPartitionIsUnknown() throws InterruptedException {
    consumer.setPollException(new CorruptRecordException("magic"));
    assertEquals("", copy());
    assertEquals("", copy("a0", "b0"));
    assertEquals(Set.of(), consumer.assignment());
    now += Copier.RETRY_CORRUPT_MS;
    assertEquals("a0 b0", copy());
  }

  @Test
  public void leavesOutAPartitionWhileItIsUnwritable() throws InterruptedException {
    copy("a0", "a1");
    standby = new Standby(Map.of(new TopicPartition("a", 0), "it has no leader"), Map.of());
    assertEquals("b0", copy("a2", "b0"));
    standby = Standby.UNKNOWN;
    assertEquals("a2", copy());
  }

  @Test
  public void copiesNothingFromATopicThatWasCreatedAgain() throws InterruptedException {
    copy("a0");
    primaryIds.put("a", "new");
    metadata.onUpdate(null);
    assertEquals("b0", copy("a1", "b0"));
    assertEquals("b1", copy("a2", "b1"));
    copier = start(LINKED);
    assertEquals("b2", copy("b2"));
  }

  @Test
  public void copiesNothingIntoATopicThatWasCreatedAgain() throws InterruptedException {
    copy("a0");
    standbyIds.put("a", "new");
    assertEquals("b0", copy("a1", "b0"));
  }

  @Test
  public void failsTheTransactionDuringWhichACopyIsCreatedAgain() throws InterruptedException {
    produce("a0");
    List<SourceRecord> batch = poll();
    standbyIds.put("a", "new");
    assertThrows(ConnectException.class, () -> commit(batch));
  }

  @Test
  public void losesNothingOfATopicThatABrokerDoesNotKnowYet() throws InterruptedException {
    primaryIds.remove("a");
    assertEquals("b0", copy("a0", "b0"));
    primaryIds.put("a", "pa1");
    assertEquals("a0 a1", copy("a1"));
  }

  @Test
  public void needsNoRoundTripToThePrimaryForEachBatch() throws InterruptedException {
    copy("a0");
    copy("a1");
    assertEquals(1, primaryRequests);
  }

  @Test
  public void runsAConfigWithoutTopicIds() throws InterruptedException {
    copier = start("a:1:-1,b:1:-1");
    assertEquals("a0 b0", copy("a0", "b0"));
  }

  @Override
  public Standby standby(Set<TopicPartition> partitions) {
    return standby;
  }

  @Override
  public Map<String, String> primaryIds(Set<String> topics) {
    primaryRequests++;
    return primaryIds;
  }

  @Override
  public Map<String, String> standbyIds(Set<String> topics) {
    return standbyIds;
  }

  @Override
  public Map<TopicPartition, Long> logStarts(Set<TopicPartition> partitions) {
    return partitions.stream().collect(Collectors.toMap(one -> one, one -> logStart));
  }

  @Override
  public <T> Map<String, Object> offset(Map<String, T> partition) {
    return stored.get(partition);
  }

  @Override
  public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
    return partitions.stream().filter(stored::containsKey).collect(Collectors.toMap(one -> one, this::offset));
  }
}
