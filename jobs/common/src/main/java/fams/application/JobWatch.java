package fams.application;

import fams.streaming.SparkListenerBase;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.spark.SparkEnv;
import org.apache.spark.scheduler.JobSucceeded$;
import org.apache.spark.scheduler.SparkListenerApplicationStart;
import org.apache.spark.scheduler.SparkListenerExecutorAdded;
import org.apache.spark.scheduler.SparkListenerExecutorRemoved;
import org.apache.spark.scheduler.SparkListenerJobEnd;
import org.apache.spark.scheduler.SparkListenerJobStart;

/** Judges a Spark application without structured queries by its jobs. Spark instantiates it from spark.extraListeners. */
public final class JobWatch extends SparkListenerBase {
  /** Time after the first job in which a query may still start, or the first batches fail. */
  private static final long SETTLE_MS = 15_000;
  /** A long first job, a DStream with a long batch interval and a program without Spark count as running after this time. */
  private static final long SILENCE_MS = 90_000;
  private static final long PROVEN_MS = 60_000;
  private static final AtomicInteger SUCCEEDED = new AtomicInteger();
  private static final Set<String> EXECUTORS = ConcurrentHashMap.newKeySet();
  private static final AtomicInteger ACTIVE_JOBS = new AtomicInteger();
  private static volatile boolean hasLostExecutor;
  private static volatile long firstSuccessMs;
  private static volatile boolean hasContext;
  private static volatile boolean expectsContext;
  private static volatile boolean hasStartedJob;
  private static volatile String appId;

  @Override
  public void onApplicationStart(SparkListenerApplicationStart start) {
    hasContext = true;
    appId = start.appId().isDefined() ? start.appId().get() : null;
  }

  /** Null until Spark has started. */
  static String appId() {
    return appId;
  }

  static void expectContext() {
    expectsContext = true;
  }

  static boolean hasContext() {
    return hasContext;
  }

  @Override
  public void onExecutorAdded(SparkListenerExecutorAdded added) {
    if (!added.executorId().contains("driver")) EXECUTORS.add(added.executorId());
  }

  @Override
  public void onExecutorRemoved(SparkListenerExecutorRemoved removed) {
    hasLostExecutor |= EXECUTORS.remove(removed.executorId());
  }

  /** Whether a job is waiting, and all the executors that the application has had are gone. */
  static boolean isStarved() {
    return hasLostExecutor && EXECUTORS.isEmpty() && ACTIVE_JOBS.get() > 0;
  }

  @Override
  public void onJobStart(SparkListenerJobStart start) {
    hasStartedJob = true;
    ACTIVE_JOBS.incrementAndGet();
  }

  @Override
  public void onJobEnd(SparkListenerJobEnd end) {
    ACTIVE_JOBS.decrementAndGet();
    if (end.jobResult() == JobSucceeded$.MODULE$ && SUCCEEDED.incrementAndGet() == 1) firstSuccessMs = Launcher.workingMs();
  }

  static Workload.Phase phase() {
    return phaseAt(Launcher.workingMs());
  }

  static Workload.Phase phaseAt(long workingMs) {
    long sinceSuccessMs = firstSuccessMs == 0 ? 0 : workingMs - firstSuccessMs;
    if (sinceSuccessMs >= PROVEN_MS && SUCCEEDED.get() > 1) return Workload.Phase.PROVEN;
    return sinceSuccessMs >= SETTLE_MS || workingMs >= SILENCE_MS && !awaitsFirstWork() ? Workload.Phase.READY : Workload.Phase.STARTING;
  }

  private static boolean awaitsFirstWork() {
    return (hasContext || expectsContext) && !hasStartedJob && !hasStartedDStream() && !isReplaced();
  }

  /** Spark 1.3.1 has neither an event nor an accessor for a started StreamingContext. */
  private static boolean hasStartedDStream() {
    Thread[] threads = new Thread[2 * Thread.activeCount()];
    return Arrays.stream(threads, 0, Thread.enumerate(threads)).anyMatch(thread -> thread.getName().equals("RecurringTimer - JobGenerator"));
  }

  /** A program that sets spark.extraListeners in its code runs its jobs unseen. */
  private static boolean isReplaced() {
    SparkEnv env = SparkEnv.get();
    return env != null && !env.conf().get("spark.extraListeners", "").contains(JobWatch.class.getName());
  }
}
