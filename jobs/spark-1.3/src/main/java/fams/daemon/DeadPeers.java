package fams.daemon;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The master frees an application's cores only when the connection to its driver closes, which takes 16 minutes or more after a power loss
 * on the driver's host. Keepalive probes find a dead peer of an idle connection. Unacknowledged data suspends them, and Java has no
 * TCP_USER_TIMEOUT, so this also ends connections that keep retransmitting. Akka's heartbeats would mistake a paused JVM for a dead one.
 */
public final class DeadPeers {
  private static final int POLL_MS = 5000;
  private static final int MAX_RETRANSMITTING_POLLS = 10;
  /** Each with the number of consecutive polls that found it retransmitting. */
  private static final Map<SocketChannel, Integer> CONNECTIONS = new ConcurrentHashMap<>();

  private DeadPeers() {}

  public static void startWatching() {
    Thread thread = new Thread(DeadPeers::watch, "dead-peers");
    thread.setDaemon(true);
    thread.start();
  }

  /** Akka's Netty calls this instead of ServerSocketChannel.accept. */
  public static SocketChannel accept(ServerSocketChannel server) throws IOException {
    SocketChannel channel = server.accept();
    if (channel == null) return null;
    CONNECTIONS.put(channel, 0);
    try {
      channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
      channel.setOption(option("TCP_KEEPIDLE"), 25);
      channel.setOption(option("TCP_KEEPINTERVAL"), 5);
      channel.setOption(option("TCP_KEEPCOUNT"), 6);
    } catch (IOException | ReflectiveOperationException | UnsupportedOperationException e) {
      // Early updates of Java 8 lack these options.
    }
    return channel;
  }

  @SuppressWarnings("unchecked")
  private static SocketOption<Integer> option(String name) throws ReflectiveOperationException {
    return (SocketOption<Integer>) Class.forName("jdk.net.ExtendedSocketOptions").getField(name).get(null);
  }

  private static void watch() {
    while (true) {
      try {
        Thread.sleep(POLL_MS);
        CONNECTIONS.keySet().removeIf(channel -> !channel.isOpen());
        List<String[]> retransmitting = retransmittingSockets();
        for (SocketChannel channel : CONNECTIONS.keySet()) {
          boolean isStuck = retransmitting.stream().anyMatch(row -> describes(row, channel));
          // Netty then reads the end of the stream, and closes the channel.
          if (CONNECTIONS.compute(channel, (same, polls) -> isStuck ? polls + 1 : 0) >= MAX_RETRANSMITTING_POLLS) channel.shutdownInput();
        }
      } catch (IOException e) {
        // The next poll tries again.
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  /** The columns are the slot, the local and the remote endpoint, the state, the queues, the timer and the retransmissions. */
  private static List<String[]> retransmittingSockets() throws IOException {
    List<String[]> rows = new ArrayList<>();
    for (Path table : new Path[] {Paths.get("/proc/net/tcp"), Paths.get("/proc/net/tcp6")}) {
      if (!Files.exists(table)) continue;
      for (String line : Files.readAllLines(table)) {
        String[] row = line.trim().split("\\s+");
        if (row.length > 6 && row[6].matches("[0-9A-F]{8}") && !row[6].equals("00000000")) rows.add(row);
      }
    }
    return rows;
  }

  /** An address is printed as 32-bit words in the machine's byte order. In tcp6, an IPv4 address is the last word. */
  private static boolean describes(String[] row, SocketChannel channel) {
    InetSocketAddress peer = (InetSocketAddress) channel.socket().getRemoteSocketAddress();
    if (peer == null) return false;
    ByteBuffer address = ByteBuffer.wrap(peer.getAddress().getAddress()).order(ByteOrder.nativeOrder());
    StringBuilder words = new StringBuilder();
    while (address.hasRemaining()) words.append(String.format("%08X", address.getInt()));
    return row[1].endsWith(String.format(":%04X", channel.socket().getLocalPort()))
        && row[2].endsWith(String.format("%s:%04X", words, peer.getPort()));
  }
}
