package fams.records;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** Finds any of a set of byte strings with one table lookup for each byte of the text (Aho-Corasick). Immutable. */
final class Substrings {
  /** Column 0 stands for all bytes that no string contains. */
  private final int[] columns = new int[256];
  private final int[] transitions;
  private final boolean[] accepts;
  private final int width;

  /** @param strings none may be empty */
  Substrings(List<byte[]> strings) {
    int used = 1;
    int maxStates = 1;
    for (byte[] string : strings) {
      maxStates += string.length;
      for (byte b : string) if (columns[b & 0xff] == 0) columns[b & 0xff] = used++;
    }
    width = used;
    transitions = new int[maxStates * width];
    accepts = new boolean[maxStates];
    int states = 1;
    for (byte[] string : strings) {
      int state = 0;
      for (byte b : string) {
        int at = state * width + columns[b & 0xff];
        if (transitions[at] == 0) transitions[at] = states++;
        state = transitions[at];
      }
      accepts[state] = true;
    }
    addFallbacks(new int[states]);
  }

  /** A missing transition continues as that of the longest suffix that is also a state. */
  private void addFallbacks(int[] suffixes) {
    Queue<Integer> queue = new ArrayDeque<>();
    for (queue.add(0); !queue.isEmpty(); ) {
      int state = queue.remove();
      accepts[state] |= accepts[suffixes[state]];
      for (int column = 0; column < width; column++) {
        int child = transitions[state * width + column];
        int fallback = state == 0 ? 0 : transitions[suffixes[state] * width + column];
        if (child == 0) transitions[state * width + column] = fallback;
        else {
          suffixes[child] = fallback;
          queue.add(child);
        }
      }
    }
  }

  /** The index after the first match in [from, to), or -1. */
  int endOfFirst(byte[] text, int from, int to) {
    for (int i = from, state = 0; i < to; i++) {
      state = next(state, text[i]);
      if (accepts[state]) return i + 1;
    }
    return -1;
  }

  /** Searches [from, to) with a line feed before and after it, so that a string can be anchored by one. */
  boolean occursInLine(byte[] text, int from, int to) {
    int state = next(0, (byte) '\n');
    for (int i = from; i < to && !accepts[state]; i++) state = next(state, text[i]);
    return accepts[state] || accepts[next(state, (byte) '\n')];
  }

  private int next(int state, byte b) {
    return transitions[state * width + columns[b & 0xff]];
  }
}
