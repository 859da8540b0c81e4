package fams.application;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.Arrays;
import java.util.List;

/** The test of `ready`: a TCP connection, or an HTTP response of 2xx. */
final class ReadinessProbe {
  private static final int CONNECT_MS = 2000;
  private static final int RESPONSE_MS = 5000;

  private final int port;
  /** Empty for TCP. */
  private final String path;
  /** A program may listen on any one of them. */
  private final List<String> addresses;
  private final String hostAddress;

  ReadinessProbe(int port, String path, String hostAddress) {
    this.port = port;
    this.path = path;
    this.hostAddress = hostAddress;
    addresses = Arrays.asList("127.0.0.1", hostAddress, "::1");
  }

  int port() {
    return port;
  }

  boolean isListening() {
    return addresses.stream().anyMatch(this::accepts);
  }

  boolean isListeningOnHostAddress() {
    return accepts(hostAddress);
  }

  private boolean accepts(String address) {
    try {
      connect(address);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** @return null if the program is ready */
  String problem() {
    for (String address : addresses) {
      try {
        if (path.isEmpty()) connect(address);
        int status = path.isEmpty() ? HttpURLConnection.HTTP_OK : statusAt(address);
        return status / 100 == 2 ? null : subject() + (status < 0 ? " gives no HTTP response" : " responds with status " + status);
      } catch (SocketTimeoutException e) {
        return subject() + " does not respond in time";
      } catch (IOException e) {
        // A host without IPv6 has another exception for that address.
        if (!(e instanceof ConnectException) && !address.equals("::1")) return subject() + " fails: " + e.getMessage();
      }
    }
    return "nothing listens on port " + port;
  }

  private String subject() {
    return path.isEmpty() ? "port " + port : path + " on port " + port;
  }

  private void connect(String address) throws IOException {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(address, port), CONNECT_MS);
      // Linux can choose the port itself as the source, and the socket is then connected to itself.
      if (socket.getLocalPort() == port) throw new ConnectException();
    }
  }

  private int statusAt(String address) throws IOException {
    String host = address.contains(":") ? "[" + address + "]" : address;
    HttpURLConnection request = (HttpURLConnection) URI.create("http://" + host + ":" + port + path).toURL().openConnection(Proxy.NO_PROXY);
    try {
      request.setConnectTimeout(CONNECT_MS);
      request.setReadTimeout(RESPONSE_MS);
      request.setInstanceFollowRedirects(false);
      // An idle connection delays the shutdown of some servers.
      request.setRequestProperty("Connection", "close");
      request.setRequestProperty("Accept", "*/*");
      request.setRequestProperty("User-Agent", "fams-ops");
      return request.getResponseCode();
    } finally {
      request.disconnect();
    }
  }
}
