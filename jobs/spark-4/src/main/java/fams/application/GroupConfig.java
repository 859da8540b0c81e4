package fams.application;

import java.io.IOException;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;

/** One config of a group. It sends the requests itself, because the admin client of Spark's kafka-clients 3.9 has no such resource type. */
final class GroupConfig {
  private static final byte GROUP_RESOURCE = 32;
  private static final byte DYNAMIC_GROUP_CONFIG = 8;
  private static final int TIMEOUT_MS = 4000;

  private final Properties client;
  private final String group;
  private final String key;

  GroupConfig(Properties client, String group, String key) {
    this.client = client;
    this.group = group;
    this.key = key;
  }

  /** @return null unless it has been set */
  String read(Node broker) throws IOException {
    var resource = new DescribeConfigsRequestData.DescribeConfigsResource().setResourceType(GROUP_RESOURCE).setResourceName(group).setConfigurationKeys(List.of(key));
    var request = new DescribeConfigsRequest.Builder(new DescribeConfigsRequestData().setResources(List.of(resource)));
    var result = ((DescribeConfigsResponse) send(broker, request)).data().results().get(0);
    Errors.forCode(result.errorCode()).maybeThrow();
    return result.configs().stream().filter(config -> config.configSource() == DYNAMIC_GROUP_CONFIG).map(config -> config.value()).findFirst().orElse(null);
  }

  void write(Node broker, String value) throws IOException {
    var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource().setResourceType(GROUP_RESOURCE).setResourceName(group);
    resource.configs().add(new IncrementalAlterConfigsRequestData.AlterableConfig().setName(key).setValue(value));
    var data = new IncrementalAlterConfigsRequestData();
    data.resources().add(resource);
    var response = (IncrementalAlterConfigsResponse) send(broker, new IncrementalAlterConfigsRequest.Builder(data));
    Errors.forCode(response.data().responses().get(0).errorCode()).maybeThrow();
  }

  private AbstractResponse send(Node broker, AbstractRequest.Builder<?> request) throws IOException {
    try (Metrics metrics = new Metrics();
        NetworkClient network = ClientUtils.createNetworkClient(new AdminClientConfig(client), group, metrics, "group-config", new LogContext(),
            new ApiVersions(), Time.SYSTEM, 1, TIMEOUT_MS, new ManualMetadataUpdater(), new DefaultHostResolver())) {
      if (!NetworkClientUtils.awaitReady(network, broker, Time.SYSTEM, TIMEOUT_MS)) throw new IOException(broker.host() + " does not respond");
      return NetworkClientUtils.sendAndReceive(network, network.newClientRequest(broker.idString(), request, Time.SYSTEM.milliseconds(), true), Time.SYSTEM).responseBody();
    }
  }
}
