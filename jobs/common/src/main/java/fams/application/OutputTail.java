package fams.application;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/** The last lines of a program's output, which are all that is known of why a command has failed. */
final class OutputTail {
  private static final int MAX_LINES = 25;
  private static final int FINAL_LINES = 3;
  private static final int MAX_LINE_CHARS = 300;
  private static final Pattern COLOR = Pattern.compile("\u001b\\[[\\d;]*m");
  /** The most telling first: an exception of Java, Node.js or Python, a panic of Go, and a line of a log. */
  private static final Pattern[] CAUSES = {
    Pattern.compile("^(Caused by: |Exception in thread \".*\" |Terminating due to )?[\\w.$]*(Error|Exception)\\b[^:]{0,40}:|^panic: "),
    Pattern.compile("(?i)error|exception|fatal|fail"),
  };

  private final Deque<String> lines = new ArrayDeque<>();

  /** @param line without secrets, because it may be cut within one */
  synchronized void add(String line) {
    String text = line.trim();
    if (text.isEmpty() || text.startsWith("at ") || text.startsWith("... ")) return;
    if (lines.size() == MAX_LINES) lines.removeFirst();
    lines.add(text.substring(0, Math.min(text.length(), MAX_LINE_CHARS)));
  }

  synchronized String text() {
    return COLOR.matcher(String.join("\n", lines)).replaceAll("");
  }

  /** The exception with which the output ends, apart from a few lines of a shutdown; null if there is none. */
  String finalException() {
    return exceptionInLast(FINAL_LINES);
  }

  boolean hasException() {
    return exceptionInLast(MAX_LINES) != null;
  }

  private String exceptionInLast(int count) {
    String[] plain = text().split("\n", -1);
    for (int i = plain.length - 1; i >= Math.max(0, plain.length - count); i--) if (CAUSES[0].matcher(plain[i]).find()) return plain[i];
    return null;
  }

  /** Empty if the program has printed nothing. */
  String cause() {
    String[] plain = text().split("\n", -1);
    // Spring Boot explains a failed start below this heading.
    for (int i = 1; i < plain.length; i++) if (plain[i - 1].equals("Description:")) return plain[i];
    for (Pattern cause : CAUSES) for (int i = plain.length - 1; i >= 0; i--) if (cause.matcher(plain[i]).find()) return plain[i];
    return plain[plain.length - 1];
  }
}
