package fams.application;

import fams.streaming.Timestamps;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/** Takes the application's standard output and error: redacted, bounded, and each line with its time. A write error never reaches the application. */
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
  OutputStream newStream(Consumer<String> onRedactedLine) {
    return new OutputStream() {
      private final ByteArrayOutputStream line = new ByteArrayOutputStream();

      @Override
      public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public synchronized void write(byte[] buffer, int offset, int length) {
        int start = offset;
        for (int i = offset; i < offset + length; i++) {
          if (buffer[i] != '\n' && line.size() + i - start < MAX_LINE_BYTES) continue;
          line.write(buffer, start, i + 1 - start);
          start = i + 1;
          String redacted = secrets.redact(new String(line.toByteArray(), StandardCharsets.UTF_8));
          line.reset();
          append(redacted);
          onRedactedLine.accept(redacted);
        }
        line.write(buffer, start, offset + length - start);
      }

      @Override
      public synchronized void close() {
        if (line.size() > 0) write('\n');
      }
    };
  }

  /** The time is read under the lock, so that the file is in its order. An overlong line continues in the next. */
  private synchronized void append(String redacted) {
    byte[] line = (Timestamps.iso(System.currentTimeMillis()) + " " + redacted + (redacted.endsWith("\n") ? "" : "\n")).getBytes(StandardCharsets.UTF_8);
    try {
      if (output == null) open();
      if (bytes > 0 && bytes + line.length > maxBytes) roll();
      output.write(line);
      bytes += line.length;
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
