import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Kafka 4 consumers. Arguments: the bootstrap servers, then groups named BEHAVIOUR.PROTOCOL.TOPIC. A line on stdin makes all healthy. */
public class TroubledConsumers {
  static volatile boolean repaired;

  static void consume(String brokers, String group) throws InterruptedException {
    String[] parts = group.split("\\.");
    Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", brokers, "group.id", group, "group.protocol", parts[1],
        "enable.auto.commit", "false", "isolation.level", "read_committed", "auto.offset.reset", parts[0].equals("latest") ? "latest" : "earliest"));
    if (parts[0].endsWith("looping")) config.put("max.poll.interval.ms", "4000");
    if (parts[0].equals("slow")) config.put("max.poll.records", "1");
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(parts[2]));
    Map<TopicPartition, OffsetAndMetadata> first = new HashMap<>();
    Map<TopicPartition, OffsetAndMetadata> read = new HashMap<>();
    for (boolean hasCommitted = false; ; Thread.sleep(1000)) {
      try {
        var records = consumer.poll(Duration.ofSeconds(1));
        for (var record : records) {
          var partition = new TopicPartition(record.topic(), record.partition());
          read.put(partition, new OffsetAndMetadata(record.offset() + 1));
          first.putIfAbsent(partition, read.get(partition));
        }
        var offsets = new HashMap<>(read);
        String behaviour = repaired ? "healthy" : parts[0];
        switch (behaviour) {
          case "never", "newlooping" -> offsets.clear();
          case "silent", "looping" -> offsets.keySet().removeAll(hasCommitted ? read.keySet() : List.of());
          case "same" -> offsets.putAll(first);
          case "partial" -> offsets.replaceAll((partition, offset) -> partition.partition() == 1 ? first.get(partition) : offset);
          default -> {}
        }
        if (!offsets.isEmpty()) consumer.commitSync(offsets);
        hasCommitted |= !offsets.isEmpty();
        if (behaviour.endsWith("looping") && !records.isEmpty()) Thread.sleep(8000);
      } catch (KafkaException error) {
        System.err.println(group + ": " + error);
      }
    }
  }

  public static void main(String[] args) throws Exception {
    for (String group : List.of(args).subList(1, args.length))
      new Thread(() -> {
        try {
          consume(args[0], group);
        } catch (InterruptedException error) {
          Thread.currentThread().interrupt();
        }
      }).start();
    while (System.in.read() >= 0) repaired = true;
    Runtime.getRuntime().halt(0);
  }
}
