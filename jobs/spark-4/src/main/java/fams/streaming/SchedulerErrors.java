package fams.streaming;

import java.util.function.Consumer;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Property;

/** Captures why the master removed the application. Spark only logs the reason. */
public final class SchedulerErrors extends AbstractAppender {
  private static final String SCHEDULER_LOGGER = "org.apache.spark.scheduler.cluster.StandaloneSchedulerBackend";
  private static final String KILLED = "Application has been killed. Reason: ";
  private final Consumer<String> listener;
  private volatile String lastError;

  public SchedulerErrors() {
    this(message -> {});
  }

  /** @param listener receives the reason when the scheduler gives up the application */
  public SchedulerErrors(Consumer<String> listener) {
    super("scheduler-errors", null, null, true, Property.EMPTY_ARRAY);
    this.listener = listener;
    start();
    ((Logger) LogManager.getLogger(SCHEDULER_LOGGER)).addAppender(this);
  }

  String lastOr(String fallback) {
    String error = lastError;
    return error == null ? fallback : error;
  }

  @Override
  public void append(LogEvent event) {
    if (!event.getLevel().isMoreSpecificThan(Level.ERROR)) return;
    String message = event.getMessage().getFormattedMessage();
    lastError = message.replace(KILLED, "");
    if (message.startsWith(KILLED)) listener.accept(lastError);
  }
}
