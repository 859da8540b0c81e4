package fams.application;

import fams.streaming.SparkListenerBase;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.spark.scheduler.JobSucceeded$;
import org.apache.spark.scheduler.SparkListenerApplicationStart;
import org.apache.spark.scheduler.SparkListenerJobEnd;

/** Judges a Spark application without structured queries by its jobs. Spark instantiates it from spark.extraListeners. */
public final class JobWatch extends SparkListenerBase {
  /** Time after the first job in which a query may still start, or the first batches fail. */
  private static final long SETTLE_MS = 15_000;
  /** A DStream with a long batch interval runs no job for a while. */
  private static final long SILENCE_MS = 90_000;
  private static final long PROVEN_MS = 60_000;
  private static final AtomicInteger SUCCEEDED = new AtomicInteger();
  private static volatile long firstSuccessMs;
  private static volatile boolean hasContext;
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

  static boolean hasContext() {
    return hasContext;
  }

  @Override
  public void onJobEnd(SparkListenerJobEnd end) {
    if (end.jobResult() == JobSucceeded$.MODULE$ && SUCCEEDED.incrementAndGet() == 1) firstSuccessMs = Launcher.workingMs();
  }

  static Workload.Phase phase() {
    long sinceSuccessMs = firstSuccessMs == 0 ? 0 : Launcher.workingMs() - firstSuccessMs;
    if (sinceSuccessMs >= PROVEN_MS && SUCCEEDED.get() > 1) return Workload.Phase.PROVEN;
    return sinceSuccessMs >= SETTLE_MS || Launcher.workingMs() >= SILENCE_MS ? Workload.Phase.READY : Workload.Phase.STARTING;
  }
}
