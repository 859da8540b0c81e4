package fams.records;

import java.util.Arrays;

/** A direct-mapped cache of decoded page names. A few names make up most records, and a lookup is cheaper than decoding and validating. */
final class PageNameCache implements PageView.NameDecoder {
  private static final int SLOTS = 4096;
  private final byte[][] keys = new byte[SLOTS][];
  private final String[] names = new String[SLOTS];

  /** Invalid names are not cached. */
  @Override
  public String read(byte[] line, int length) {
    int slot = slot(line, length);
    if (matches(keys[slot], line, length)) return names[slot];
    String name = PageView.page(line, length);
    if (name != null) {
      keys[slot] = Arrays.copyOf(line, length);
      names[slot] = name;
    }
    return name;
  }

  private static int slot(byte[] line, int length) {
    int hash = 0;
    for (int i = 0; i < length; i++) hash = hash * 31 + line[i];
    return (hash ^ hash >>> 16) & SLOTS - 1;
  }

  private static boolean matches(byte[] name, byte[] line, int length) {
    if (name == null || name.length != length) return false;
    for (int i = 0; i < length; i++) if (name[i] != line[i]) return false;
    return true;
  }
}
