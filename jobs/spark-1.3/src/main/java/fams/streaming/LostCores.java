package fams.streaming;

import akka.actor.ActorSystem;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.log4j.Logger;
import org.apache.spark.JavaSparkListener;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkEnv;
import org.apache.spark.deploy.ApplicationDescription;
import org.apache.spark.deploy.Command;
import org.apache.spark.deploy.client.AppClient;
import org.apache.spark.deploy.client.AppClientListener;
import org.apache.spark.scheduler.SparkListenerApplicationEnd;
import org.apache.spark.scheduler.SparkListenerExecutorAdded;
import org.apache.spark.scheduler.SparkListenerExecutorRemoved;
import org.apache.spark.util.AkkaUtils;
import scala.Option;
import scala.collection.immutable.List;
import scala.collection.immutable.List$;
import scala.collection.immutable.Map$;

/**
 * Gets replacement cores after a worker's host is lost. The Spark 1.3.1 master frees the lost cores, but schedules again only on an event
 * such as a registration, so the application could wait forever. This listener triggers scheduling by briefly registering a second
 * application that requests no cores.
 */
public final class LostCores extends JavaSparkListener {
  /** Long enough for a worker process to be restarted. */
  private static final long RETRY_INTERVAL_MS = 15_000;
  /** The master removes an unresponsive worker within two minutes. */
  private static final int MAX_ATTEMPTS = 10;
  private static final long REGISTRATION_TIMEOUT_MS = 10_000;
  private static final Logger LOG = Logger.getLogger(LostCores.class);
  private final Map<String, Integer> executors = new HashMap<>();
  private int peakCores;
  private boolean recovering;

  public LostCores() {
    SparkLogWatcher.onFailedLaunch(executor -> onFailedLaunch());
  }

  @Override
  public synchronized void onExecutorAdded(SparkListenerExecutorAdded added) {
    executors.put(added.executorId(), added.executorInfo().totalCores());
    peakCores = Math.max(peakCores, cores());
  }

  @Override
  public synchronized void onExecutorRemoved(SparkListenerExecutorRemoved removed) {
    if (executors.remove(removed.executorId()) != null) startRecovery();
  }

  /** The master can launch an executor on a host that has just lost power. It never registers, so Spark sends no event for it. */
  private synchronized void onFailedLaunch() {
    peakCores = Math.max(peakCores, cores() + 1);
    startRecovery();
  }

  private void startRecovery() {
    if (recovering) return;
    recovering = true;
    Thread thread = new Thread(this::recoverCores, "lost-cores");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public synchronized void onApplicationEnd(SparkListenerApplicationEnd end) {
    executors.clear();
    peakCores = 0;
  }

  private int cores() {
    return executors.values().stream().mapToInt(Integer::intValue).sum();
  }

  private void recoverCores() {
    try {
      for (int attempts = 0; ; attempts++) {
        Thread.sleep(RETRY_INTERVAL_MS);
        if (!shouldRetry(attempts)) return;
        try {
          triggerScheduling(SparkEnv.get());
        } catch (RuntimeException failure) {
          LOG.warn("fams-ops: could not trigger scheduling on the master", failure);
        }
      }
    } catch (InterruptedException e) {
      // This thread is never interrupted.
    }
  }

  /** After this returns false, the next lost executor starts a new thread. */
  private synchronized boolean shouldRetry(int attempts) {
    int missing = peakCores - cores();
    recovering = missing > 0 && attempts < MAX_ATTEMPTS;
    if (recovering) LOG.warn("fams-ops: " + missing + " of " + peakCores + " cores were lost; asking the master to assign free cores");
    return recovering;
  }

  private static void triggerScheduling(SparkEnv spark) throws InterruptedException {
    SparkConf conf = spark.conf();
    ActorSystem actors = AkkaUtils.createActorSystem("reminder", conf.get("spark.driver.host"), 0, conf, spark.securityManager())._1();
    try {
      String[] masters = conf.get("spark.master").substring("spark://".length()).split(",");
      for (int i = 0; i < masters.length; i++) masters[i] = "spark://" + masters[i];
      List<String> none = List$.MODULE$.empty();
      Command emptyCommand = new Command("", none, Map$.MODULE$.empty(), none, none, none);
      ApplicationDescription description =
          new ApplicationDescription("reminder of free cores", Option.apply(0), 1, emptyCommand, "", Option.empty(), Option.empty());
      CountDownLatch registered = new CountDownLatch(1);
      AppClient client = new AppClient(actors, masters, description, new Registration(registered), conf);
      client.start();
      registered.await(REGISTRATION_TIMEOUT_MS, TimeUnit.MILLISECONDS);
      client.stop();
    } finally {
      actors.shutdown();
    }
  }

  /** Only the registration matters; all other callbacks are ignored. */
  private static final class Registration implements AppClientListener {
    private final CountDownLatch registered;

    Registration(CountDownLatch registered) {
      this.registered = registered;
    }

    @Override
    public void connected(String id) {
      registered.countDown();
    }

    @Override
    public void disconnected() {}

    @Override
    public void dead(String reason) {}

    @Override
    public void executorAdded(String id, String workerId, String address, int cores, int memory) {}

    @Override
    public void executorRemoved(String id, String message, Option<Object> exitStatus) {}
  }
}
