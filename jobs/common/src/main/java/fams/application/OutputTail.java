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

  /** The last words of a program without exceptions, and of a shell whose command is missing or was killed. */
  private static final Pattern ERROR = Pattern.compile("\\b(FATAL|ERROR)\\b|(?i:\\b(fatal|error):)|: (command )?not found$|\\b(Killed|Segmentation fault)\\b");
  private static final Pattern NODE_CRASH = Pattern.compile("^Node\\.js v\\d");

  private final Deque<String> lines = new ArrayDeque<>();
  private final CrashedStep steps = new CrashedStep();
  private long count;
  private String crash;

  /** @param line without secrets, because it may be cut within one */
  synchronized void add(String line) {
    String text = line.trim();
    if (text.isEmpty() || text.startsWith("at ") || text.startsWith("... ")) return;
    if (lines.size() == MAX_LINES) lines.removeFirst();
    count++;
    lines.add(text.substring(0, Math.min(text.length(), MAX_LINE_CHARS)));
    if (crash != null) return;
    if (steps.isCause(lines.getLast(), Character.isWhitespace(line.charAt(0)))) crash = lines.getLast();
    else if (NODE_CRASH.matcher(text).lookingAt()) crash = exceptionInLast(MAX_LINES);
  }

  /** Why the first process has crashed, anywhere in the output; null if none has. */
  synchronized String crash() {
    return crash;
  }

  synchronized String text() {
    return COLOR.matcher(String.join("\n", lines)).replaceAll("");
  }

  /** The exception with which the output ends, apart from a few lines of a shutdown; null if there is none. */
  String finalException() {
    return exceptionInLast(FINAL_LINES);
  }

  /** How many lines there have been. */
  synchronized long count() {
    return count;
  }

  /** Like {@link #finalException}, but also for an error message. @param newLines how many lines count at most */
  String finalError(long newLines) {
    int last = (int) Math.min(newLines, FINAL_LINES);
    // Node.js prints the properties of an exception and its own version after it.
    String exception = exceptionInLast(findInLast(NODE_CRASH, last) == null ? last : MAX_LINES);
    return exception == null ? findInLast(ERROR, last) : exception;
  }

  boolean hasException() {
    return exceptionInLast(MAX_LINES) != null;
  }

  private String exceptionInLast(int last) {
    return findInLast(CAUSES[0], last);
  }

  private String findInLast(Pattern pattern, int last) {
    String[] plain = text().split("\n", -1);
    for (int i = plain.length - 1; i >= Math.max(0, plain.length - last); i--) if (pattern.matcher(plain[i]).find()) return plain[i];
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
