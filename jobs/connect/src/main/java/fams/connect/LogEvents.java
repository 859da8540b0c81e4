package fams.connect;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.Marker;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.config.Property;
import org.apache.logging.log4j.core.impl.Log4jLogEvent;
import org.apache.logging.log4j.core.impl.LogEventFactory;
import org.apache.logging.log4j.message.Message;
import org.apache.logging.log4j.message.SimpleMessage;

/**
 * Creates every log event of the worker and its plugins. It hides secrets, which plugins log as part of their config. It also records the
 * exceptions that a task logs: a task that retries by itself stays RUNNING, and they are the only sign of its failure.
 */
public final class LogEvents implements LogEventFactory {
  /** Logs the records that a task skips, if errors.log.enable is set. */
  private static final String REJECTION_LOGGER = "org.apache.kafka.connect.runtime.errors.LogReporter";
  private static final String FETCH_LOGGER = "org.apache.kafka.clients.consumer.internals.FetchCollector";
  /** The consumer has no callback or metric for an offset reset. */
  private static final Pattern OUT_OF_RANGE = Pattern.compile("\\{offset=(\\d+),.* is out of range for partition ([\\w.-]+)");
  /** A chain of causes can be circular. */
  private static final int MAX_CAUSES = 50;
  /** The task of a thread, or of the thread that has started it. Plugins read their system in threads of their own. */
  private static final ThreadLocal<TaskActivity.Id> OWNER = new InheritableThreadLocal<>();

  private static volatile Pattern skipWarning;

  /** @param warning is found in the warning with which a plugin drops a record by itself, unseen by Connect */
  static void watch(Pattern warning) {
    skipWarning = warning;
  }

  @Override
  public LogEvent createEvent(String logger, Marker marker, String caller, Level level, Message message, List<Property> properties, Throwable thrown) {
    String text = Secrets.redact(String.valueOf(message.getFormattedMessage()));
    TaskActivity.Id current = TaskActivity.Id.ofCurrentThread();
    if (current != null) OWNER.set(current);
    if (level == Level.WARN && skipWarning != null && OWNER.get() != null && skipWarning.matcher(text).find())
      TaskActivity.of(OWNER.get()).run().onSkippedByPlugin();
    TaskActivity.Id task = level.isMoreSpecificThan(Level.WARN) ? current : null;
    if (task != null) TaskActivity.of(task).onWarning(text);
    if (current != null && FETCH_LOGGER.equals(logger)) recordOffsetReset(current, message.getFormattedMessage());
    if (thrown != null) {
      StringWriter trace = new StringWriter();
      thrown.printStackTrace(new PrintWriter(trace));
      String redacted = Secrets.redact(trace.toString()).stripTrailing();
      if (task != null) record(TaskActivity.of(task), logger, thrown, redacted);
      text += System.lineSeparator() + redacted;
    }
    return new Log4jLogEvent(logger, marker, caller, level, new SimpleMessage(text), properties, null);
  }

  private static void recordOffsetReset(TaskActivity.Id task, String text) {
    Matcher reset = OUT_OF_RANGE.matcher(text);
    if (reset.find()) TaskActivity.of(task).run().onOffsetOutOfRange(reset.group(2), Long.parseLong(reset.group(1)));
  }

  private static void record(TaskActivity activity, String logger, Throwable thrown, String trace) {
    if (REJECTION_LOGGER.equals(logger)) activity.onRejectionLogged(trace);
    else activity.onError(trace);
    if (Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).anyMatch(LogEvents::isAboutRecord))
      activity.run().onBadRecord();
  }

  /** The SQL standard's classes 22 and 23: a data exception, and an integrity constraint violation. */
  private static boolean isAboutRecord(Throwable error) {
    return error instanceof SQLException sql && String.valueOf(sql.getSQLState()).matches("2[23]...");
  }
}
