package fams.streaming;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Ensures through ZooKeeper that at most one calculator can commit. The znodes below the root are:
 * <ul>
 * <li>`lock` (ephemeral) makes standbys wait. Correctness does not depend on it.
 * <li>`commit` holds `EPOCH OFFSET` and changes only by compare-and-set on its version, which is the fence. A calculator that takes over
 *     first increments the epoch, so every later commit of its predecessor fails. Checking the epoch before a write would not be enough,
 *     because the process can pause between check and write.
 * <li>`counted` holds the offsets processed since the committed snapshot: see {@link ProcessedOffsets}.
 * </ul>
 */
final class Fence implements Watcher {
  private static final String OFFSETS_ZNODE = "/counted";
  private static final int MAX_EXCERPT_LENGTH = 200;
  private static final int SESSION_TIMEOUT_MS = 6000;
  private static final int CONNECT_TIMEOUT_S = 30;
  private static final long RECONNECT_TIMEOUT_MS = 20_000;
  private static final long BACKOFF_MS = 200;
  private final String root;
  private final ZooKeeper zookeeper;
  private final CountDownLatch connected = new CountDownLatch(1);
  private final Consumer<String> onFenced;
  private int version;
  private long epoch;

  /** @param onFenced receives the reason when this calculator is no longer the active one; it must end the process */
  Fence(String connect, String root, Consumer<String> onFenced) throws Exception {
    this.root = root;
    this.onFenced = onFenced;
    // Kerberos is not used, and probing for it costs time and logs a warning.
    System.setProperty("zookeeper.sasl.client", "false");
    zookeeper = new ZooKeeper(connect, SESSION_TIMEOUT_MS, this);
    if (connected.await(CONNECT_TIMEOUT_S, TimeUnit.SECONDS)) return;
    zookeeper.close();
    throw new IllegalStateException("could not connect to ZooKeeper at " + connect + " within " + CONNECT_TIMEOUT_S + " s");
  }

  @Override
  public void process(WatchedEvent event) {
    if (event.getState() == Event.KeeperState.SyncConnected) connected.countDown();
    if (event.getState() == Event.KeeperState.Expired)
      onFenced.accept("the ZooKeeper session expired: the process was paused or disconnected for too long");
  }

  /**
   * Waits for the lock, then fences all previous calculators.
   * @param onStandby receives the host that holds the lock
   * @return the offset of the committed snapshot, or -1 if there is none
   */
  long acquire(String host, Consumer<String> onStandby) throws Exception {
    StringBuilder path = new StringBuilder();
    for (String part : root.substring(1).split("/")) create(path.append('/').append(part).toString(), "", CreateMode.PERSISTENT);
    create(root + "/commit", "0 -1", CreateMode.PERSISTENT);
    create(root + OFFSETS_ZNODE, "", CreateMode.PERSISTENT);
    while (!create(root + "/lock", host, CreateMode.EPHEMERAL)) {
      CountDownLatch changed = new CountDownLatch(1);
      Stat holder = retryOnConnectionLoss(() -> zookeeper.exists(root + "/lock", event -> changed.countDown()));
      if (holder == null) continue;
      // This session created the lock, but the response was lost.
      if (holder.getEphemeralOwner() == zookeeper.getSessionId()) break;
      onStandby.accept(holderName());
      changed.await();
    }
    return takeOver();
  }

  long epoch() {
    return epoch;
  }

  /** If this throws, the commit may or may not have been applied, and the process must exit. */
  void commit(long offset) throws Exception {
    byte[] data = bytes(epoch + " " + offset);
    boolean connectionWasLost = false;
    for (long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RECONNECT_TIMEOUT_MS); ; Thread.sleep(BACKOFF_MS)) {
      try {
        version = zookeeper.setData(root + "/commit", data, version).getVersion();
        return;
      } catch (KeeperException.ConnectionLossException e) {
        connectionWasLost = true;
        if (System.nanoTime() > deadlineNs) throw e;
      } catch (KeeperException.BadVersionException e) {
        Commit current = read();
        // The attempt whose response was lost succeeded if the znode has this value: no other calculator has this epoch.
        if (!connectionWasLost || current.epoch != epoch || current.offset != offset) throw fenced(current);
        version = current.version;
        return;
      }
    }
  }

  /**
   * Writes the processed offsets atomically with a check of the fence.
   * @throws IllegalStateException if this calculator was fenced
   */
  void commitOffsets(String offsets) throws Exception {
    List<Op> operations = Arrays.asList(Op.check(root + "/commit", version), Op.setData(root + OFFSETS_ZNODE, bytes(offsets), -1));
    try {
      retryOnConnectionLoss(() -> zookeeper.multi(operations));
    } catch (KeeperException.BadVersionException e) {
      throw fenced(read());
    }
  }

  /** Returns an empty string if no calculator has written any. */
  String processedOffsets() throws Exception {
    return new String(retryOnConnectionLoss(() -> zookeeper.getData(root + OFFSETS_ZNODE, false, null)), StandardCharsets.UTF_8);
  }

  /** @throws IllegalStateException if this calculator was fenced */
  void checkNotFenced() throws Exception {
    Commit current = read();
    if (current.version != version) throw fenced(current);
  }

  /** Retries until its own write is confirmed, so that the epoch is unique even if responses are lost. */
  private long takeOver() throws Exception {
    while (true) {
      Commit found = read();
      try {
        version = zookeeper.setData(root + "/commit", bytes(found.epoch + 1 + " " + found.offset), found.version).getVersion();
        epoch = found.epoch + 1;
        return found.offset;
      } catch (KeeperException.ConnectionLossException | KeeperException.BadVersionException e) {
        Thread.sleep(BACKOFF_MS);
      }
    }
  }

  private Commit read() throws Exception {
    Stat stat = new Stat();
    byte[] text = retryOnConnectionLoss(() -> zookeeper.getData(root + "/commit", false, stat));
    return new Commit(root + "/commit", new String(text, StandardCharsets.UTF_8), stat);
  }

  private IllegalStateException fenced(Commit current) {
    String reason = "another calculator took over: the committed epoch is " + current.epoch + ", but this calculator has epoch " + epoch;
    onFenced.accept(reason);
    return new IllegalStateException(reason);
  }

  private String holderName() throws Exception {
    try {
      String name = new String(retryOnConnectionLoss(() -> zookeeper.getData(root + "/lock", false, null)), StandardCharsets.UTF_8);
      return name.length() > MAX_EXCERPT_LENGTH ? name.substring(0, MAX_EXCERPT_LENGTH) : name;
    } catch (KeeperException.NoNodeException e) {
      return "another host";
    }
  }

  /** Returns false if the znode already exists. */
  private boolean create(String path, String text, CreateMode mode) throws Exception {
    try {
      retryOnConnectionLoss(() -> zookeeper.create(path, bytes(text), ZooDefs.Ids.OPEN_ACL_UNSAFE, mode));
      return true;
    } catch (KeeperException.NodeExistsException e) {
      return false;
    }
  }

  private static <T> T retryOnConnectionLoss(Callable<T> request) throws Exception {
    for (long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RECONNECT_TIMEOUT_MS); ; Thread.sleep(BACKOFF_MS)) {
      try {
        return request.call();
      } catch (KeeperException.ConnectionLossException e) {
        if (System.nanoTime() > deadlineNs) throw e;
      }
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Closes the session, which releases the lock immediately. */
  void close() throws Exception {
    zookeeper.close();
  }

  /** The parsed content of the `commit` znode, with its version. */
  private static final class Commit {
    final long epoch;
    final long offset;
    final int version;

    Commit(String path, String text, Stat stat) {
      if (!text.trim().matches("[0-9]{1,18} (-1|[0-9]{1,18})"))
        throw new FatalException("znode " + path + " contains \"" + text.substring(0, Math.min(text.length(), MAX_EXCERPT_LENGTH))
            + "\" instead of an epoch and an offset: it was modified externally");
      String[] fields = text.trim().split(" ");
      epoch = Long.parseLong(fields[0]);
      if (epoch > Snapshot.MAX_EPOCH)
        throw new FatalException("znode " + path + " contains the out-of-range epoch " + epoch + ": it was modified externally");
      offset = Long.parseLong(fields[1]);
      version = stat.getVersion();
    }
  }
}
