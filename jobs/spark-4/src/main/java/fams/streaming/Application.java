package fams.streaming;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.spark.SparkConf;
import org.apache.spark.streaming.api.java.JavaInputDStream;
import org.apache.spark.streaming.kafka010.ConsumerStrategies;
import org.apache.spark.streaming.kafka010.HasOffsetRanges;
import org.apache.spark.streaming.kafka010.KafkaUtils;
import org.apache.spark.streaming.kafka010.LocationStrategies;
import org.apache.spark.streaming.kafka010.OffsetRange;

/** The calculator on Spark 4. The direct stream supplies only the offset ranges; {@link PartitionCount} reads the records. */
final class Application extends BaseApplication {
  private final Map<String, Object> executorClient;

  Application(CalculatorSettings settings, Consumer<String> onEnd) {
    super(settings, conf(settings), onEnd);
    this.executorClient = ClientSettings.of(settings.brokers);
  }

  private static SparkConf conf(CalculatorSettings settings) {
    // The driver retries the whole batch instead, and reports the reason in the state file.
    return baseConf(settings).set("spark.task.maxFailures", "1");
  }

  /** Runs one empty task per partition, which also creates the executors' consumers. */
  @Override
  void warmUp(Map<Integer, Long> offsets) {
    List<OffsetRange> empty = ranges(offsets, offsets);
    streaming.sparkContext().parallelize(empty, empty.size()).map(new PartitionCount(executorClient, null)).countAsync();
  }

  @Override
  void subscribe(Map<Integer, Long> offsets, BatchProcessor processor) {
    stream(offsets).foreachRDD((batch, time) -> {
      List<PartitionRange> ranges = Arrays.stream(((HasOffsetRanges) batch.rdd()).offsetRanges())
          .map(range -> new PartitionRange(range.partition(), range.fromOffset(), range.untilOffset()))
          .toList();
      processor.process(ranges, time.milliseconds(), this);
    });
  }

  private JavaInputDStream<ConsumerRecord<byte[], byte[]>> stream(Map<Integer, Long> offsets) {
    Map<String, Object> client = ClientSettings.of(settings.brokers);
    client.put("group.id", settings.group + "-stream");
    client.put("isolation.level", "read_committed");
    client.put("enable.auto.commit", false);
    client.put("auto.offset.reset", "none");
    client.put("key.deserializer", ByteArrayDeserializer.class);
    client.put("value.deserializer", ByteArrayDeserializer.class);
    Map<TopicPartition, Long> from = new HashMap<>();
    offsets.forEach((partition, offset) -> from.put(new TopicPartition(settings.topic, partition), offset));
    return KafkaUtils.createDirectStream(
        streaming, LocationStrategies.PreferConsistent(), ConsumerStrategies.Assign(from.keySet(), client, from));
  }

  @Override
  public List<Sums> aggregate(Map<Integer, Long> from, Map<Integer, Long> next, Counting counting) {
    List<OffsetRange> ranges = ranges(from, next).stream().filter(range -> range.count() > 0).toList();
    return streaming.sparkContext().parallelize(ranges, ranges.size()).map(new PartitionCount(executorClient, counting)).collect();
  }

  private List<OffsetRange> ranges(Map<Integer, Long> from, Map<Integer, Long> next) {
    return next.entrySet().stream()
        .map(entry -> OffsetRange.create(settings.topic, entry.getKey(), from.get(entry.getKey()), entry.getValue()))
        .toList();
  }
}
