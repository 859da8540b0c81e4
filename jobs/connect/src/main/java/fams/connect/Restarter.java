package fams.connect;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.health.AbstractState;
import org.apache.kafka.connect.health.ConnectClusterState;
import org.apache.kafka.connect.health.ConnectorHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restarts the connectors and tasks that have failed on this worker, with a capped back-off and no limit. Connect never does. */
final class Restarter {
  private static final Logger LOG = LoggerFactory.getLogger(Restarter.class);

  private static final long FIRST_DELAY_MS = 5_000;
  private static final long LONGEST_DELAY_MS = 60_000;
  /** The back-off starts again after this long without a failure. */
  private static final long STEADY_MS = 300_000;
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  /** @param restarted whether the restart that was due has been requested, so that FAILED now means another failure */
  private record Backoff(long delayMs, long dueAt, boolean restarted) {}

  private final ConnectClusterState cluster;
  private final URI self;
  private final Map<TaskActivity.Id, Backoff> backoffs = new HashMap<>();
  /** The config with which each connector last failed. */
  private final Map<String, Map<String, String>> failedConfigs = new HashMap<>();
  private HttpClient client;

  Restarter(ConnectClusterState cluster, URI self) {
    this.cluster = cluster;
    this.self = self;
  }

  void poll() throws InterruptedException {
    Collection<String> names = cluster.connectors();
    TaskActivity.ALL.keySet().removeIf(id -> !names.contains(id.connector()));
    backoffs.keySet().removeIf(id -> !names.contains(id.connector()));
    failedConfigs.keySet().retainAll(names);
    for (String name : names) {
      try {
        forgetIfReconfigured(name);
        ConnectorHealth health = cluster.connectorHealth(name);
        inspect(new TaskActivity.Id(name, TaskActivity.CONNECTOR), health.connectorState());
        for (var task : health.tasksState().values()) inspect(new TaskActivity.Id(name, task.taskId()), task);
      } catch (ConnectException | IOException e) {
        // A connector has no status until it has started, and requests fail during a rebalance.
        LOG.debug("Could not inspect or restart {}", name, e);
      }
    }
  }

  private void forgetIfReconfigured(String name) {
    Map<String, String> failed = failedConfigs.get(name);
    if (failed == null || failed.equals(cluster.connectorConfig(name))) return;
    failedConfigs.remove(name);
    backoffs.keySet().removeIf(id -> id.connector().equals(name));
    TaskActivity.ALL.forEach((id, activity) -> {
      if (id.connector().equals(name)) activity.forgetFailures();
    });
  }

  private void inspect(TaskActivity.Id id, AbstractState state) throws IOException, InterruptedException {
    long now = TaskActivity.now();
    Backoff last = backoffs.get(id);
    if (!"FAILED".equals(state.state()) || !self.getAuthority().equals(state.workerId())) {
      if (last != null && now - last.dueAt() > STEADY_MS) backoffs.remove(id);
      else if (last != null) backoffs.put(id, new Backoff(last.delayMs(), last.dueAt(), true));
    } else if (last == null || last.restarted()) {
      long delay = last == null ? FIRST_DELAY_MS : Math.min(2 * last.delayMs(), LONGEST_DELAY_MS);
      failedConfigs.put(id.connector(), cluster.connectorConfig(id.connector()));
      backoffs.put(id, new Backoff(delay, now + delay, false));
      TaskActivity.of(id.connector(), id.task()).onFailure(Secrets.redact(String.valueOf(state.traceMessage())));
      LOG.warn("{} has failed; restarting it in {} s", describe(id), delay / 1000);
    } else if (now >= last.dueAt()) {
      backoffs.put(id, new Backoff(last.delayMs(), now, true));
      restart(id);
    }
  }

  private void restart(TaskActivity.Id id) throws IOException, InterruptedException {
    if (client == null) client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(RestCertificate.context()).build();
    String connector = "/connectors/" + URLEncoder.encode(id.connector(), StandardCharsets.UTF_8).replace("+", "%20");
    String path = connector + (id.task() == TaskActivity.CONNECTOR ? "" : "/tasks/" + id.task()) + "/restart";
    HttpRequest request = HttpRequest.newBuilder(self.resolve(path)).timeout(REQUEST_TIMEOUT).POST(HttpRequest.BodyPublishers.noBody()).build();
    HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() >= 300) LOG.warn("Could not restart {}: {}", describe(id), response.body());
  }

  private static String describe(TaskActivity.Id id) {
    return id.task() == TaskActivity.CONNECTOR ? "Connector " + id.connector() : "Task " + id.task() + " of " + id.connector();
  }
}
