package fams.streaming;

import java.io.PrintWriter;
import java.io.StringWriter;

/** Removes the Spark secret from the text with which a job reports a failure. An exception can quote any Spark property. */
final class Redaction {
  private Redaction() {}

  static String redact(String text) {
    String secret = System.getProperty("spark.authenticate.secret", "");
    return text == null || secret.isEmpty() ? text : text.replace(secret, "***");
  }

  static String stackTraceOf(Throwable failure) {
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    return redact(trace.toString().trim());
  }
}
