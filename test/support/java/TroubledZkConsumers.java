import java.util.List;
import java.util.Map;
import java.util.Properties;
import kafka.consumer.Consumer;
import kafka.consumer.ConsumerConfig;
import kafka.consumer.ConsumerTimeoutException;

/** Kafka 0.8 consumers. Arguments: a ZooKeeper server, then groups named BEHAVIOUR.STORAGE.TOPIC. A line on stdin makes all healthy. */
public class TroubledZkConsumers {
  static volatile boolean repaired;

  /** Returns when a looping consumer has left its group. */
  static void consume(String zookeeper, String group, boolean isFirstRun) throws InterruptedException {
    String[] parts = group.split("\\.");
    Properties config = new Properties();
    config.putAll(Map.of("zookeeper.connect", zookeeper, "zookeeper.session.timeout.ms", "30000", "group.id", group, "offsets.storage", parts[1],
        "dual.commit.enabled", "false", "auto.commit.enable", "false", "auto.offset.reset", "smallest", "consumer.timeout.ms", "50", "fetch.wait.max.ms", "1000"));
    var connector = Consumer.createJavaConsumerConnector(new ConsumerConfig(config));
    var records = connector.createMessageStreams(Map.of(parts[2], 1)).get(parts[2]).get(0).iterator();
    for (int round = 0; repaired || !parts[0].equals("looping") || round < 10; round++) {
      String behaviour = repaired ? "healthy" : parts[0];
      int wanted = behaviour.equals("healthy") ? Integer.MAX_VALUE : behaviour.equals("slow") ? 1 : 0;
      try {
        for (int i = 0; i < wanted; i++) records.next();
      } catch (ConsumerTimeoutException caughtUp) {
        // The next round reads on.
      }
      if (wanted > 0 || behaviour.equals("same") || (isFirstRun && round < 8 && !behaviour.equals("never"))) connector.commitOffsets(true);
      Thread.sleep(1000);
    }
    connector.shutdown();
  }

  public static void main(String[] args) throws Exception {
    for (String group : List.of(args).subList(1, args.length))
      new Thread(() -> {
        try {
          for (boolean isFirstRun = true; ; isFirstRun = false) consume(args[0], group, isFirstRun);
        } catch (InterruptedException error) {
          Thread.currentThread().interrupt();
        }
      }).start();
    while (System.in.read() >= 0) repaired = true;
    Runtime.getRuntime().halt(0);
  }
}
