package fams.application;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The consumer group that is named after the application. Its ACL is the assignment: the application has another principal on each host,
 * and only those of its hosts have ACLs, so the brokers themselves reject a copy on any other host.
 */
final class ApplicationGroup implements Assignment {
  private static final String TIMEOUT_MS = "8000";
  /** A config of a group that never exists holds the marker: unlike an offset, it needs no topic and does not expire. */
  private static final String MARKER_KEY = "share.auto.offset.reset";
  /** The only kind of value of that config that takes any number. */
  private static final String DURATION = "by_duration:";
  private final String name;
  private final Properties client;
  /** The brokers' other addresses, separated by commas. */
  private final String advertised;
  private Admin admin;

  ApplicationGroup(String name, Properties client, String advertised) {
    this.advertised = advertised;
    this.name = name;
    this.client = client;
    client.put("client.id", "fams-ops-" + name);
    client.put("default.api.timeout.ms", TIMEOUT_MS);
    client.put("request.timeout.ms", "4000");
    client.put("auto.include.jmx.reporter", "false");
    client.put("enable.metrics.push", "false");
    client.put("metadata.recovery.strategy", "rebootstrap");
  }

  /** Fails while no broker's name can be resolved. */
  private synchronized Admin admin() throws Hold {
    try {
      if (admin == null) admin = Admin.create(client);
      return admin;
    } catch (KafkaException e) {
      throw unavailable(e);
    }
  }

  @Override
  public void require() throws Hold {
    committed();
  }

  @Override
  public long leaseMs() {
    return Long.MAX_VALUE;
  }

  @Override
  public String clusterId() throws Hold {
    return await(admin().describeCluster().clusterId());
  }

  @Override
  public boolean hasCommittedOffsets() throws Hold {
    return !committed().isEmpty();
  }

  @Override
  public StateMarker stateMarker(String stateName) throws Hold {
    String value = readMarker(stateName);
    return value == null ? StateMarker.UNKNOWN : value.equals("latest") ? StateMarker.STATELESS : StateMarker.STATEFUL;
  }

  @Override
  public void setStateMarker(String stateName, boolean hasState) throws Hold {
    writeMarker(stateName, hasState ? "earliest" : "latest");
  }

  @Override
  public long lastRun(String stateName) throws Hold {
    String value = readMarker(stateName);
    return value != null && value.startsWith(DURATION) ? Duration.parse(value.substring(DURATION.length())).getSeconds() : 0;
  }

  @Override
  public void setLastRun(String stateName, long seconds) throws Hold {
    writeMarker(stateName, DURATION + "PT" + seconds + "S");
  }

  private String readMarker(String stateName) throws Hold {
    try {
      return marker(stateName).read(anyBroker());
    } catch (IOException | KafkaException e) {
      throw holdFor(e);
    }
  }

  private void writeMarker(String stateName, String value) throws Hold {
    try {
      marker(stateName).write(anyBroker(), value);
    } catch (IOException | KafkaException e) {
      throw holdFor(e);
    }
  }

  /** See markerGroupOf in src/features/applications/model/principals.ts. */
  private GroupConfig marker(String stateName) {
    return new GroupConfig(client, "fams-ops-state-of-" + stateName, MARKER_KEY);
  }

  /** In KRaft, the controller that a client is told of is a random live broker. */
  private Node anyBroker() throws Hold {
    return await(admin().describeCluster().controller());
  }

  @Override
  public boolean hasConsumers() throws Hold {
    try {
      return !admin().describeConsumerGroups(List.of(name)).describedGroups().get(name).get().members().isEmpty();
    } catch (ExecutionException | InterruptedException e) {
      // That is also the answer for a share group or a streams group.
      if (e.getCause() instanceof GroupIdNotFoundException) return false;
      throw unavailable(e);
    }
  }

  @Override
  public Map<String, Long> consumedOffsets() throws Hold {
    Map<String, Long> offsets = new HashMap<>();
    committed().forEach((partition, offset) -> {
      if (offset != null) offsets.put(partition.toString(), offset.offset());
    });
    return offsets;
  }

  Map<TopicPartition, OffsetAndMetadata> committed() throws Hold {
    return await(admin().listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata());
  }

  void commit(Map<TopicPartition, OffsetAndMetadata> offsets) throws Hold {
    await(admin().alterConsumerGroupOffsets(name, offsets).all());
  }

  /** Goes by the hosts alone, because the cluster has several listeners. */
  boolean mayBeThisCluster(String servers) {
    String own = client.getProperty("bootstrap.servers");
    try {
      List<InetAddress> theirs = servers.equals(own) ? List.of() : addressesOf(servers);
      return theirs.isEmpty() || theirs.stream().anyMatch(InetAddress::isLoopbackAddress) || !Collections.disjoint(theirs, addressesOf(own + "," + advertised));
    } catch (UnknownHostException e) {
      return true;
    }
  }

  private static List<InetAddress> addressesOf(String servers) throws UnknownHostException {
    List<InetAddress> addresses = new ArrayList<>();
    for (String server : servers.split(",")) addresses.addAll(List.of(InetAddress.getAllByName(server.trim().replaceAll("^\\w+://|:\\d+$", ""))));
    return addresses;
  }

  /** Leaves out topics that this cluster does not show, such as those of a source that reads another cluster. */
  Map<String, String> topicIds(Collection<String> topics) throws Hold {
    Map<String, String> ids = new HashMap<>();
    for (var entry : admin().describeTopics(topics).topicNameValues().entrySet()) {
      try {
        ids.put(entry.getKey(), entry.getValue().get().topicId().toString());
      } catch (ExecutionException | InterruptedException e) {
        if (!(e.getCause() instanceof UnknownTopicOrPartitionException || e.getCause() instanceof TopicAuthorizationException)) throw unavailable(e);
      }
    }
    return ids;
  }

  /** The latest are the last stable offsets, because a query that reads only committed records cannot get further. */
  Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec which) throws Hold {
    var request = partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> which));
    var offsets = await(admin().listOffsets(request, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED)).all());
    return offsets.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().offset()));
  }

  private static <T> T await(KafkaFuture<T> future) throws Hold {
    try {
      return future.get();
    } catch (ExecutionException | InterruptedException e) {
      throw holdFor(e);
    }
  }

  private static Hold holdFor(Exception failure) {
    Throwable cause = failure instanceof ExecutionException ? failure.getCause() : failure;
    return cause instanceof GroupAuthorizationException ? new Hold(Hold.Cause.UNASSIGNED, "the application has no ACLs on this host") : unavailable(failure);
  }

  private static Hold unavailable(Exception cause) {
    return new Hold(Hold.Cause.UNAVAILABLE, "a request to Kafka has failed: " + Status.rootCauseOf(cause));
  }
}
