package fams.application;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** A znode names the hosts of the application. Kafka 0.8 cannot reject a client, so a host that is cut off stops by itself. */
final class ZnodeAssignment implements Assignment {
  private static final int TIMEOUT_MS = 5000;
  /** See FENCING_MS in src/features/applications/flows/executors.ts. */
  private static final long LEASE_MS = 15_000;
  private final LaunchSettings settings;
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
    this.settings = settings;
    servers = settings.get("zookeeper");
    path = settings.get("znode");
    address = settings.get("address");
  }

  @Override
  public void require() throws Hold {
    String assigned = read(path).value;
    if (!Arrays.asList(assigned.split(",")).contains(address)) throw new Hold(Hold.Cause.UNASSIGNED, "the application is assigned to " + (assigned.isEmpty() ? "no host" : assigned));
  }

  /** Instances are meant to run at the same time, so a lease would only turn an outage of ZooKeeper into theirs. */
  @Override
  public long leaseMs() {
    return settings.hasInstances() ? Long.MAX_VALUE : LEASE_MS;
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

  @Override
  public StateMarker stateMarker(String stateName) throws Hold {
    String value = read(markerPath(stateName)).value;
    return value.isEmpty() ? StateMarker.UNKNOWN : value.equals("false") ? StateMarker.STATELESS : StateMarker.STATEFUL;
  }

  @Override
  public void setStateMarker(String stateName, boolean hasState) throws Hold {
    writeMarker(stateName, Boolean.toString(hasState));
  }

  @Override
  public long lastRun(String stateName) throws Hold {
    String value = read(markerPath(stateName)).value;
    return value.matches("\\d+") ? Long.parseLong(value) : 0;
  }

  @Override
  public void setLastRun(String stateName, long seconds) throws Hold {
    writeMarker(stateName, Long.toString(seconds));
  }

  private void writeMarker(String stateName, String text) throws Hold {
    String markerPath = markerPath(stateName);
    byte[] value = text.getBytes(StandardCharsets.UTF_8);
    Reply reply = request(replies -> {
      client.create(markerPath, value, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, (code, name, context, created) -> {}, null);
      client.setData(markerPath, value, -1, (code, name, context, stat) -> replies.add(new Reply(Code.get(code), "", 0)), null);
    });
    if (reply.code != Code.OK) throw new Hold(Hold.Cause.UNAVAILABLE, "cannot create the znode " + markerPath);
  }

  /** Beside the assignments, because it outlives the removal of the application, as its checkpoint does. */
  private String markerPath(String stateName) {
    return path.replaceFirst("/[^/]+/[^/]+$", "/state-of-" + stateName);
  }

  private Reply read(String znode) throws Hold {
    return request(replies -> {
      // A follower may lag behind the leader.
      client.sync(znode, (code, name, context) -> {}, null);
      client.getData(znode, false, (code, name, context, data, stat) -> replies.add(
          new Reply(Code.get(code), data == null ? "" : new String(data, StandardCharsets.UTF_8), stat == null ? 0 : stat.getCtime())), null);
    });
  }

  /** Asynchronous, because a synchronous call has no deadline. */
  private synchronized Reply request(Consumer<BlockingQueue<Reply>> send) throws Hold {
    BlockingQueue<Reply> replies = new ArrayBlockingQueue<>(1);
    try {
      if (client == null || !client.getState().isAlive()) client = new ZooKeeper(servers, 2 * TIMEOUT_MS, event -> {});
      send.accept(replies);
      Reply reply = replies.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS);
      if (reply != null && (reply.code == Code.OK || reply.code == Code.NONODE)) return reply;
      throw new IOException(reply == null ? "no response" : reply.code.toString());
    } catch (IOException | InterruptedException e) {
      throw new Hold(Hold.Cause.UNAVAILABLE, "ZooKeeper does not respond (" + e.getMessage() + ")");
    }
  }
}
