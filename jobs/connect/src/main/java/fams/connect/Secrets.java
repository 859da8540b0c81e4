package fams.connect;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/** The values of all connector secrets that this process has seen, so that it can keep them out of its log and its REST responses. */
final class Secrets {
  /** Replacing a shorter value would make the log unreadable, and reveal the value by where it is missing. */
  private static final int MIN_LENGTH = 6;

  /** Longest first, because one secret can contain another. */
  private static final Set<String> VALUES =
      new ConcurrentSkipListSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

  private static volatile Path directory;

  private Secrets() {}

  static void watch(Path secrets) {
    directory = secrets;
  }

  static boolean isFileName(String name) {
    return name.matches("\\w[\\w.@-]*");
  }

  static String read(Path file) throws IOException {
    // Files.readString would throw for a binary file, such as a keystore.
    String value = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    if (value.length() >= MIN_LENGTH) VALUES.add(value);
    return value;
  }

  /** Also learns the secrets of tasks on other workers, whose errors this worker reports too. */
  static void readAll() {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(one -> !one.getFileName().toString().startsWith(".")).toList()) read(file);
    } catch (IOException | UncheckedIOException e) {
      // fams-ops has just removed the file. The next call reads the others.
    }
  }

  static String redact(String text) {
    String redacted = text;
    for (String value : VALUES) redacted = redacted.replace(value, "[hidden]");
    return redacted;
  }
}
