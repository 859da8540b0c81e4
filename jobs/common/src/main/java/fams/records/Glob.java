package fams.records;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A pattern in which `*` stands for any text. Each part takes its first match after the previous one, so nothing is read twice. */
final class Glob {
  private final byte[] prefix;
  /** Null if the pattern has no `*`. */
  private final byte[] suffix;
  private final List<Substrings> parts = new ArrayList<>();

  Glob(String pattern) {
    String[] all = pattern.split("\\*", -1);
    prefix = bytes(all[0]);
    suffix = all.length == 1 ? null : bytes(all[all.length - 1]);
    for (int i = 1; i < all.length - 1; i++) if (!all[i].isEmpty()) parts.add(new Substrings(Collections.singletonList(bytes(all[i]))));
  }

  boolean matches(byte[] text, int length) {
    if (suffix == null) return length == prefix.length && has(text, 0, prefix);
    int end = length - suffix.length;
    if (end < prefix.length || !has(text, 0, prefix) || !has(text, end, suffix)) return false;
    int at = prefix.length;
    for (int i = 0; i < parts.size() && at >= 0; i++) at = parts.get(i).endOfFirst(text, at, end);
    return at >= 0;
  }

  private static boolean has(byte[] text, int at, byte[] part) {
    for (int i = 0; i < part.length; i++) if (text[at + i] != part[i]) return false;
    return true;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
