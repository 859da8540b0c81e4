package fams.connect;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link Restarter}, and reports the activity of this worker's tasks at /fams-ops/tasks. */
public final class Extension implements ConnectRestExtension {
  private static final Logger LOG = LoggerFactory.getLogger(Extension.class);
  private static final long POLL_SECONDS = 2;
  private static final long PUBLICATION_SECONDS = 30;

  /** Three threads, because the restarter blocks while the brokers are down, and a database can hang. */
  private ScheduledExecutorService timer;
  private URI self;
  private String secrets;

  /** The REST resource. */
  @Path("/fams-ops/tasks")
  @Produces(MediaType.APPLICATION_JSON)
  public static final class Tasks {
    @GET
    public List<Map<String, Object>> list() {
      Progress.sample();
      Map<String, Rejections.Entry> rejections = Worker.rejections().all();
      for (String connector : rejections.keySet()) TaskActivity.of(new TaskActivity.Id(connector, TaskActivity.CONNECTOR));
      return TaskActivity.ALL.entrySet().stream().map(entry -> {
        TaskActivity.Id id = entry.getKey();
        Map<String, Object> report = entry.getValue().report(id);
        report.put("heldBack", Restarter.reasonToHoldBack(id));
        if (id.task() == TaskActivity.CONNECTOR && rejections.containsKey(id.connector())) report.put("rejected", rejections.get(id.connector()).report());
        return report;
      }).toList();
    }

    /** Lets the tasks of a connector start again that has crashed this worker. */
    @POST
    @Path("/{connector}/release")
    public void release(@PathParam("connector") String connector) {
      Worker.crashGuard().release(connector);
    }
  }

  private interface Job {
    void run() throws Exception;
  }

  @Override
  public void configure(Map<String, ?> config) {
    self = URI.create(config.get("listeners").toString());
    secrets = String.valueOf(config.get("config.providers.secret.param.directory"));
  }

  @Override
  public void register(ConnectRestExtensionContext context) {
    context.configurable().register(Tasks.class).register(ResponseRedaction.class);
    timer = Executors.newScheduledThreadPool(3, job -> {
      Thread thread = new Thread(job, "fams-ops-extension");
      thread.setDaemon(true);
      return thread;
    });
    repeat(POLL_SECONDS, Progress::sample);
    repeat(POLL_SECONDS, Worker.crashGuard()::tick);
    repeat(POLL_SECONDS, new Restarter(context.clusterState(), self)::poll);
    repeat(PUBLICATION_SECONDS, new Publications(context.clusterState(), secrets)::poll);
  }

  /** The executor would never run a job again that has thrown once. */
  private void repeat(long seconds, Job job) {
    timer.scheduleWithFixedDelay(() -> {
      try {
        job.run();
      } catch (Exception e) {
        if (!timer.isShutdown()) LOG.warn("Could not inspect the tasks; retrying: {}", e.toString());
      }
    }, seconds, seconds, TimeUnit.SECONDS);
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
