package fams.connect;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.logging.log4j.LogManager;

/**
 * Drops a change event for a TRUNCATE that cannot be applied safely, and counts it as skipped. Such an event has no key. A compacted topic
 * rejects it, and with several partitions a sink may apply it after rows that were inserted later.
 */
public final class TruncationFilter<R extends ConnectRecord<R>> implements Transformation<R>, Versioned {
  private static final String OBSTACLE = "obstacle";
  private static final ConfigDef CONFIG =
      new ConfigDef().define(OBSTACLE, ConfigDef.Type.STRING, null, ConfigDef.Importance.HIGH, "If set, why every TRUNCATE is dropped.");

  /** The topics of this run's records, which the brokers may not have received yet. */
  private final Set<String> usedTopics = new HashSet<>();
  private AbstractConfig settings;

  @Override
  public void configure(Map<String, ?> config) {
    settings = new AbstractConfig(CONFIG, config, false);
  }

  @Override
  public R apply(R record) {
    String topic = record.topic();
    if (!isTruncation(record.value())) {
      usedTopics.add(topic);
      return record;
    }
    if (settings.getString(OBSTACLE) != null) return skip(topic, settings.getString(OBSTACLE));
    try (Admin admin = Admin.create(settings.originalsWithPrefix("admin."))) {
      int partitions = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().size();
      if (partitions > 1) return skip(topic, "the topic has " + partitions + " partitions, which a sink reads in any order");
      // A sink would try to create its table from an event without columns.
      if (!usedTopics.contains(topic) && endOffset(admin, topic) == 0) return null;
      return isCompacted(admin, topic) ? skip(topic, "the topic is compacted, and rejects a record without a key") : record;
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof UnknownTopicOrPartitionException && !usedTopics.contains(topic)) return null;
      throw new ConnectException("Cannot tell whether topic " + topic + " can take a TRUNCATE", failure.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new ConnectException(interrupted);
    }
  }

  /** The value is a map if a sink's converter has no schemas. */
  private static boolean isTruncation(Object value) {
    if (value instanceof Map<?, ?> map) return "t".equals(map.get("op")) && map.containsKey("source");
    return value instanceof Struct struct && struct.schema().field("op") != null && struct.schema().field("source") != null && "t".equals(struct.get("op"));
  }

  private static long endOffset(Admin admin, String topic) throws ExecutionException, InterruptedException {
    TopicPartition partition = new TopicPartition(topic, 0);
    return admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition).get().offset();
  }

  private static boolean isCompacted(Admin admin, String topic) throws ExecutionException, InterruptedException {
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    return admin.describeConfigs(List.of(resource)).all().get().get(resource).get("cleanup.policy").value().contains("compact");
  }

  private R skip(String topic, String reason) {
    String message = "A TRUNCATE for topic " + topic + " was not applied, because " + reason;
    LogManager.getLogger(TruncationFilter.class).warn(message);
    TaskActivity activity = TaskActivity.of(TaskActivity.Id.ofCurrentThread());
    activity.onRejectionLogged(message);
    activity.run().onSkippedByPlugin();
    return null;
  }

  @Override
  public ConfigDef config() {
    return CONFIG;
  }

  @Override
  public String version() {
    return "1";
  }

  @Override
  public void close() {}
}
