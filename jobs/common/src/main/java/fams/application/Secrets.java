package fams.application;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/** Removes the application's secrets from what it prints. */
final class Secrets {
  /** A shorter text would match everywhere. */
  private static final int MIN_LENGTH = 4;
  private final List<String> values = new ArrayList<>();

  /** Output is redacted line by line, so each line of a value counts by itself. */
  Secrets(List<String> secrets) {
    for (String secret : secrets)
      for (String line : secret == null ? new String[0] : secret.split("[\\r\\n]+")) if (line.trim().length() >= MIN_LENGTH) add(line.trim());
    values.sort(Comparator.comparingInt(String::length).reversed());
  }

  /** Also as JSON, Python's repr and a URL would have it. */
  private void add(String value) {
    String escaped = value.replace("\\", "\\\\");
    StringBuilder inUrl = new StringBuilder();
    for (byte unit : value.getBytes(StandardCharsets.UTF_8))
      inUrl.append(unit > 0 && (Character.isLetterOrDigit(unit) || "-._~".indexOf(unit) >= 0) ? String.valueOf((char) unit) : String.format("%%%02X", unit));
    String url = inUrl.toString();
    values.addAll(new HashSet<>(Arrays.asList(value, escaped.replace("\"", "\\\""), escaped.replace("'", "\\'"), url, url.replace("%20", "+"), url.replace("%2F", "/"))));
  }

  String redact(String text) {
    String redacted = text;
    for (String value : values) redacted = redacted.replace(value, "***");
    return redacted;
  }
}
