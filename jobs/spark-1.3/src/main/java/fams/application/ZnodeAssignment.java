package fams.application;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/** A znode names the host of the application. Kafka 0.8 cannot reject a client, so a host that is cut off stops by itself. */
final class ZnodeAssignment implements Assignment {
  private static final int TIMEOUT_MS = 5000;
  /** See FENCING_MS in src/features/applications/flows/executors.ts. */
  private static final long LEASE_MS = 15_000;
  private final String servers;
  private final String path;
  private final String address;
  private ZooKeeper client;

  private static final class Reply {
    final Code code;
    final String value;
    final long createdAt;

    Reply(Code code, String value, long createdAt) {
      this.code = code;
      this.value = value;
      this.createdAt = createdAt;
    }
  }

  ZnodeAssignment(LaunchSettings settings) {
    servers = settings.get("zookeeper");
    path = settings.get("znode");
    address = settings.get("address");
  }

  @Override
  public void require() throws Hold {
    String assigned = read(path).value;
    if (!assigned.equals(address)) throw new Hold(Hold.Cause.UNASSIGNED, "the application is assigned to " + (assigned.isEmpty() ? "no host" : assigned));
  }

  @Override
  public long leaseMs() {
    return LEASE_MS;
  }

  /** Kafka 0.8 has no cluster id. */
  @Override
  public String clusterId() throws Hold {
    return Long.toString(read(path.substring(0, path.lastIndexOf('/'))).createdAt);
  }

  @Override
  public boolean hasCommittedOffsets() {
    return false;
  }

  /** Asynchronous, because a synchronous call has no deadline. */
  private synchronized Reply read(String znode) throws Hold {
    BlockingQueue<Reply> replies = new ArrayBlockingQueue<>(1);
    try {
      if (client == null || !client.getState().isAlive()) client = new ZooKeeper(servers, 2 * TIMEOUT_MS, event -> {});
      // A follower may lag behind the leader.
      client.sync(znode, (code, name, context) -> {}, null);
      client.getData(znode, false, (code, name, context, data, stat) -> replies.add(
          new Reply(Code.get(code), data == null ? "" : new String(data, StandardCharsets.UTF_8), stat == null ? 0 : stat.getCtime())), null);
      Reply reply = replies.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS);
      if (reply != null && (reply.code == Code.OK || reply.code == Code.NONODE)) return reply;
      throw new IOException(reply == null ? "no response" : reply.code.toString());
    } catch (IOException | InterruptedException e) {
      throw new Hold(Hold.Cause.UNAVAILABLE, "ZooKeeper does not respond (" + e.getMessage() + ")");
    }
  }
}
