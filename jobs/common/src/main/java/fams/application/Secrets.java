package fams.application;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Removes the application's secrets from what it prints. */
final class Secrets {
  /** A shorter text would match everywhere. */
  private static final int MIN_LENGTH = 4;
  private final List<String> values = new ArrayList<>();

  /** Output is redacted line by line, so each line of a value counts by itself. */
  Secrets(List<String> secrets) {
    for (String secret : secrets)
      for (String line : secret == null ? new String[0] : secret.split("[\\r\\n]+")) if (line.trim().length() >= MIN_LENGTH) values.add(line.trim());
    values.sort(Comparator.comparingInt(String::length).reversed());
  }

  String redact(String text) {
    String redacted = text;
    for (String value : values) redacted = redacted.replace(value, "***");
    return redacted;
  }
}
