package fams.connect;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigRequest;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigRequest.ClientType;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnector;

/**
 * Allows every override, like Connect's policy All. A worker consults its policy before it creates the clients of a task, which makes it
 * the only public extension point that sees each start of a task, and can refuse it.
 */
public final class TaskStartPolicy implements ConnectorClientConfigOverridePolicy, Versioned {
  private static final String SESSION_TIMEOUT = "session.timeout.ms";
  private static final String PROTOCOL = "group.protocol";

  private String defaultProtocol;
  private Object sessionTimeout;

  @Override
  public void configure(Map<String, ?> config) {
    defaultProtocol = String.valueOf(config.get("consumer." + PROTOCOL));
    // The inventory's own timeout reaches every consumer without this policy.
    sessionTimeout = config.containsKey("consumer." + SESSION_TIMEOUT) ? null : config.get("fams.classic.consumer." + SESSION_TIMEOUT);
  }

  @Override
  public List<ConfigValue> validate(ConnectorClientConfigRequest request) {
    TaskActivity.Id id = TaskActivity.Id.ofCurrentThread();
    if (id != null) onTaskClient(id, request);
    return request.clientProps().entrySet().stream().map(one -> new ConfigValue(one.getKey(), one.getValue(), List.of(), List.of())).toList();
  }

  private void onTaskClient(TaskActivity.Id id, ConnectorClientConfigRequest request) {
    boolean isSink = SinkConnector.class.isAssignableFrom(request.connectorClass());
    if (request.clientType() == ClientType.CONSUMER) setSessionTimeout(request.clientProps());
    if (request.clientType() == (isSink ? ClientType.CONSUMER : ClientType.PRODUCER)) {
      Progress.onStart(id, isSink);
      TaskActivity.of(id).plugin = request.connectorClass();
      admit(id);
    } else if (isSink && request.clientType() == ClientType.PRODUCER) {
      TaskActivity.of(id).run().onDeadLetterProducer();
    }
  }

  private static void admit(TaskActivity.Id id) {
    try {
      Worker.crashGuard().admit(id.connector());
    } catch (ConnectException refusal) {
      TaskActivity.of(id).run().onRefused();
      throw refusal;
    }
  }

  /** With group.protocol=consumer, the broker sets the session timeout, and a consumer that has one refuses to start. */
  private void setSessionTimeout(Map<String, Object> overrides) {
    boolean isClassic = !String.valueOf(overrides.getOrDefault(PROTOCOL, defaultProtocol)).trim().equalsIgnoreCase("consumer");
    if (isClassic && sessionTimeout != null) overrides.putIfAbsent(SESSION_TIMEOUT, sessionTimeout);
  }

  @Override
  public String version() {
    return "1";
  }

  @Override
  public void close() {}
}
