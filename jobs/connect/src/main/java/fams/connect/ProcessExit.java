package fams.connect;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.runtime.isolation.PluginClassLoader;

/** Tells a crash of the worker from a stop or a kill, by the console output that the supervisor keeps. */
final class ProcessExit {
  private static final String STARTED = "The Connect worker is starting.";
  /** The JVM begins its last line with this if it is out of memory. */
  private static final String TERMINATING = "Terminating due to ";
  /** Written by templates/service/supervise.sh. */
  private static final Pattern ENDED = Pattern.compile("fams-ops: ended (with status (\\d+).*) after \\d+ s");
  private static final List<String> KILLED_OR_STOPPED = List.of("137", "143");

  private ProcessExit() {}

  /** Call once, at the start. @return why the previous process crashed; null if it did not */
  static String readLastCrash(Path console) {
    String crash = crashIn(read(console.resolveSibling(console.getFileName() + ".1")) + read(console));
    System.out.println(STARTED);
    return crash;
  }

  static String crashIn(String console) {
    String output = console.substring(Math.max(0, console.lastIndexOf(STARTED)));
    Matcher ended = ENDED.matcher(output);
    if (!ended.find() || KILLED_OR_STOPPED.contains(ended.group(2))) return null;
    return output.lines().filter(line -> line.startsWith(TERMINATING)).findFirst()
        // The cause is logged with each refused start, and "fams-ops verify" would take the name of the error for another crash.
        .map(line -> line.substring(TERMINATING.length()).replace("java.lang.OutOfMemoryError", "out of memory"))
        .orElse("the JVM exited " + ended.group(1));
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      // There is no such file before the first start, and before the first rotation.
      return "";
    }
  }

  /** Runs {@code action} when the JVM shuts down, unless a plugin has called System.exit, which counts as a crash. */
  static void onOrderlyStop(Runnable action) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> Thread.getAllStackTraces().entrySet().stream()
        .filter(one -> one.getKey().getContextClassLoader() instanceof PluginClassLoader && isExiting(one.getValue()))
        .findFirst()
        .ifPresentOrElse(one -> System.out.println(TERMINATING + "a call of System.exit in thread " + one.getKey().getName()), action)));
  }

  private static boolean isExiting(StackTraceElement[] stack) {
    return Arrays.stream(stack).anyMatch(frame -> frame.getClassName().equals("java.lang.Runtime") && frame.getMethodName().equals("exit"));
  }
}
