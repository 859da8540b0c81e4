package fams.publish;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Serves /hot.json and /hot.js. Without a current list it answers 503, so that a cache in front of it keeps its last one. */
public final class HotListServer {
  static final String LIST_PATH = "/hot.json";
  private static final String SCRIPT_PATH = "/hot.js";
  private static final int MAX_THREADS = 500;
  private static final int BACKLOG = 1024;
  private static final long PEER_POLL_MS = 500;
  /** A copy of the active calculator's list is current for this long, in case the standby is paused between two polls. */
  private static final long MAX_COPY_AGE_MS = 3000;
  private static final long SCRIPT_MAX_AGE_S = 3600;
  private final PublishSettings settings;
  private final HttpServer server;
  private final PublicList script;
  private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
  private volatile PublicList own;
  private volatile PublicList copy;

  private HotListServer(PublishSettings settings, HttpServer server) {
    this.settings = settings;
    this.server = server;
    this.script = PublicList.of(settings.script, settings.script);
  }

  public static HotListServer start(PublishSettings settings) {
    // By default, the JDK's server waits for a slow client forever, and accepts connections until the process has no file descriptors.
    System.setProperty("sun.net.httpserver.maxReqTime", "5");
    System.setProperty("sun.net.httpserver.maxRspTime", "10");
    System.setProperty("sun.net.httpserver.maxReqHeaderSize", "32768");
    System.setProperty("sun.net.httpserver.nodelay", "true");
    System.setProperty("jdk.httpserver.maxConnections", "1000");
    try {
      HotListServer started = new HotListServer(settings, HttpServer.create(settings.address, BACKLOG));
      started.listen();
      return started;
    } catch (IOException e) {
      throw new IllegalStateException("cannot listen on port " + settings.address.getPort() + " (streaming.calculator.publish): " + e.getMessage());
    }
  }

  private void listen() {
    // A request that finds no thread has its connection closed.
    server.setExecutor(new ThreadPoolExecutor(0, MAX_THREADS, 30, TimeUnit.SECONDS, new SynchronousQueue<>()));
    server.createContext("/", this::handle);
    server.start();
    ActiveCalculator active = new ActiveCalculator(settings.peers);
    if (!settings.peers.isEmpty()) poller.scheduleWithFixedDelay(() -> copy = own == null ? active.fetch() : null, 0, PEER_POLL_MS, TimeUnit.MILLISECONDS);
  }

  public void publish(PublicList list) {
    own = list;
  }

  int port() {
    return server.getAddress().getPort();
  }

  void stop() {
    poller.shutdownNow();
    server.stop(0);
  }

  /** Null if the calculator has missed several batches, which is also the case when it resumes from a pause in which it was replaced. */
  private PublicList currentList(boolean onlyOwn) {
    PublicList counted = own;
    if (counted != null) return counted.ageMs() <= 3 * settings.intervalMs + MAX_COPY_AGE_MS ? counted : null;
    PublicList copied = copy;
    return onlyOwn || copied == null || copied.ageMs() > MAX_COPY_AGE_MS ? null : copied;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try {
      String path = exchange.getRequestURI().getRawPath();
      String method = exchange.getRequestMethod();
      addCommonHeaders(exchange);
      if (!LIST_PATH.equals(path) && !SCRIPT_PATH.equals(path)) refuse(exchange, 404);
      else if (!method.equals("GET") && !method.equals("HEAD")) {
        exchange.getResponseHeaders().set("Allow", "GET, HEAD");
        refuse(exchange, 405);
      } else if (path.equals(SCRIPT_PATH)) send(exchange, script, "text/javascript", SCRIPT_MAX_AGE_S);
      else sendList(exchange);
    } finally {
      exchange.close();
    }
  }

  private void addCommonHeaders(HttpExchange exchange) {
    Headers headers = exchange.getResponseHeaders();
    String origin = exchange.getRequestHeaders().getFirst("Origin");
    headers.set("X-Content-Type-Options", "nosniff");
    if (!settings.origins.isEmpty()) headers.set("Vary", "Origin");
    if (settings.origins.contains(origin)) headers.set("Access-Control-Allow-Origin", origin);
  }

  private void sendList(HttpExchange exchange) throws IOException {
    PublicList list = currentList(ActiveCalculator.OWN_LIST_QUERY.equals(exchange.getRequestURI().getRawQuery()));
    long intervalS = Math.max(1, settings.intervalMs / 1000);
    if (list == null) {
      exchange.getResponseHeaders().set("Retry-After", Long.toString(intervalS));
      refuse(exchange, 503);
    } else send(exchange, list, "application/json", intervalS);
  }

  private static void refuse(HttpExchange exchange, int status) throws IOException {
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    exchange.sendResponseHeaders(status, -1);
  }

  private static void send(HttpExchange exchange, PublicList content, String type, long maxAgeS) throws IOException {
    Headers headers = exchange.getResponseHeaders();
    headers.set("ETag", content.etag);
    headers.set("Cache-Control", "public, max-age=" + maxAgeS);
    String cached = exchange.getRequestHeaders().getFirst("If-None-Match");
    // If-None-Match compares weakly, so without the prefix W/.
    if (cached != null && (cached.equals("*") || cached.contains(content.etag.substring(2)))) {
      exchange.sendResponseHeaders(304, -1);
      return;
    }
    headers.set("Content-Type", type + "; charset=utf-8");
    boolean isHead = exchange.getRequestMethod().equals("HEAD");
    exchange.sendResponseHeaders(200, isHead ? -1 : content.body.length);
    // The JDK copies each write into a buffer of twice its size, which stays with the connection.
    for (int at = 0; !isHead && at < content.body.length; at += 8192) exchange.getResponseBody().write(content.body, at, Math.min(8192, content.body.length - at));
  }
}
