package fams.connect;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.Marker;
import org.apache.logging.log4j.ThreadContext;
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
  /** The value that Connect gives connector.context on a task's thread. */
  private static final Pattern TASK = Pattern.compile("\\[(.+)\\|task-(\\d+)\\] ");

  @Override
  public LogEvent createEvent(String logger, Marker marker, String caller, Level level, Message message, List<Property> properties, Throwable thrown) {
    String text = Secrets.redact(String.valueOf(message.getFormattedMessage()));
    if (thrown != null) {
      StringWriter trace = new StringWriter();
      thrown.printStackTrace(new PrintWriter(trace));
      String redacted = Secrets.redact(trace.toString()).stripTrailing();
      Matcher task = TASK.matcher(String.valueOf(ThreadContext.get("connector.context")));
      if (level.isMoreSpecificThan(Level.WARN) && task.matches()) TaskActivity.of(task.group(1), Integer.parseInt(task.group(2))).onError(redacted);
      text += System.lineSeparator() + redacted;
    }
    return new Log4jLogEvent(logger, marker, caller, level, new SimpleMessage(text), properties, null);
  }
}
