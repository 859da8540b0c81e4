package fams.security;

import fams.application.Secrets;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** The output of a process without its secrets. It holds an incomplete line back, because that may end within a secret. */
final class RedactedInput extends InputStream {
  static final int MAX_LINE_BYTES = 1 << 20;
  /** How much of a longer line is still held back. */
  private static final int OVERLAP_BYTES = 1 << 14;
  private final InputStream source;
  private final Secrets secrets;
  private final byte[] chunk = new byte[8192];
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private ByteArrayInputStream ready = new ByteArrayInputStream(new byte[0]);

  RedactedInput(InputStream source, Secrets secrets) {
    this.source = source;
    this.secrets = secrets;
  }

  @Override
  public int read() throws IOException {
    return fill() ? ready.read() : -1;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    return fill() ? ready.read(target, offset, length) : -1;
  }

  /** @return false at the end of the stream */
  private boolean fill() throws IOException {
    while (ready.available() == 0) {
      int length = source.read(chunk);
      if (length < 0) {
        release(0);
        return ready.available() > 0;
      }
      int complete = length;
      while (complete > 0 && chunk[complete - 1] != '\n') complete--;
      pending.write(chunk, 0, complete);
      if (complete > 0) release(0);
      else if (pending.size() >= MAX_LINE_BYTES) release(OVERLAP_BYTES);
      pending.write(chunk, complete, length - complete);
    }
    return true;
  }

  private void release(int keptBytes) {
    byte[] redacted = secrets.redact(pending.toByteArray());
    int released = Math.max(0, redacted.length - keptBytes);
    ready = new ByteArrayInputStream(redacted, 0, released);
    pending.reset();
    pending.write(redacted, released, redacted.length - released);
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
