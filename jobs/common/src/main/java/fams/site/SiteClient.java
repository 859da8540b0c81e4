package fams.site;

import fams.records.OwnRequests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.Proxy;
import java.net.Socket;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.Closer;

/** Requests pages without cookies. Strangers choose the paths, so every request goes to the one origin, within limits. Thread-safe. */
final class SiteClient {
  private static final int MAX_REDIRECTS = 5;
  private static final int MAX_BODY_BYTES = 1 << 20;
  private static final Http1Config HEADER_LIMITS = Http1Config.custom().setMaxLineLength(32_768).setMaxHeaderCount(200).build();

  private final String origin;
  private final long pauseMs;
  private final int timeoutMs;
  private final ReentrantLock turn = new ReentrantLock(true);
  private final Timer deadlines = new Timer("site-deadlines", true);

  /** @param origin in lower case, without a default port and a slash */
  SiteClient(String origin, long pauseMs, int timeoutMs) {
    this.origin = origin;
    this.pauseMs = pauseMs;
    this.timeoutMs = timeoutMs;
  }

  /**
   * @param page begins with a slash
   * @param isMarked adds {@link OwnRequests#PARAMETER}
   * @throws IOException if the site does not say what the page is
   */
  SitePage read(String page, boolean isMarked) throws IOException, InterruptedException {
    URL url = resolve(null, origin + encoded(page));
    for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      if (!originOf(url).equals(origin)) return SitePage.leftOut("redirects to " + originOf(url));
      awaitTurn();
      long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
      Socket socket = new Socket(Proxy.NO_PROXY);
      TimerTask deadline = closeLater(socket);
      try {
        ClassicHttpResponse response = request(socket, url, isMarked);
        Header location = response.getFirstHeader("Location");
        if (response.getCode() / 100 != 3 || location == null) return pageOf(response, url, redirects > 0, page.equals("/"));
        // A header's bytes are decoded as ISO 8859-1.
        url = resolve(url, encoded(location.getValue().replaceFirst("#.*", "").getBytes(StandardCharsets.ISO_8859_1)));
      } catch (MalformedURLException e) {
        return SitePage.leftOut("redirects to an invalid address");
      } catch (HttpException e) {
        throw new IOException("the response is invalid: " + e.getMessage(), e);
      } catch (IOException e) {
        throw System.nanoTime() - deadlineNs < 0 ? e : new IOException("no complete response within " + timeoutMs / 1000 + " s", e);
      } finally {
        deadline.cancel();
        socket.close();
      }
    }
    return SitePage.leftOut("too many redirects");
  }

  private void awaitTurn() throws InterruptedException {
    turn.lock();
    try {
      Thread.sleep(pauseMs);
    } finally {
      turn.unlock();
    }
  }

  /** A read timeout does not end a response that trickles. */
  private TimerTask closeLater(Socket socket) {
    TimerTask task = new TimerTask() {
      @Override
      public void run() {
        Closer.closeQuietly(socket);
      }
    };
    deadlines.schedule(task, timeoutMs + 10);
    return task;
  }

  /** Not with HttpURLConnection, which takes a 103 Early Hints for the response. */
  private ClassicHttpResponse request(Socket socket, URL url, boolean isMarked) throws IOException, HttpException {
    String target = url.getFile().startsWith("/") ? url.getFile() : '/' + url.getFile();
    if (isMarked && !target.endsWith(OwnRequests.PARAMETER)) target += (url.getQuery() == null ? '?' : '&') + OwnRequests.PARAMETER;
    URL site = resolve(null, origin);
    ClassicHttpRequest request = new BasicClassicHttpRequest("GET", null, null, target);
    request.addHeader("Host", site.getAuthority());
    request.addHeader("User-Agent", OwnRequests.USER_AGENT);
    request.addHeader("Accept", "text/html,application/xhtml+xml,*/*;q=0.8");
    request.addHeader("Accept-Encoding", "gzip");
    request.addHeader("Connection", "close");
    socket.connect(new InetSocketAddress(site.getHost(), site.getPort() < 0 ? site.getDefaultPort() : site.getPort()));
    DefaultBHttpClientConnection connection = new DefaultBHttpClientConnection(HEADER_LIMITS);
    connection.bind(site.getProtocol().equals("https") ? withTls(socket, site.getHost()) : socket);
    return new HttpRequestExecutor().execute(request, connection, HttpCoreContext.create());
  }

  private static Socket withTls(Socket socket, String host) throws IOException {
    SSLSocket tls = (SSLSocket) HttpsURLConnection.getDefaultSSLSocketFactory().createSocket(socket, host, socket.getPort(), true);
    SSLParameters parameters = tls.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    tls.setSSLParameters(parameters);
    // Left to the first write, a failed handshake would be reported as a closed socket.
    tls.startHandshake();
    return tls;
  }

  private static SitePage pageOf(ClassicHttpResponse response, URL url, boolean isRedirected, boolean isRoot) throws IOException {
    int status = response.getCode();
    if (status >= 500 || status == 408 || status == 429) throw new IOException("HTTP " + status);
    if (status != 200) return SitePage.leftOut((status == 404 || status == 410 ? "not found" : "not public") + " (HTTP " + status + ")", status);
    HttpEntity entity = response.getEntity();
    String contentType = entity.getContentType() == null ? "no type" : entity.getContentType();
    String type = contentType.split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
    if (!type.equals("text/html") && !type.equals(HtmlPage.XHTML)) return SitePage.leftOut("not HTML (" + type + ")");
    for (Header robots : response.getHeaders("X-Robots-Tag")) if (HtmlPage.NOINDEX.matcher(robots.getValue()).find()) return SitePage.leftOut("noindex");
    return HtmlPage.read(bodyOf(entity), contentType, url, isRedirected, isRoot);
  }

  /** The stream stays open, because closing it would read the rest. */
  private static byte[] bodyOf(HttpEntity entity) throws IOException {
    InputStream in = "gzip".equalsIgnoreCase(entity.getContentEncoding()) ? new GZIPInputStream(entity.getContent()) : entity.getContent();
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    byte[] buffer = new byte[8192];
    for (int count = 0; count >= 0 && body.size() < MAX_BODY_BYTES; count = in.read(buffer)) body.write(buffer, 0, count);
    return body.toByteArray();
  }

  private static String originOf(URL url) {
    boolean hasPort = url.getPort() >= 0 && url.getPort() != url.getDefaultPort();
    return url.getProtocol() + "://" + url.getHost().toLowerCase(Locale.ROOT) + (hasPort ? ":" + url.getPort() : "");
  }

  // URI, which later Java releases prefer, rejects characters that browsers accept.
  @SuppressWarnings("deprecation")
  static URL resolve(URL base, String reference) throws MalformedURLException {
    return new URL(base, reference.startsWith("?") ? base.getPath() + reference : reference);
  }

  /** Keeps the percent-encoding that the text has. */
  static String encoded(String text) {
    return encoded(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String encoded(byte[] bytes) {
    StringBuilder text = new StringBuilder();
    for (byte b : bytes) {
      if (b <= ' ' || b == 0x7f || "\"#<>\\^`{|}".indexOf(b) >= 0) text.append(String.format("%%%02X", b & 0xff));
      else text.append((char) b);
    }
    return text.toString();
  }
}
