package fams.streaming;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetResetStrategy;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Simulates the snapshot and ranking topics with Kafka's mock clients, so that each calculator reads what the previous one wrote. */
final class MockTopics {
  static final TopicPartition SNAPSHOTS = new TopicPartition("snapshots", 0);
  static final String LISTS = "lists";
  private final List<ProducerRecord<byte[], byte[]>> written = new ArrayList<>();
  private MockProducer<byte[], byte[]> activeProducer = producer();
  private long deleted;

  static CalculatorSettings settings(String... more) throws IOException {
    Path file = Files.createTempFile("calculator", ".properties");
    List<String> lines = new ArrayList<>(List.of(
        "state.file=" + file + ".state", "host=h1", "metadata.broker.list=127.0.0.1:1", "group=g", "transactional.id=t", "topic=views",
        "output.topic=" + LISTS, "snapshot.topic=" + SNAPSHOTS.topic(), "snapshot.max.bytes=100000", "interval.ms=1000", "top=3",
        "weights.clicks=1", "weights.stay=0", "weights.like=0", "zone=UTC", "max.rate.per.partition=1000", "master=local[1]", "jar=x", "cores=1",
        "executor.memory=1g", "driver.host=127.0.0.1", "ui.port=0", "local.dir=" + file.getParent()));
    lines.addAll(List.of(more));
    Files.write(file, lines);
    return new CalculatorSettings(Settings.load(file.toString()));
  }

  /** Creates the store of a new calculator and fences the previous record. */
  SnapshotStore store(CalculatorSettings settings) {
    written.addAll(activeProducer.history());
    if (activeProducer.transactionInitialized()) activeProducer.fenceProducer();
    activeProducer = producer();
    ConsumerGroupLock lock = new ConsumerGroupLock(consumer(), SNAPSHOTS, reason -> {});
    return new SnapshotStore(settings, new Brokers(this::consumer), new Fence(activeProducer), lock);
  }

  /** Simulates retention deleting the records before this offset. */
  void delete(long before) {
    deleted = before;
  }

  MockProducer<byte[], byte[]> activeProducer() {
    return activeProducer;
  }

  List<String> lists() {
    return activeProducer.history().stream().filter(record -> record.topic().equals(LISTS)).map(record -> new String(record.value(), StandardCharsets.UTF_8)).toList();
  }

  /** Replays earlier writes, so that the new mock continues at the right offsets. */
  private MockProducer<byte[], byte[]> producer() {
    MockProducer<byte[], byte[]> producer = new MockProducer<>(true, new ByteArraySerializer(), new ByteArraySerializer());
    written.forEach(producer::send);
    producer.clear();
    return producer;
  }

  private MockConsumer<byte[], byte[]> consumer() {
    List<ProducerRecord<byte[], byte[]>> all = written.stream().filter(record -> record.topic().equals(SNAPSHOTS.topic())).toList();
    MockConsumer<byte[], byte[]> consumer = new MockConsumer<>(OffsetResetStrategy.NONE) {
      /** MockConsumer returns each record only once, so add them again after every seek. */
      @Override
      public synchronized void seek(TopicPartition partition, long offset) {
        super.seek(partition, offset);
        for (long at = Math.max(offset, deleted); at < all.size(); at++) {
          ProducerRecord<byte[], byte[]> record = all.get((int) at);
          addRecord(new ConsumerRecord<>(SNAPSHOTS.topic(), 0, at, record.key(), record.value()));
        }
      }
    };
    consumer.updatePartitions(SNAPSHOTS.topic(), List.of(new PartitionInfo(SNAPSHOTS.topic(), 0, null, null, null)));
    consumer.updateBeginningOffsets(Map.of(SNAPSHOTS, deleted));
    consumer.updateEndOffsets(Map.of(SNAPSHOTS, (long) all.size()));
    return consumer;
  }
}
