package fams.daemon;

import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import jdk.net.ExtendedSocketOptions;

/**
 * The master frees an application's cores only when the connection to its driver closes. After a power loss on the driver's host, that
 * takes 16 minutes with the kernel's defaults, and Spark has no setting for TCP's timeouts. The kernel of a driver that is merely paused
 * still answers the probes.
 */
public final class DeadPeers {
  private static final int IDLE_SECONDS = 25;
  private static final int PROBE_SECONDS = 5;
  private static final int PROBES = 6;
  /** Unacknowledged data suspends the probes and starts this timeout, so a dead peer is found within twice this time. */
  private static final int TIMEOUT_MS = (IDLE_SECONDS + PROBES * PROBE_SECONDS) * 1000;

  private DeadPeers() {}

  /** {@link ConnectionTransformer} inserts the call. */
  public static void detectOn(SocketChannel channel) {
    ChannelConfig config = channel.config();
    config.setOption(ChannelOption.SO_KEEPALIVE, true);
    if (channel instanceof NioSocketChannel) {
      // Spark falls back to NIO if Netty's native library does not load. Java has no TCP_USER_TIMEOUT.
      config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), IDLE_SECONDS);
      config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), PROBE_SECONDS);
      config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), PROBES);
      return;
    }
    config.setOption(EpollChannelOption.TCP_KEEPIDLE, IDLE_SECONDS);
    config.setOption(EpollChannelOption.TCP_KEEPINTVL, PROBE_SECONDS);
    config.setOption(EpollChannelOption.TCP_KEEPCNT, PROBES);
    config.setOption(EpollChannelOption.TCP_USER_TIMEOUT, TIMEOUT_MS);
  }
}
