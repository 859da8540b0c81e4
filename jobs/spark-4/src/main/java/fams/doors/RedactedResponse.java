package fams.doors;

import fams.application.Secrets;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;

/** Collects the body of a response, and sends it without the secrets. */
final class RedactedResponse extends HttpServletResponseWrapper {
  private final Secrets secrets;
  private final StringWriter text = new StringWriter();
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  RedactedResponse(HttpServletResponse response, Secrets secrets) {
    super(response);
    this.secrets = secrets;
  }

  void send() throws IOException {
    if (isCommitted()) return;
    if (bytes.size() > 0) super.getOutputStream().write(secrets.redact(bytes.toByteArray()));
    else if (text.getBuffer().length() > 0) super.getWriter().write(secrets.redact(text.toString()));
  }

  @Override
  public PrintWriter getWriter() {
    return new PrintWriter(text);
  }

  @Override
  public ServletOutputStream getOutputStream() {
    return new ServletOutputStream() {
      @Override
      public void write(int value) {
        bytes.write(value);
      }

      @Override
      public boolean isReady() {
        return true;
      }

      @Override
      public void setWriteListener(WriteListener listener) {
        throw new IllegalStateException("an asynchronous response cannot be masked");
      }
    };
  }

  @Override
  public void sendError(int status, String message) throws IOException {
    super.sendError(status, message == null ? null : secrets.redact(message));
  }

  @Override
  public void flushBuffer() {}

  /** Masking changes the length. */
  @Override
  public void setContentLength(int length) {}

  @Override
  public void setContentLengthLong(long length) {}
}
