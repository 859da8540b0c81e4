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

/**
 * Restarts the connectors and tasks that have failed on this worker, which Connect never does. The back-off is capped and there is no
 * limit, unless a restart does harm: see {@link Repeats} and {@link CrashGuard}.
 */
final class Restarter {
  private static final Logger LOG = LoggerFactory.getLogger(Restarter.class);

  private static final long FIRST_DELAY_MS = 5_000;
  private static final long LONGEST_DELAY_MS = 60_000;
  /** The back-off starts again after this long without a failure. */
  private static final long STEADY_MS = 300_000;
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  /**
   * @param run the run that has failed. FAILED with another one means another failure
   * @param restarted whether the restart that was due has been requested
   */
  private record Backoff(TaskRun run, long delayMs, long dueAt, boolean restarted) {}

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

  /** Whether the connector is never held back. That suits the mirror: it must recover unattended, and a restart duplicates no record. */
  static boolean isUnlimited(String connector) {
    return connector.startsWith("fams-ops-mirror");
  }

  /** Why this task is not restarted if it has failed; null if it is. */
  static String reasonToHoldBack(TaskActivity.Id id) {
    if (id.task() == TaskActivity.CONNECTOR || isUnlimited(id.connector())) return null;
    if (Worker.crashGuard().isBlamed(id.connector())) return "crashes";
    if (Worker.crashGuard().mustWait(id.connector())) return "suspect";
    return TaskActivity.of(id).isRepeating() ? "repeats" : null;
  }

  void poll() throws InterruptedException {
    Collection<String> names = cluster.connectors();
    TaskActivity.ALL.keySet().removeIf(id -> !names.contains(id.connector()));
    backoffs.keySet().removeIf(id -> !names.contains(id.connector()));
    failedConfigs.keySet().retainAll(names);
    Worker.crashGuard().retain(names);
    Worker.rejections().retain(names);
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
    Worker.crashGuard().release(name);
    backoffs.keySet().removeIf(id -> id.connector().equals(name));
    TaskActivity.ALL.forEach((id, activity) -> {
      if (id.connector().equals(name)) activity.forgetFailures();
    });
  }

  private void inspect(TaskActivity.Id id, AbstractState state) throws IOException, InterruptedException {
    long now = TaskActivity.now();
    Backoff last = backoffs.get(id);
    if (!hasFailedHere(id, state)) {
      if (last != null && now - last.dueAt() > STEADY_MS) backoffs.remove(id);
      else if (last != null) backoffs.put(id, new Backoff(last.run(), last.delayMs(), last.dueAt(), true));
      return;
    }
    TaskActivity activity = TaskActivity.of(id);
    if (activity.run().isRefused()) {
      // The task has not failed by itself, so it needs no back-off.
      failedConfigs.putIfAbsent(id.connector(), cluster.connectorConfig(id.connector()));
      if (reasonToHoldBack(id) == null) restart(id);
    } else if (last == null || last.restarted() || last.run() != activity.run()) {
      long delay = last == null ? FIRST_DELAY_MS : Math.min(2 * last.delayMs(), LONGEST_DELAY_MS);
      failedConfigs.put(id.connector(), cluster.connectorConfig(id.connector()));
      backoffs.put(id, new Backoff(activity.run(), delay, now + delay, false));
      activity.onFailure(Secrets.redact(String.valueOf(state.traceMessage())));
      String reason = reasonToHoldBack(id);
      if (reason == null) LOG.warn("{} has failed; restarting it in {} s", describe(id), delay / 1000);
      else LOG.warn("{} has failed and is held back ({}); see \"fams-ops connectors\"", describe(id), reason);
    } else if (now >= last.dueAt() && reasonToHoldBack(id) == null) {
      backoffs.put(id, new Backoff(last.run(), last.delayMs(), now, true));
      restart(id);
    }
  }

  private boolean hasFailedHere(TaskActivity.Id id, AbstractState state) {
    if (!"FAILED".equals(state.state()) || !self.getAuthority().equals(state.workerId())) return false;
    Progress.sample();
    return !TaskActivity.of(id).isAlive();
  }

  private void restart(TaskActivity.Id id) throws IOException, InterruptedException {
    if (client == null) client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(RestCertificate.context()).build();
    String connector = "/connectors/" + URLEncoder.encode(id.connector(), StandardCharsets.UTF_8).replace("+", "%20");
    // A task that has moved to another worker keeps its status until it has started there, and must be left to finish that.
    String path = connector + (id.task() == TaskActivity.CONNECTOR ? "" : "/tasks/" + id.task()) + "/restart?forward=false";
    HttpRequest request = HttpRequest.newBuilder(self.resolve(path)).timeout(REQUEST_TIMEOUT).POST(HttpRequest.BodyPublishers.noBody()).build();
    HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() >= 300) LOG.warn("Could not restart {}: {}", describe(id), response.body());
  }

  private static String describe(TaskActivity.Id id) {
    return id.task() == TaskActivity.CONNECTOR ? "Connector " + id.connector() : "Task " + id.task() + " of " + id.connector();
  }
}
