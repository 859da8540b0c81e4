package fams.streaming;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kafka.common.TopicAndPartition;
import kafka.serializer.DefaultDecoder;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.streaming.api.java.JavaInputDStream;
import org.apache.spark.streaming.kafka.DirectKafkaInputDStream;
import org.apache.spark.streaming.kafka.HasOffsetRanges;
import org.apache.spark.streaming.kafka.KafkaUtils;
import org.apache.spark.streaming.kafka.OffsetRange;

/**
 * The calculator on Spark 1.3.1, with the Kafka 0.8 connector. Pass functions to Spark's Java API only: the closure cleaner behind the Scala
 * API cannot read Java 8 classes.
 */
final class Application extends BaseApplication {
  Application(CalculatorSettings settings, Consumer<String> onEnd) {
    super(settings, conf(settings), onEnd);
    streaming.sparkContext().sc().addSparkListener(new LostCores());
  }

  static SparkConf conf(CalculatorSettings settings) {
    SparkConf conf = baseConf(settings);
    // By default a task waits 3 s for an executor on its partition leader's host, which is longer than a batch.
    conf.set("spark.locality.wait", "0");
    // The default, snappy, has no native library for ARM64 or Alpine, so no task could be sent there. LZF is pure Java.
    conf.set("spark.io.compression.codec", "lzf");
    // One leader lookup per second, for longer than a leader election takes.
    conf.set("spark.streaming.kafka.maxRetries", "30");
    // Concurrent batches would commit out of order.
    conf.set("spark.streaming.concurrentJobs", "1");
    // The console is redirected to a log file.
    conf.set("spark.ui.showConsoleProgress", "false");
    return conf;
  }

  @Override
  void warmUp(Map<Integer, Long> offsets) {
    byte[] line = {'p', '|', '1', '|', '1', '|', '1'};
    streaming.sparkContext().parallelize(Collections.singletonList(line), 1).mapPartitions(new PartitionCount(null)).countAsync();
  }

  @Override
  void subscribe(Map<Integer, Long> offsets, BatchProcessor processor) {
    JavaInputDStream<byte[]> stream = stream(offsets);
    SeedBrokers.keepReachable(((DirectKafkaInputDStream<?, ?, ?, ?, ?>) stream.inputDStream()).kc(), settings.brokers);
    stream.foreachRDD((batch, time) -> {
      List<PartitionRange> ranges = new ArrayList<>();
      for (OffsetRange range : ((HasOffsetRanges) batch.rdd()).offsetRanges())
        ranges.add(new PartitionRange(range.partition(), range.fromOffset(), range.untilOffset()));
      processor.process(ranges, time.milliseconds(), (from, next, counting) -> sum(batch, from, next, counting));
      return null;
    });
  }

  /** The serialized form of the lambda depends on this method's name and signature: see package-info.java. */
  private JavaInputDStream<byte[]> stream(Map<Integer, Long> offsets) {
    Map<TopicAndPartition, Long> from = new HashMap<>();
    offsets.forEach((partition, offset) -> from.put(new TopicAndPartition(settings.topic, partition), offset));
    Class<byte[]> bytes = byte[].class;
    Class<DefaultDecoder> decoder = DefaultDecoder.class;
    Map<String, String> params = kafkaParams(settings.brokers);
    return KafkaUtils.createDirectStream(streaming, bytes, bytes, decoder, decoder, bytes, params, from, record -> record.message());
  }

  @Override
  public List<Sums> aggregate(Map<Integer, Long> from, Map<Integer, Long> next, Counting counting) {
    OffsetRange[] ranges = next.entrySet().stream()
        .map(entry -> OffsetRange.create(settings.topic, entry.getKey(), from.get(entry.getKey()), entry.getValue()))
        .toArray(OffsetRange[]::new);
    Class<byte[]> bytes = byte[].class;
    Class<DefaultDecoder> decoder = DefaultDecoder.class;
    Map<String, String> params = kafkaParams(BrokerList.reachable(settings.brokers));
    return sum(KafkaUtils.createRDD(streaming.sparkContext(), bytes, bytes, decoder, decoder, params, ranges).values(), from, next, counting);
  }

  /** Kafka 0.8 has no transaction markers, so every offset must yield a record. */
  private static List<Sums> sum(JavaRDD<byte[]> records, Map<Integer, Long> from, Map<Integer, Long> next, Counting counting) {
    List<Sums> sums = records.mapPartitions(new PartitionCount(counting)).collect();
    long expected = next.entrySet().stream().mapToLong(entry -> entry.getValue() - from.get(entry.getKey())).sum();
    long actual = sums.stream().mapToLong(Sums::lines).sum();
    if (actual != expected) throw new IllegalStateException("the batch covers " + expected + " offsets but contained " + actual + " records");
    return sums;
  }

  private Map<String, String> kafkaParams(String brokers) {
    Map<String, String> params = new HashMap<>();
    params.put("metadata.broker.list", brokers);
    params.put("refresh.leader.backoff.ms", "1000");
    // With the default, each request to a host that lost power would block for 30 s.
    params.put("socket.timeout.ms", "10000");
    params.put("fetch.message.max.bytes", Integer.toString(settings.fetchBytes()));
    return params;
  }
}
