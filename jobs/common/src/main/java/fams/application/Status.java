package fams.application;

import fams.streaming.Json;
import fams.streaming.Timestamps;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the files from which fams-ops and the supervisor learn how the application is. Write errors never stop it. */
final class Status {
  private static final int MAX_FAILURE_CHARS = 8000;
  private static final int MAX_SUMMARY_CHARS = 500;
  private static final Pattern PYTHON_EXCEPTION = Pattern.compile("^(?:\\w+\\.)*\\w*(?:Error|Exception)\\b.*$", Pattern.MULTILINE);
  private final LaunchSettings settings;
  private final Secrets secrets;
  private final long pid = Long.parseLong(ManagementFactory.getRuntimeMXBean().getName().split("@")[0]);
  private final String secretsSha256;

  Status(LaunchSettings settings, Secrets secrets) throws IOException, NoSuchAlgorithmException {
    this.settings = settings;
    this.secrets = secrets;
    Path file = settings.version().resolve("secrets");
    byte[] digest = Files.exists(file) ? MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)) : null;
    secretsSha256 = digest == null ? null : String.format("%064x", new BigInteger(1, digest));
  }

  /** @param hold null unless the application is held */
  synchronized void write(String state, Hold hold, Consumer<Json> more) {
    Json json = new Json().put("state", state).put("pid", pid).put("at", Timestamps.iso(System.currentTimeMillis())).put("secretsSha256", secretsSha256);
    if (hold != null) json.put("cause", hold.cause.name().toLowerCase(Locale.ROOT)).put("reason", secrets.redact(hold.getMessage()));
    more.accept(json);
    try {
      LocalFiles.replace(settings.runFile("state"), json + "\n", false);
    } catch (IOException e) {
      // fams-ops reports a state that is too old.
    }
  }

  /** The first failure stands, because later ones follow from it. Its first line is what the supervisor reports. */
  synchronized void recordFailure(String summary, String details) {
    Path file = settings.runFile("failure");
    if (Files.exists(file)) return;
    String line = cut(secrets.redact(summary).replaceAll("\\s+", " ").trim(), MAX_SUMMARY_CHARS);
    try {
      LocalFiles.replace(file, line + "\n" + cut(secrets.redact(details), MAX_FAILURE_CHARS) + "\n", false);
    } catch (IOException e) {
      // The log has it too.
    }
  }

  /**
   * Takes over the exception that driver.py or the {@link JavaAgent} has left.
   * @param output the details of a failure without a stack trace
   * @return false if there is none
   */
  boolean recordReportedFailure(String output) throws IOException {
    String text = LocalFiles.read(Paths.get(System.getenv("FAMS_OPS_TRACEBACK")));
    int end = text == null ? -1 : text.indexOf('\n');
    if (end >= 0) recordFailure(text.substring(0, end), end + 1 == text.length() ? output : text.substring(end + 1));
    return end >= 0;
  }

  static String rootCauseOf(Throwable failure) {
    String text = JavaAgent.rootCauseOf(failure).toString();
    // Py4J and the Python workers quote a whole traceback, which has the exception at its end.
    Matcher line = PYTHON_EXCEPTION.matcher(text.contains("Traceback (most recent call last)") ? text : "");
    while (line.find()) text = line.group();
    return text;
  }

  static String stackTraceOf(Throwable failure) {
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    return trace.toString().trim();
  }

  private static String cut(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length) + " ...";
  }
}
