package fams.connect.mirror;

import fams.connect.CurrentTask;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The two clusters, through admin clients. */
final class AdminClusters implements Clusters {
  private static final Logger LOG = LoggerFactory.getLogger(AdminClusters.class);

  /** Longer than the producer's delivery.timeout.ms. */
  private static final long SENDS_MS = 45_000;
  /** A request to a dead broker of the standby must go to another one before the transaction times out. */
  private static final int STANDBY_REQUEST_MS = 5_000;

  private final CurrentTask task;
  private final long maxRequestBytes;
  private final Admin primary;
  private final Admin standby;

  AdminClusters(Map<String, String> config, CurrentTask task) {
    this.task = task;
    maxRequestBytes = Long.parseLong(config.get("producer.override.max.request.size"));
    Map<String, Object> target = clientConfig(config, "target.cluster.");
    target.put("request.timeout.ms", STANDBY_REQUEST_MS);
    primary = Admin.create(clientConfig(config, "source.cluster."));
    try {
      standby = Admin.create(target);
    } catch (RuntimeException e) {
      primary.close(Duration.ZERO);
      throw e;
    }
  }

  static Map<String, Object> clientConfig(Map<String, String> config, String prefix) {
    Map<String, Object> client = new HashMap<>(Utils.entriesWithPrefix(config, prefix));
    // A config of fams-ops 0.7.0 sets it to none, with which a client tries only the brokers that were the last to stop.
    client.remove("metadata.recovery.strategy");
    return client;
  }

  @Override
  public Standby standby(Set<TopicPartition> partitions) throws InterruptedException {
    try {
      return Standby.read(standby, partitions, maxRequestBytes);
    } catch (ExecutionException e) {
      LOG.debug("Could not describe the topics of the standby", e);
      return null;
    }
  }

  @Override
  public Map<String, String> primaryIds(Set<String> topics) {
    return idsOf(topics, primary, "primary");
  }

  @Override
  public Map<String, String> standbyIds(Set<String> topics) {
    try {
      if (!task.awaitSends(SENDS_MS)) throw new ConnectException("The standby has not acknowledged the records of " + topics);
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    }
    return idsOf(topics, standby, "standby");
  }

  private static Map<String, String> idsOf(Set<String> topics, Admin admin, String role) {
    Map<String, String> ids = new HashMap<>();
    admin.describeTopics(topics).topicNameValues().forEach((name, description) -> {
      try {
        ids.put(name, description.get().topicId().toString());
      } catch (InterruptedException | ExecutionException e) {
        if (e.getCause() instanceof UnknownTopicOrPartitionException || e.getCause() instanceof TopicAuthorizationException) return;
        throw new ConnectException("Could not read the id of topic " + name + " on the " + role, e);
      }
    });
    return ids;
  }

  @Override
  public Map<TopicPartition, Long> logStarts(Set<TopicPartition> partitions) {
    Map<TopicPartition, OffsetSpec> request = partitions.stream().collect(Collectors.toMap(one -> one, one -> OffsetSpec.earliest()));
    try {
      return primary.listOffsets(request).all().get().entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().offset()));
    } catch (InterruptedException | ExecutionException e) {
      throw new ConnectException("Could not read the log start offsets of " + partitions + " on the primary", e);
    }
  }

  void close() {
    primary.close(Duration.ZERO);
    standby.close(Duration.ZERO);
  }
}
