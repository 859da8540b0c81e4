package fams.streaming;

import fams.publish.HotListServer;
import java.time.LocalDate;
import org.apache.log4j.Logger;

/**
 * Ranks pages by popularity. Executors sum each batch of a Kafka direct stream, and the driver keeps the day's totals and commits them with
 * their offsets. It uses neither Spark checkpoints nor local state, so a standby on another host can take over.
 */
public final class WebPagePopularityValueCalculator {
  private static final Logger LOG = Logger.getLogger(WebPagePopularityValueCalculator.class);
  private static final long FINAL_BATCH_TIMEOUT_MS = 60_000;
  private final CalculatorSettings settings;
  private final CalculatorStatus status;
  private final JobExit jobExit;
  private final Brokers brokers;
  private volatile SnapshotStore store;
  private volatile BatchProcessor processor;
  private volatile Application application;
  private volatile boolean stopping;

  private WebPagePopularityValueCalculator(CalculatorSettings settings, CalculatorStatus status, JobExit jobExit) {
    this.settings = settings;
    this.status = status;
    this.jobExit = jobExit;
    this.brokers = new Brokers(settings.brokers);
  }

  /** @param arguments the properties file */
  public static void main(String[] arguments) {
    JobExit jobExit = new JobExit((state, reason) -> {});
    try {
      if (arguments.length != 1) throw new FatalException("usage: WebPagePopularityValueCalculator FILE.properties");
      CalculatorSettings settings = new CalculatorSettings(Settings.load(arguments[0]));
      CalculatorStatus status = new CalculatorStatus(settings.state, settings.intervalMs);
      // A worker with a full disk fails every application immediately. The supervisor must not treat that as a crash loop.
      jobExit = new JobExit(status::writeFinal, JobExit.MIN_UPTIME_MS);
      WebPagePopularityValueCalculator calculator = new WebPagePopularityValueCalculator(settings, status, jobExit);
      Signals.onStop(calculator::stop);
      calculator.run();
    } catch (Throwable failure) {
      jobExit.with(failure);
    }
  }

  private void run() throws Exception {
    try {
      consume();
    } catch (Throwable failure) {
      // Stopping closes the resources that this thread is waiting on.
      if (!stopping) throw failure;
    }
  }

  private void consume() throws Exception {
    HotListServer server = settings.publish == null ? null : HotListServer.start(settings.publish);
    store = SnapshotStore.create(settings, brokers, status, this::restart);
    // Acquire the lock before starting Spark, so that a standby holds no cores.
    Snapshot last = store.acquire(status);
    Snapshot start = recover(last);
    status.becameActive(store.epoch(), start, store.committedOffset());
    LOG.info("active with epoch " + store.epoch() + ", resuming from offsets " + start.next + " with " + start.records + " records for " + start.day);
    new EndOffsetMonitor(settings.topic, brokers, start.next.keySet(), status, jobExit).start();

    status.setState("starting", "registering with " + settings.master);
    application = new Application(settings, this::restart);
    status.setApplication(application.id(), application.webUrl());
    application.warmUp(start.next);
    // Overlaps with the executor's startup.
    store.connect();
    application.awaitExecutor(reason -> status.setState("waiting-for-cores", reason));
    status.setState("starting", null);
    processor = new BatchProcessor(start, settings, store, status, jobExit, server == null ? null : server::publish);
    application.subscribe(processor.replay(store.processedOffsets(), application), processor);
    new BatchWatchdog(settings, processor, application, status, jobExit).start();
    application.run();
    if (!stopping) throw new IllegalStateException("the stream was stopped");
  }

  private void restart(String reason) {
    if (!stopping) jobExit.with(JobExit.RESTART, reason);
  }

  private Snapshot recover(Snapshot last) throws Exception {
    status.setState("starting", null);
    brokers.await(settings.outputTopic, status::setReason);
    if (last != null) Recovery.checkDay(last.day, LocalDate.now(settings.zone));
    return Retry.withTimeout(Retry.STARTUP_TIMEOUT_MS, status::setReason, () -> Recovery.startingSnapshot(
        last, store.processedOffsets(), store.epoch(), settings.topic,
        brokers.earliest(settings.topic), brokers.latest(settings.topic)));
  }

  private void stop() {
    stopping = true;
    status.setState("stopping", null);
    try {
      boolean batchFinished = processor == null || processor.stop(FINAL_BATCH_TIMEOUT_MS);
      if (application != null && batchFinished) application.stop();
      // Release the lock last: the standby needs the executors' cores.
      if (store != null) store.close();
      jobExit.with(JobExit.OK, batchFinished ? "stopped after the current batch" : "stopped; the next start repeats the unfinished batch");
    } catch (Throwable failure) {
      jobExit.with(failure);
    }
  }
}
