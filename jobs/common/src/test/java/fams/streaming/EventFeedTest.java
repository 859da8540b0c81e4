package fams.streaming;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class EventFeedTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private final List<String> sent = new ArrayList<>();

  private EventFeed feed(double perSecond, String text) throws Exception {
    File file = folder.newFile();
    Files.write(file.toPath(), text.getBytes(StandardCharsets.UTF_8));
    EventFeed feed = new EventFeed(perSecond, line -> sent.add(new String(line, StandardCharsets.UTF_8)));
    feed.run(from(file.getPath()));
    return feed;
  }

  @Test
  public void malformedLinesAreNotSent() throws Exception {
    EventFeed feed = feed(0, "a|1|1|1\r\nnothing\n\nb|1|1.5|-1");
    assertEquals(Arrays.asList("a|1|1|1", "b|1|1.5|-1"), sent);
    assertEquals(1, feed.malformed());
    assertEquals(1, feed.blank());
  }

  @Test
  public void trimsWhitespaceAndInvisibleCharacters() throws Exception {
    EventFeed feed = feed(0, "\ufeffnews|1|0.5|1\r  news |1| 0.5|1 \r\n\ufeffnews\u200b|1|0.5|1\n\u3000\n\u65b0 \u95fb\u00a0|1|0.5|1\n \t \n\n|||\na|1|1|1|\n");
    assertEquals(Arrays.asList("news|1|0.5|1", "news|1|0.5|1", "news|1|0.5|1", "\u65b0 \u95fb|1|0.5|1", "a|1|1|1"), sent);
    assertEquals(0, feed.malformed());
  }

  @Test
  public void truncatesOverlongLines() throws Exception {
    byte[] filler = new byte[1 << 20];
    InputStream endless = new SequenceInputStream(Collections.enumeration(Arrays.asList(
        text("a|1|1|1\n"), new SequenceInputStream(Collections.enumeration(Collections.nCopies(300, 0).stream().map(i -> new ByteArrayInputStream(filler)).collect(Collectors.toList()))),
        text("b|1|1|1\r"), text("\nc|1|1|1\n"))));
    LineReader lines = new LineReader(endless, 100);
    assertEquals("a|1|1|1", new String(lines.next(), StandardCharsets.UTF_8));
    assertEquals(101, lines.next().length);
    assertEquals("c|1|1|1", new String(lines.next(), StandardCharsets.UTF_8));
    assertNull(lines.next());
  }

  private static ProducerArguments from(String path) {
    return ProducerArguments.parse(new String[] {"producer.properties", "--from", path});
  }

  private static InputStream text(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  public void appliesTheRateLimit() throws Exception {
    long startNs = System.nanoTime();
    feed(100, String.join("\n", java.util.Collections.nCopies(51, "a|1|1|1")));
    assertTrue(System.nanoTime() - startNs >= 490_000_000L);
  }

  @Test
  public void missingInputFileIsFatal() {
    assertThrows(FatalException.class, () -> new EventFeed(0, line -> {}).run(from("/nowhere/at/all")));
  }

  @Test
  public void rejectsInvalidOptions() {
    assertEquals("-", ProducerArguments.parse(new String[] {"f", "--from", "-"}).from);
    assertEquals(50, ProducerArguments.parse(new String[] {"f", "--rate", "50", "--from", "x"}).perSecond, 0);
    for (String[] wrong : new String[][] {{}, {"f", "--from"}, {"f", "--form", "x"}, {"f", "--rate", "5"}, {"f", "--from", "x", "--rate", "0"}, {"f", "--from", "x", "--rate", "-1"}})
      assertThrows(FatalException.class, () -> ProducerArguments.parse(wrong));
  }
}
