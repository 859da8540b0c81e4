package fams.application;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes an application's secrets from its output and its web pages. */
public final class Secrets {
  /** A shorter text would match everywhere. */
  private static final int MIN_LENGTH = 4;
  /** A longer pattern could overflow the stack. */
  private static final int MAX_PART_LENGTH = 256;
  private static final int MIN_ABBREVIATED_LENGTH = 8;
  private final List<Part> parts = new ArrayList<>();

  /** Output is redacted line by line, so each line of a value counts by itself. */
  public Secrets(Collection<String> secrets) {
    for (String secret : secrets)
      for (String line : secret == null ? new String[0] : secret.split("[\\r\\n]+")) if (line.trim().length() >= MIN_LENGTH) add(line.trim());
  }

  private void add(String line) {
    int[] characters = line.codePoints().toArray();
    int length = Math.min(characters.length, MAX_PART_LENGTH);
    for (int start = 0; start < characters.length; start += length)
      parts.add(new Part(new String(characters, Math.min(start, characters.length - length), length)));
  }

  public String redact(String text) {
    BitSet hidden = new BitSet();
    for (Part part : parts) {
      part.markWhole(text, hidden);
      part.markAbbreviated(text, hidden);
    }
    if (hidden.isEmpty()) return text;
    StringBuilder redacted = new StringBuilder();
    int end = 0;
    for (int start; (start = hidden.nextSetBit(end)) >= 0; end = hidden.nextClearBit(start)) redacted.append(text, end, start).append("***");
    return redacted.append(text, end, text.length()).toString();
  }

  /** Content without a secret stays as it is, even if it is not UTF-8. */
  public byte[] redact(byte[] content) {
    String text = new String(content, StandardCharsets.UTF_8);
    String redacted = redact(text);
    return redacted.equals(text) ? content : redacted.getBytes(StandardCharsets.UTF_8);
  }

  private static final class Part {
    private final String value;
    /** No escaping changes it, and it is much faster to search for than the pattern. */
    private final String longestWord;
    private final Pattern pattern;

    Part(String value) {
      this.value = value;
      longestWord = Arrays.stream(value.split("[^A-Za-z0-9]+")).max(Comparator.comparingInt(String::length)).orElse("");
      StringBuilder expression = new StringBuilder();
      value.codePoints().forEach(character -> expression.append(spellingsOf(character)));
      pattern = Pattern.compile(expression.toString());
    }

    /** As in a URL, in HTML, and in a string literal of JSON, Java or Python. Spark's pages nest these. */
    private static String spellingsOf(int character) {
      String plain = new String(Character.toChars(character));
      if (character < 128 && Character.isLetterOrDigit(character)) return plain;
      StringBuilder inUrl = new StringBuilder();
      for (byte unit : plain.getBytes(StandardCharsets.UTF_8)) inUrl.append(String.format("(?:%%|\\\\{1,4}x)%02x", unit));
      StringBuilder inLiteral = new StringBuilder();
      for (char unit : plain.toCharArray()) inLiteral.append(String.format("\\\\{1,4}u%04x", (int) unit));
      String other = character == ' ' ? "|\\+" : character == '\t' ? "|\\\\{1,4}t" : "";
      return "(?i:" + inUrl + "|" + inLiteral + "|\\\\{0,7}(?:&(?:amp;){0,2}#?\\w{2,8};|" + Pattern.quote(plain) + ")" + other + ")";
    }

    void markWhole(String text, BitSet hidden) {
      if (!text.contains(longestWord)) return;
      for (Matcher match = pattern.matcher(text); match.find(); ) hidden.set(match.start(), match.end());
    }

    /** Spark cuts long values in query plans and in the output of show(). */
    void markAbbreviated(String text, BitSet hidden) {
      if (value.length() <= MIN_ABBREVIATED_LENGTH) return;
      String prefix = value.substring(0, MIN_ABBREVIATED_LENGTH);
      for (int start = -1; (start = text.indexOf(prefix, start + 1)) >= 0; )
        for (int length = prefix.length(); text.regionMatches(start, value, 0, length); length++)
          if (text.startsWith("...", start + length)) hidden.set(start, start + length);
    }
  }
}
