package fams.connect.mirror;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.source.SourceRecord;

/** What the standby would accept now. One rejected or blocked write fails the transaction, and with it every topic of the task. */
record Standby(Map<TopicPartition, String> unwritable, Map<String, Limits> limits) {
  static final Standby UNKNOWN = new Standby(Map.of(), Map.of());

  private static final int TIMEOUT_MS = 10_000;
  /** The most that a batch, a record and a header add to the bytes of the key, the value and the headers. */
  private static final int BATCH_OVERHEAD = 128;
  private static final int HEADER_OVERHEAD = 10;

  record Limits(String sizeKey, long maxBytes, boolean needsKey, long beforeMaxMs, long afterMaxMs) {}

  /** @throws ExecutionException if the standby does not respond */
  static Standby read(Admin admin, Set<TopicPartition> partitions, long maxRequestBytes) throws InterruptedException, ExecutionException {
    List<String> names = partitions.stream().map(TopicPartition::topic).distinct().toList();
    var topics = admin.describeTopics(names, new DescribeTopicsOptions().includeAuthorizedOperations(true).timeoutMs(TIMEOUT_MS));
    var configs = admin.describeConfigs(names.stream().map(Standby::resourceOf).toList(), new DescribeConfigsOptions().timeoutMs(TIMEOUT_MS));
    Standby standby = new Standby(new HashMap<>(), new HashMap<>());
    for (TopicPartition partition : partitions) {
      String name = partition.topic();
      try {
        Config config = configs.values().get(resourceOf(name)).get();
        standby.limits.computeIfAbsent(name, key -> limitsOf(config, maxRequestBytes));
        String problem = problemOf(topics.topicNameValues().get(name).get(), partition.partition(), config);
        if (problem != null) standby.unwritable.put(partition, problem);
      } catch (ExecutionException e) {
        if (e.getCause() instanceof UnknownTopicOrPartitionException) standby.unwritable.put(partition, "the standby lacks the topic");
        else if (e.getCause() instanceof TopicAuthorizationException) standby.unwritable.put(partition, "the mirror lacks its ACLs");
        else throw e;
      }
    }
    return standby;
  }

  private static ConfigResource resourceOf(String topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic);
  }

  private static long numberOf(Config config, String key) {
    return Long.parseLong(config.get(key).value());
  }

  private static String problemOf(TopicDescription topic, int partition, Config config) {
    if (partition >= topic.partitions().size()) return "the standby lacks the partition";
    if (topic.authorizedOperations() != null && !topic.authorizedOperations().contains(AclOperation.WRITE)) return "the mirror lacks its ACLs";
    TopicPartitionInfo info = topic.partitions().get(partition);
    if (info.leader() == null || info.leader().isEmpty()) return "it has no leader on the standby";
    long minIsr = Math.min(numberOf(config, "min.insync.replicas"), info.replicas().size());
    return info.isr().size() < minIsr ? "it is below min.insync.replicas on the standby" : null;
  }

  private static Limits limitsOf(Config config, long maxRequestBytes) {
    var size = Map.of(
            "max.message.bytes", numberOf(config, "max.message.bytes"),
            "segment.bytes", numberOf(config, "segment.bytes"),
            "max.request.size", maxRequestBytes)
        .entrySet().stream().min(Map.Entry.comparingByValue()).orElseThrow();
    return new Limits(
        size.getKey(), size.getValue(), config.get("cleanup.policy").value().contains("compact"),
        numberOf(config, "message.timestamp.before.max.ms"), numberOf(config, "message.timestamp.after.max.ms"));
  }

  /** Why the record may be rejected; null if it will not be. Its size after compression is unknown, so the size before counts. */
  String objectionTo(SourceRecord record, long now) {
    Limits of = limits.get(record.topic());
    if (of == null) return null;
    long bytes = BATCH_OVERHEAD + sizeOf(record.key()) + sizeOf(record.value());
    for (Header header : record.headers()) bytes += HEADER_OVERHEAD + header.key().length() + sizeOf(header.value());
    if (bytes > of.maxBytes()) return "a record of " + bytes + " bytes exceeds " + of.sizeKey() + "=" + of.maxBytes() + " on the standby";
    if (of.needsKey() && record.key() == null) return "a record has no key, and the topic has cleanup.policy=compact on the standby";
    long age = record.timestamp() == null ? 0 : now - record.timestamp();
    if (age > of.beforeMaxMs()) return "a record is older than message.timestamp.before.max.ms on the standby";
    return -age > of.afterMaxMs() ? "a record is newer than message.timestamp.after.max.ms on the standby" : null;
  }

  private static int sizeOf(Object bytes) {
    return bytes instanceof byte[] array ? array.length : 0;
  }
}
