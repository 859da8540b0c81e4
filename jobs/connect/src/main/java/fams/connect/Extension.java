package fams.connect;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link Restarter}, and reports the activity of this worker's tasks at /fams-ops/tasks. */
public final class Extension implements ConnectRestExtension {
  private static final Logger LOG = LoggerFactory.getLogger(Extension.class);
  private static final long POLL_SECONDS = 2;

  /** Two threads, because the restarter blocks while the brokers are down. */
  private ScheduledExecutorService timer;
  private URI self;

  /** The REST resource. */
  @Path("/fams-ops/tasks")
  @Produces(MediaType.APPLICATION_JSON)
  public static final class Tasks {
    @GET
    public List<Map<String, Object>> list() throws JMException {
      Progress.sample();
      return TaskActivity.ALL.entrySet().stream().map(entry -> entry.getValue().report(entry.getKey())).toList();
    }
  }

  private interface Job {
    void run() throws Exception;
  }

  @Override
  public void configure(Map<String, ?> config) {
    self = URI.create(config.get("listeners").toString());
  }

  @Override
  public void register(ConnectRestExtensionContext context) {
    context.configurable().register(Tasks.class).register(ResponseRedaction.class);
    timer = Executors.newScheduledThreadPool(2, job -> {
      Thread thread = new Thread(job, "fams-ops-extension");
      thread.setDaemon(true);
      return thread;
    });
    repeat(Progress::sample);
    repeat(new Restarter(context.clusterState(), self)::poll);
  }

  /** The executor would never run a job again that has thrown once. */
  private void repeat(Job job) {
    timer.scheduleWithFixedDelay(() -> {
      try {
        job.run();
      } catch (Exception e) {
        if (!timer.isShutdown()) LOG.warn("Could not inspect the tasks; retrying: {}", e.toString());
      }
    }, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public String version() {
    return "1";
  }

  @Override
  public void close() {
    if (timer != null) timer.shutdownNow();
  }
}
