package fams.streaming;

import java.util.function.Consumer;
import org.apache.log4j.AppenderSkeleton;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.spi.LoggingEvent;

/** Extracts events that Spark 1.3.1 reports only in its log. */
public final class SparkLogWatcher extends AppenderSkeleton {
  private static final String SCHEDULER_LOGGER = "org.apache.spark.scheduler.cluster.SparkDeploySchedulerBackend";
  private final String prefix;
  private final Consumer<String> listener;

  private SparkLogWatcher(String prefix, Consumer<String> listener) {
    this.prefix = prefix;
    this.listener = listener;
  }

  /** Passes on why the master removed the application. The driver then exits with 0. */
  public static void onKilled(Consumer<String> listener) {
    Logger.getLogger(SCHEDULER_LOGGER).addAppender(new SparkLogWatcher("Application has been killed. Reason: ", listener));
  }

  /** Passes on the id of an executor that exited before it registered with the driver. */
  static void onFailedLaunch(Consumer<String> listener) {
    Logger.getLogger(SCHEDULER_LOGGER).addAppender(new SparkLogWatcher("Asked to remove non-existent executor ", listener));
  }

  /** Passes on the URL of the driver's UI, whose port can differ from the configured one. */
  public static void onUiStarted(Consumer<String> listener) {
    Logger logger = Logger.getLogger("org.apache.spark.ui.SparkUI");
    logger.addAppender(new SparkLogWatcher("Started SparkUI at ", listener));
    // Capture INFO messages without printing them to the console.
    logger.setLevel(Level.INFO);
    logger.setAdditivity(false);
  }

  @Override
  protected void append(LoggingEvent event) {
    String message = event.getRenderedMessage();
    if (message != null && message.startsWith(prefix)) listener.accept(message.substring(prefix.length()));
  }

  @Override
  public void close() {}

  @Override
  public boolean requiresLayout() {
    return false;
  }
}
