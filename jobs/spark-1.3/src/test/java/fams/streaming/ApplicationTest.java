package fams.streaming;

import static org.junit.Assert.assertArrayEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.spark.io.CompressionCodec;
import org.apache.spark.io.CompressionCodec$;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class ApplicationTest {
  private static final String TEXTS =
      "host state.file zookeeper.connect root metadata.broker.list topic output.topic snapshot.topic master jar executor.memory driver.host "
          + "local.dir";
  private static final String NUMBERS =
      "snapshot.max.bytes interval.ms top weights.clicks weights.stay weights.like max.rate.per.partition cores ui.port";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private final String architecture = System.getProperty("os.arch");

  @Before
  public void simulateArm64() {
    System.setProperty("os.arch", "aarch64");
  }

  @After
  public void restoreArchitecture() {
    System.setProperty("os.arch", architecture);
  }

  /** Spark compresses every task with this codec. */
  @Test
  public void compressionCodecNeedsNoNativeLibrary() throws Exception {
    CompressionCodec codec = CompressionCodec$.MODULE$.createCodec(Application.conf(settings()));
    byte[] task = new byte[100_000];
    new Random(1).nextBytes(task);
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = codec.compressedOutputStream(compressed)) {
      out.write(task);
    }
    byte[] back = new byte[task.length];
    try (DataInputStream in = new DataInputStream(codec.compressedInputStream(new ByteArrayInputStream(compressed.toByteArray())))) {
      in.readFully(back);
    }
    assertArrayEquals(task, back);
  }

  private CalculatorSettings settings() throws Exception {
    List<String> lines = new ArrayList<>();
    for (String key : TEXTS.split(" ")) lines.add(key + "=x");
    for (String key : NUMBERS.split(" ")) lines.add(key + "=100");
    lines.add("zone=UTC");
    File file = folder.newFile();
    Files.write(file.toPath(), lines);
    return new CalculatorSettings(Settings.load(file.getPath()));
  }
}
