package fams.publish;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Scanner;
import org.junit.After;
import org.junit.Test;

public class HotListServerTest {
  private final List<HotListServer> servers = new ArrayList<>();

  private HotListServer start(String... peers) {
    InetSocketAddress address = new InetSocketAddress("127.0.0.1", 0);
    servers.add(HotListServer.start(new PublishSettings(address, Collections.singletonList("https://example.com"), Arrays.asList(peers), "script", 1000)));
    return servers.get(servers.size() - 1);
  }

  @After
  public void stopServers() {
    servers.forEach(HotListServer::stop);
  }

  /** The whole response, in lower case. */
  private static String request(HotListServer server, String line, String... headers) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", server.port())) {
      socket.setSoTimeout(60_000);
      StringBuilder request = new StringBuilder(line + " HTTP/1.1\r\nConnection: close\r\n");
      for (String header : headers) request.append(header).append("\r\n");
      socket.getOutputStream().write((request + "\r\n").getBytes(StandardCharsets.UTF_8));
      return new Scanner(socket.getInputStream(), "UTF-8").useDelimiter("\\A").next().toLowerCase(Locale.ROOT);
    }
  }

  private static void assertHas(String response, String... parts) {
    for (String part : parts) assertTrue(response, response.contains(part));
  }

  private static void awaitStatus(HotListServer server, int status) throws Exception {
    for (int i = 0; i < 600 && !request(server, "GET /hot.json").startsWith("http/1.1 " + status); i++) Thread.sleep(100);
    assertHas(request(server, "GET /hot.json"), "http/1.1 " + status);
  }

  @Test
  public void servesOnlyTheListAndTheScript() throws Exception {
    HotListServer server = start();
    assertHas(request(server, "GET /hot.json"), " 503 ", "no-store");
    PublicList list = PublicList.of("{}", "a");
    server.publish(list);
    assertHas(request(server, "GET /hot.json?_=1", "Origin: https://example.com"), "max-age=1", "allow-origin: https://example.com", "\r\n\r\n{}");
    server.publish(PublicList.of("{ }", "a"));
    assertHas(request(server, "GET /hot.json", "If-None-Match: " + list.etag), " 304 ");
    server.publish(PublicList.of("{}", "b"));
    assertHas(request(server, "GET /hot.json", "If-None-Match: " + list.etag), " 200 ");
    assertFalse(request(server, "GET /hot.json", "Origin: https://example.com.example.org").contains("allow-origin"));
    assertHas(request(server, "GET /hot.js"), "text/javascript", "\r\n\r\nscript");
    assertHas(request(server, "DELETE /hot.json"), " 405 ");
    assertHas(request(server, "GET /"), " 404 ");
  }

  @Test
  public void slowClientsDoNotBlockOthers() throws Exception {
    HotListServer server = start();
    List<Socket> slow = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      slow.add(new Socket("127.0.0.1", server.port()));
      slow.get(i).getOutputStream().write("GET /hot.json HTTP/1.1\r\nHo".getBytes(StandardCharsets.UTF_8));
    }
    assertHas(request(server, "GET /hot.js"), " 200 ");
    for (Socket socket : slow) socket.close();
  }

  @Test
  public void aStandbyServesTheActiveListOnlyWhileThatIsCurrent() throws Exception {
    HotListServer active = start();
    HotListServer standby = start("127.0.0.1:" + start().port(), "127.0.0.1:" + active.port());
    for (int i = 0; i < 600 && !request(standby, "GET /hot.json").endsWith("{}"); i++) {
      active.publish(PublicList.of("{}", "a"));
      Thread.sleep(100);
    }
    assertHas(request(standby, "GET /hot.json"), "\r\n\r\n{}");
    assertHas(request(standby, "GET /hot.json?active"), " 503 ");
    awaitStatus(active, 503);
    awaitStatus(standby, 503);
  }
}
