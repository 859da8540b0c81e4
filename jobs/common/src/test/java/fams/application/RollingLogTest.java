package fams.application;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class RollingLogTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void startsEachLineOfTheFileWithItsTime() throws IOException {
    Path file = folder.getRoot().toPath().resolve("app.log");
    List<String> lines = new ArrayList<>();
    try (OutputStream output = new RollingLog(file, 1000, new Secrets(Collections.singletonList("swordfish"))).newStream(lines::add)) {
      output.write("one\n\tsword".getBytes(StandardCharsets.UTF_8));
      output.write("fish\nthree".getBytes(StandardCharsets.UTF_8));
    }
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    assertEquals("TIME one\nTIME \t***\nTIME three\n", text.replaceAll("[\\d-]{10}T[\\d:.]{12}Z", "TIME"));
    assertEquals(Arrays.asList("one\n", "\t***\n", "three\n"), lines);
  }
}
