package fams.records;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Random;
import org.junit.Test;

public class InputLineTest {
  private static String validate(String line) {
    return InputLine.validate(InputLine.trimmed(line.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  public void explainsEachValidationError() {
    String[][] invalid = {
      {"page5", "no |"}, {"page5|1|1", "3 fields"}, {"page5|1|1|5|0", "5 fields"}, {" |1|1|1", "name is empty"}, {"\ufffd|1|1|1", "UTF-8"},
      {String.join("", Collections.nCopies(1025, "x")) + "|1|1|1", "1024 bytes"}, {"p|1.5|1|1", "clicks"}, {"p|-1|1|1", "clicks"},
      {"p|1|1,5|0", "decimal point"}, {"p|1|x|0", "minutes"}, {"p|1|1|2", "like"}, {"p|1|1|", "like"}, {"p|1|1||", "like"}, {"|1||", "name is empty"},
      {"\0\0p|1|1|1", "control characters"}, {"p\ufeffq|1|1|1", "control characters"}, {String.join("", Collections.nCopies(5000, "x")), "4096 bytes"},
    };
    for (String[] each : invalid) assertTrue(each[0] + ": " + validate(each[0]), validate(each[0]).contains(each[1]));
    for (String valid : new String[] {"p|1|1|1", "a b|1|.5|-1", "a\tb|1|1|0", "\u9875\u9762|1|1e3|1", "\ud83d\ude00|1|1|1"}) assertNull(valid, validate(valid));
  }

  @Test
  public void acceptsOnlyLinesThatPageViewParses() {
    Random random = new Random(5);
    byte[] letters = {'a', ' ', '|', '|', '|', '1', '.', '-', 0, '\t', (byte) 0xc3, (byte) 0xa9, (byte) 0xef, (byte) 0xbb, (byte) 0xbf};
    for (int i = 0; i < 300_000; i++) {
      byte[] line = new byte[random.nextInt(12)];
      for (int at = 0; at < line.length; at++) line[at] = letters[random.nextInt(letters.length)];
      byte[] trimmed = InputLine.trimmed(line);
      assertArrayEquals(trimmed, InputLine.trimmed(trimmed));
      if (trimmed.length > 0 && InputLine.validate(trimmed) == null) assertEquals(-1, PageView.parse(trimmed).page.indexOf('\ufeff'));
    }
  }
}
