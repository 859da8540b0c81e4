package fams.records;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertSame;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.Test;

public class PageNameCacheTest {
  @Test
  public void returnsTheCachedInstance() {
    PageNameCache names = new PageNameCache();
    String first = names.read(bytes("page37|5|1|0"), 6);
    assertEquals("page37", first);
    assertSame(first, names.read(bytes("page37|1|2|1"), 6));
  }

  @Test
  public void handlesHashCollisions() {
    PageNameCache names = new PageNameCache();
    // These names have the same hash code.
    for (int again = 0; again < 3; again++) for (String name : new String[] {"AaAa", "BBBB", "AaBB", "BBAa"}) assertEquals(name, names.read(bytes(name), 4));
    assertEquals("AaA", names.read(bytes("AaAa"), 3));
  }

  @Test
  public void doesNotCacheInvalidNames() {
    PageNameCache names = new PageNameCache();
    for (int again = 0; again < 2; again++) {
      assertNull(names.read(bytes("  \t"), 3));
      assertNull(names.read(new byte[] {'a', (byte) 0xff}, 2));
      assertNull(names.read(bytes("a\nb"), 3));
    }
  }

  @Test
  public void matchesUncachedDecoding() {
    PageNameCache names = new PageNameCache();
    Random random = new Random(7);
    for (int i = 0; i < 300_000; i++) {
      byte[] line = randomBytes(random, random.nextInt(5));
      int length = random.nextInt(line.length + 1);
      assertEquals(PageView.page(line, length), names.read(line, length));
    }
  }

  @Test
  public void theReaderMatchesUncachedParsing() {
    Random random = new Random(11);
    RecordReader reader = new RecordReader(Rules.DEFAULT);
    for (int i = 0; i < 200_000; i++) {
      byte[] line = randomLine(random);
      PageView view = PageView.parse(line);
      assertEquals(view == null ? null : view.page, reader.read(line, PageView.NO_TIME).page);
    }
  }

  /** Short names repeat often. One line in twenty has a corrupted byte. */
  private static byte[] randomLine(Random random) {
    String page = new String(randomBytes(random, 1 + random.nextInt(4)), StandardCharsets.ISO_8859_1);
    String stay = random.nextInt(10) == 0 ? "9.5E-4" : Float.toString(random.nextFloat() * 10);
    byte[] line = (page + '|' + random.nextInt(6) + '|' + stay + '|' + (random.nextInt(3) - 1)).getBytes(StandardCharsets.ISO_8859_1);
    if (random.nextInt(20) == 0) line[random.nextInt(line.length)] = (byte) random.nextInt(256);
    return line;
  }

  /** Mixes letters, whitespace, and valid and invalid UTF-8 sequences. */
  private static byte[] randomBytes(Random random, int length) {
    byte[] letters = {'A', 'a', 'B', ' ', '\n', '\r', (byte) 0xc3, (byte) 0xa9, (byte) 0xff, '1'};
    byte[] some = new byte[length];
    for (int i = 0; i < length; i++) some[i] = letters[random.nextInt(letters.length)];
    return some;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
