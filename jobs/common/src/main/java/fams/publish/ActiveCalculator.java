package fams.publish;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;

/** Fetches the list from whichever other calculator is active, for a standby to serve. */
final class ActiveCalculator {
  /** Asks for a list that the server has counted itself, so that two standbys cannot keep an old one alive. */
  static final String OWN_LIST_QUERY = "active";
  private static final int TIMEOUT_MS = 2000;
  private static final int MAX_BODY_BYTES = 16 << 20;
  private final List<String> peers;
  /** The peer that had the list last, so that a dead one costs no time-out. */
  private int first;

  ActiveCalculator(List<String> peers) {
    this.peers = peers;
  }

  /** Returns null if no peer has a current list. */
  PublicList fetch() {
    for (int tried = 0; tried < peers.size(); tried++, first = (first + 1) % peers.size()) {
      PublicList list = fetchFrom(peers.get(first));
      if (list != null) return list;
    }
    return null;
  }

  private static PublicList fetchFrom(String peer) {
    try {
      URI uri = URI.create("http://" + peer + HotListServer.LIST_PATH + '?' + OWN_LIST_QUERY);
      HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(TIMEOUT_MS);
      connection.setReadTimeout(TIMEOUT_MS);
      connection.setInstanceFollowRedirects(false);
      int length = connection.getContentLength();
      String etag = connection.getHeaderField("ETag");
      if (connection.getResponseCode() != HttpURLConnection.HTTP_OK || etag == null || length < 0 || length > MAX_BODY_BYTES) {
        connection.disconnect();
        return null;
      }
      try (DataInputStream in = new DataInputStream(connection.getInputStream())) {
        byte[] body = new byte[length];
        in.readFully(body);
        return new PublicList(body, etag);
      }
    } catch (IOException | IllegalArgumentException e) {
      // The server answers 503 instead, which the check calculator.publish reports.
      return null;
    }
  }
}
