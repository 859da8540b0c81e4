package fams.application;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Takes the application's standard output and error, redacted and bounded. A write error never reaches the application. */
final class RollingLog {
  private static final int OLDER_FILES = 4;
  private static final int MAX_LINE_BYTES = 1 << 20;
  private final Path file;
  private final long maxBytes;
  private final Secrets secrets;
  private OutputStream output;
  private long bytes;

  RollingLog(Path file, long maxBytes, Secrets secrets) {
    this.file = file;
    this.maxBytes = maxBytes;
    this.secrets = secrets;
  }

  /** Each stream collects its own lines, so that two never mix within a line. */
  OutputStream newStream() {
    return new OutputStream() {
      private final ByteArrayOutputStream line = new ByteArrayOutputStream();

      @Override
      public synchronized void write(int value) {
        line.write(value);
        if (value != '\n' && line.size() < MAX_LINE_BYTES) return;
        append(new String(line.toByteArray(), StandardCharsets.UTF_8));
        line.reset();
      }
    };
  }

  private synchronized void append(String text) {
    byte[] redacted = secrets.redact(text).getBytes(StandardCharsets.UTF_8);
    try {
      if (output == null) open();
      if (bytes > 0 && bytes + redacted.length > maxBytes) roll();
      output.write(redacted);
      bytes += redacted.length;
    } catch (IOException e) {
      // The disk is full. The next line tries again.
    }
  }

  private void open() throws IOException {
    output = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    bytes = Files.size(file);
  }

  private void roll() throws IOException {
    output.close();
    output = null;
    for (int i = OLDER_FILES; i > 0; i--) if (Files.exists(numbered(i - 1))) Files.move(numbered(i - 1), numbered(i), StandardCopyOption.REPLACE_EXISTING);
    open();
  }

  private Path numbered(int age) {
    return age == 0 ? file : file.resolveSibling(file.getFileName() + "." + age);
  }
}
