package fams.site;

import static fams.site.FakeSite.html;
import static fams.site.FakeSite.response;
import static fams.site.FakeSite.status;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import fams.records.Records;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.After;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class SiteClientTest {
  private static final String FORM = "<form><input type=password></form>";
  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private final FakeSite site = new FakeSite();

  public SiteClientTest() throws IOException {}

  @After
  public void stop() {
    site.close();
  }

  private String outcome(HttpHandler handler) throws Exception {
    site.pages.put("/a", handler);
    SitePage page = site.client().read("/a", false);
    return page.reason.isEmpty() ? page.address + " " + page.title : page.reason;
  }

  @Test
  public void readsTitlesAndLeavesOutWhatIsNotPublic() throws Exception {
    String[][] cases = {
      {"/a Q & <b>", "<title>x</title><meta property='og:title' content='Q &amp; <b>'>", "<meta property=og:title content=' '><title>\n Q &amp;\t<b>\u202e</title>"},
      {"/a T", "<p><svg><title>icon</title></svg><title>T</title>", "<title>T</title><p><link rel=canonical href=/spam>", "<title>T</title>" + FORM + "A thread"},
      {"/a T", "<title>T</title><link rel=canonical href=//example.org/b>", "<title>T</title><meta name=robots content='max-image-preview:none'>"},
      {"/热?t=1 T", "<title>T</title><link rel=canonical href='/%E7%83%AD?t=1&fams-ops-hot-list=1#top'>"},
      {"/a How to log in", "<title>How to log in</title>" + FORM + "A thread"},
      {"a login page", "<title>Blog | Sign in</title>Hello" + FORM, "<title>Blog</title>" + FORM, "<title>T</title>Text<input type=password name=post_password>"},
      {"noindex", "<title>T</title><META NAME=ROBOTS content='follow, NOINDEX'>"},
      {"the home page", "<title>T</title><link rel=canonical href=/>"},
      {"no title", "<li>A fragment"},
    };
    for (String[] pages : cases) for (int i = 1; i < pages.length; i++) assertEquals(pages[i], pages[0], outcome(html(pages[i])));
    assertEquals("not HTML (application/rss+xml)", outcome(status(200, "Content-Type", "application/rss+xml; charset=UTF-8")));
    assertEquals("noindex", outcome(status(200, "Content-Type", "text/html", "X-Robots-Tag", "noindex", "X-Robots-Tag", "nofollow")));
    assertEquals("not public (HTTP 401)", outcome(status(401)));
    assertThrows(IOException.class, () -> outcome(status(429)));
  }

  @Test
  public void leavesOutAnErrorPageAndARedirectThatAnswer200() throws Exception {
    for (String title : Arrays.asList("Page not found - Blog", "Blog | 404 Not Found", "页面不存在"))
      assertEquals("not found, by its title", outcome(html("<meta charset=utf-8><meta property=og:title content=Blog><title>" + title + "</title>")));
    assertEquals("/a Why is my page not found - Blog", outcome(html("<title>Why is my page not found - Blog</title>")));
    assertEquals("redirects with a refresh tag", outcome(html("<title>T</title><meta http-equiv=Refresh content='0; URL=/b'>")));
    for (String tag : Arrays.asList("<meta http-equiv=refresh content=5>", "<meta http-equiv=refresh content='1800;url=/b'>", "<noscript><meta http-equiv=refresh content='0;url=/b'></noscript>"))
      assertEquals(tag, "/a T", outcome(html("<title>T</title>" + tag)));
  }

  @Test
  public void allPagesOfAThreadHaveOneAddress() throws Exception {
    String[][] cases = {
      {"/t/a/12/45", "/t/a/12?page=2", "/t/a/12"},
      {"/viewtopic.php?p=99", "/viewtopic.php?t=5&amp;start=15", "/viewtopic.php?t=5"},
      {"/viewtopic.php?t=5", "/viewtopic.php?sid=0123456789abcdef0123456789abcdef&amp;t=5", "/viewtopic.php?t=5"},
      {"/list?page=2", "/list?page=2", "/list?page=2"},
      {"/about", "/index.php?page=5", "/index.php?page=5"},
      {"/about", "/?page=5", "/?page=5"},
      {"/story", "/article.php?sid=7", "/article.php?sid=7"},
    };
    for (String[] one : cases) {
      site.pages.put(one[0].split("\\?")[0], html("<title>T</title><link rel=canonical href='" + one[1] + "'>"));
      SitePage page = site.client().read(one[0], false);
      assertEquals(Arrays.asList(one[2], one[2]), Arrays.asList(page.address, page.canonical));
    }
  }

  @Test
  public void decodesGbkAlsoIfItIsDeclaredAsGb2312() throws Exception {
    assertEquals("/a 热点镕", outcome(response(200, "<title>热点镕</title>".getBytes("GBK"), "Content-Type", "text/html;charset=GBK")));
    byte[] declared = "<meta http-equiv=Content-Type content='text/html; charset=gb2312'><title>热点镕</title>".getBytes("GBK");
    assertEquals("/a 热点镕", outcome(response(200, declared, "Content-Type", "text/html")));
  }

  @Test
  public void decodesAsABrowserDoes() throws Exception {
    String script = "<script>" + String.join("", Collections.nCopies(2000, "a();")) + "</script>";
    for (String tag : Arrays.asList("<meta charset=gb2312>", "<meta http-equiv=Content-Type content='text/html; charset=gbk'>"))
      assertEquals("/a 热点镕", outcome(response(200, (script + tag + "<title>热点镕</title>").getBytes("GBK"), "Content-Type", "text/html")));
    for (String start : Arrays.asList("\ufeff<meta charset=gbk>", script + "<meta charset=utf-16>", script + "<meta charset=none>"))
      assertEquals("/a 热点", outcome(html(start + "<title>热点</title>")));
    assertEquals("/a 热点", outcome(response(200, Records.bytes("<meta charset=gbk><title>热点</title>"), "Content-Type", "text/html; charset=utf-8")));
    assertEquals("/a 我哋嘅", outcome(response(200, "<title>我哋嘅</title>".getBytes("Big5-HKSCS"), "Content-Type", "text/html; charset=big5")));
  }

  @Test
  public void readsXhtmlWithElementsThatCloseThemselves() throws Exception {
    String page = "<?xml version='1.0' encoding='GBK'?><html xmlns='http://www.w3.org/1999/xhtml'><head><script src='a.js'/><style/><title>热点</title></head></html>";
    assertEquals("/a 热点", outcome(response(200, page.getBytes("GBK"), "Content-Type", "application/xhtml+xml")));
  }

  private static String titleFrom(String response) throws Exception {
    try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
      new Thread(() -> {
        try (Socket socket = server.accept()) {
          socket.getOutputStream().write(Records.bytes(response));
          socket.shutdownOutput();
          while (socket.getInputStream().read() >= 0) continue;
        } catch (IOException e) {
          // The client has closed the connection.
        }
      }).start();
      return new SiteClient("http://127.0.0.1:" + server.getLocalPort(), 0, 60_000).read("/a", false).title;
    }
  }

  @Test(timeout = 120_000)
  public void skipsEarlyHintsAndRefusesAnIncompletePage() throws Exception {
    String hints = "HTTP/1.1 103 Early Hints\r\nLink: </a.css>; rel=preload\r\n\r\n";
    String head = "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n";
    assertEquals("T", titleFrom(hints + hints + head + "Transfer-Encoding: chunked\r\n\r\n10\r\n<title>T</title>\r\n0\r\n\r\n"));
    for (String response : Arrays.asList(hints, "SSH-2.0\r\n", head + "Content-Length: 99\r\n\r\n<title>T</title>"))
      assertThrows(response, IOException.class, () -> titleFrom(response));
  }

  /** Has a new self-signed certificate for the name, and trusts it. */
  private SSLContext tlsContextFor(String name) throws Exception {
    File file = new File(folder.newFolder(), "site.p12");
    String options = "-genkeypair -keyalg EC -storetype PKCS12 -storepass unused -dname CN=site -ext san=" + name + " -keystore";
    List<String> command = new ArrayList<>(Arrays.asList(options.split(" ")));
    command.add(0, System.getProperty("java.home") + "/bin/keytool");
    command.add(file.getPath());
    assertEquals(0, new ProcessBuilder(command).start().waitFor());
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(new ByteArrayInputStream(Files.readAllBytes(file.toPath())), "unused".toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, "unused".toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private static String titleOverTls(SSLContext context, boolean isTrusted) throws Exception {
    HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext("/", html("<title>T</title>"));
    server.start();
    SSLSocketFactory original = HttpsURLConnection.getDefaultSSLSocketFactory();
    try {
      if (isTrusted) HttpsURLConnection.setDefaultSSLSocketFactory(context.getSocketFactory());
      return new SiteClient("https://127.0.0.1:" + server.getAddress().getPort(), 0, 60_000).read("/a", false).title;
    } finally {
      HttpsURLConnection.setDefaultSSLSocketFactory(original);
      server.stop(0);
    }
  }

  @Test(timeout = 120_000)
  public void needsATrustedCertificateForItsHost() throws Exception {
    SSLContext own = tlsContextFor("ip:127.0.0.1");
    SSLContext other = tlsContextFor("dns:example.com");
    assertEquals("T", titleOverTls(own, true));
    assertThrows(SSLException.class, () -> titleOverTls(own, false));
    assertThrows(SSLException.class, () -> titleOverTls(other, true));
  }

  @Test
  public void requestsOnlyItsOrigin() throws Exception {
    site.pages.put("/b", html("<title>B</title>"));
    site.pages.put("/my/login", html("<title>Blog</title>"));
    assertEquals("/b B", outcome(status(301, "Location", "b#top")));
    assertEquals("a login page", outcome(status(302, "Location", "/my/login?next=/a")));
    assertEquals("too many redirects", outcome(status(302, "Location", "/a")));
    try (FakeSite other = new FakeSite()) {
      String authority = other.origin.substring("http://".length());
      for (String location : Arrays.asList(other.origin, "//" + authority, site.origin + "@" + authority))
        assertEquals("redirects to " + other.origin, outcome(status(302, "Location", location)));
      for (String page : Arrays.asList("//" + authority + "/", "/@" + authority, "/\\" + authority)) site.client().read(page, false);
      assertEquals(Collections.emptyList(), other.requests);
    }
    site.requests.clear();
    site.client().read("/热 %2F\r\n?t=1", true);
    assertEquals(Collections.singletonList("/%E7%83%AD%20%2F%0D%0A?t=1&fams-ops-hot-list=1"), site.requests);
  }

  @Test(timeout = 120_000)
  public void readsOnlyTheBeginningOfAnEndlessPage() throws Exception {
    assertEquals("/a T", outcome(exchange -> {
      exchange.getResponseHeaders().add("Content-Type", "text/html");
      exchange.getResponseHeaders().add("Content-Encoding", "gzip");
      exchange.sendResponseHeaders(200, 0);
      OutputStream out = new GZIPOutputStream(exchange.getResponseBody());
      while (true) out.write(Records.bytes("<title>T</title> and some text"));
    }));
  }

  @Test(timeout = 120_000)
  public void givesUpOnAResponseThatTrickles() throws Exception {
    for (String start : Arrays.asList("HTTP/1.1 200 OK\r\nX: ", "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n")) {
      try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
        new Thread(() -> trickle(server, start)).start();
        SiteClient client = new SiteClient("http://127.0.0.1:" + server.getLocalPort(), 0, 1000);
        assertEquals("no complete response within 1 s", assertThrows(IOException.class, () -> client.read("/a", false)).getMessage());
      }
    }
  }

  private static void trickle(ServerSocket server, String start) {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        for (socket.getOutputStream().write(Records.bytes(start)); ; Thread.sleep(50)) socket.getOutputStream().write('x');
      } catch (IOException | InterruptedException e) {
        // The client has given up.
      }
    }
  }
}
