package fams.streaming;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.File;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.rules.Timeout;

/** Runs against an embedded ZooKeeper server. */
public class FenceTest {
  private static final String ROOT = "/fams-ops/test/calculator";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  @Rule public final Timeout deadline = Timeout.seconds(120);
  private final List<String> fencedReasons = new CopyOnWriteArrayList<>();
  private File data;
  private NIOServerCnxnFactory server;
  private ZooKeeperServer zookeeper;
  private String address;
  private ZooKeeper admin;

  @Before
  public void start() throws Exception {
    data = folder.newFolder();
    startServer(0);
    address = "127.0.0.1:" + server.getLocalPort();
    CountDownLatch connected = new CountDownLatch(1);
    admin = new ZooKeeper(address, 30_000, event -> connected.countDown());
    connected.await();
  }

  @After
  public void stop() throws Exception {
    admin.close();
    server.shutdown();
  }

  private void startServer(int port) throws Exception {
    server = new NIOServerCnxnFactory();
    server.configure(new InetSocketAddress("127.0.0.1", port), 100);
    zookeeper = new ZooKeeperServer(data, data, 500);
    server.startup(zookeeper);
  }

  private Fence fence() throws Exception {
    return new Fence(address, ROOT, fencedReasons::add);
  }

  private long acquire(Fence fence) throws Exception {
    return fence.acquire("h1", holder -> {});
  }

  private String commit() throws Exception {
    return new String(admin.getData(ROOT + "/commit", false, null), StandardCharsets.UTF_8);
  }

  @Test
  public void takeoverIncrementsTheEpochAndKeepsTheOffset() throws Exception {
    Fence first = fence();
    assertEquals(-1, acquire(first));
    assertEquals("1 -1", commit());
    first.commit(10);
    first.commit(11);
    first.checkNotFenced();
    assertEquals("1 11", commit());
    first.close();
    Fence second = fence();
    assertEquals(11, acquire(second));
    assertEquals("2 11", commit());
    second.close();
    assertTrue(fencedReasons.toString(), fencedReasons.isEmpty());
  }

  @Test
  public void aStandbyWaitsAndReportsTheActiveHost() throws Exception {
    Fence first = fence();
    acquire(first);
    List<String> holders = new CopyOnWriteArrayList<>();
    CountDownLatch waits = new CountDownLatch(1);
    Fence second = fence();
    FutureTask<Long> offset = new FutureTask<>(() -> second.acquire("h2", holder -> {
      holders.add(holder);
      waits.countDown();
    }));
    new Thread(offset).start();
    waits.await();
    first.commit(5);
    first.close();
    assertEquals(5, (long) offset.get(30, TimeUnit.SECONDS));
    assertEquals("h1", holders.get(0));
    second.close();
  }

  @Test
  public void aFencedCalculatorCannotCommit() throws Exception {
    Fence old = fence();
    acquire(old);
    old.commit(1);
    admin.delete(ROOT + "/lock", -1);
    Fence other = fence();
    assertEquals(1, acquire(other));
    assertThrows(IllegalStateException.class, () -> old.commit(2));
    assertThrows(IllegalStateException.class, old::checkNotFenced);
    assertEquals("2 1", commit());
    other.commit(3);
    assertEquals("2 3", commit());
    assertEquals(2, fencedReasons.size());
    old.close();
    other.close();
  }

  @Test
  public void aFencedCalculatorCannotCommitOffsets() throws Exception {
    Fence old = fence();
    acquire(old);
    assertEquals("", old.processedOffsets());
    old.commit(1);
    old.commitOffsets("1 0:5");
    admin.delete(ROOT + "/lock", -1);
    Fence other = fence();
    acquire(other);
    assertThrows(IllegalStateException.class, () -> old.commitOffsets("1 0:6"));
    assertEquals("1 0:5", other.processedOffsets());
    other.commitOffsets("1 0:7");
    assertEquals("the commit znode is unchanged", "2 1", commit());
    old.close();
    other.close();
  }

  @Test
  public void anIdenticalExternalWriteStillFences() throws Exception {
    Fence fence = fence();
    acquire(fence);
    admin.setData(ROOT + "/commit", "1 2".getBytes(StandardCharsets.UTF_8), -1);
    assertThrows(IllegalStateException.class, () -> fence.commit(2));
    fence.close();
  }

  @Test
  public void survivesAZooKeeperRestart() throws Exception {
    Fence fence = fence();
    acquire(fence);
    fence.commit(1);
    int port = server.getLocalPort();
    server.shutdown();
    FutureTask<Void> commit = new FutureTask<>(() -> {
      fence.commit(2);
      return null;
    });
    new Thread(commit).start();
    startServer(port);
    commit.get(60, TimeUnit.SECONDS);
    fence.checkNotFenced();
    assertTrue(fencedReasons.toString(), fencedReasons.isEmpty());
    fence.close();
  }

  @Test
  public void reportsSessionExpiry() throws Exception {
    Fence fence = fence();
    acquire(fence);
    long session = admin.exists(ROOT + "/lock", false).getEphemeralOwner();
    zookeeper.closeSession(session);
    while (fencedReasons.isEmpty()) Thread.sleep(50);
    assertTrue(fencedReasons.get(0), fencedReasons.get(0).contains("expired"));
  }

  @Test
  public void anInvalidCommitZnodeIsFatal() throws Exception {
    Fence first = fence();
    acquire(first);
    first.close();
    admin.setData(ROOT + "/commit", "hello".getBytes(StandardCharsets.UTF_8), -1);
    Fence second = fence();
    assertThrows(FatalException.class, () -> acquire(second));
    second.close();
  }

  @Test
  public void anOutOfRangeEpochIsFatal() throws Exception {
    Fence first = fence();
    acquire(first);
    first.close();
    for (String forged : new String[] {"9007199254740991 -1", "999999999999999999 0", "1e300 0", "-1 0"}) {
      admin.setData(ROOT + "/commit", forged.getBytes(StandardCharsets.UTF_8), -1);
      Fence next = fence();
      assertThrows(forged, FatalException.class, () -> acquire(next));
      next.close();
      assertEquals("the znode is not overwritten", forged, commit());
    }
    admin.setData(ROOT + "/commit", "9007199254740989 7".getBytes(StandardCharsets.UTF_8), -1);
    Fence last = fence();
    assertEquals(7, acquire(last));
    assertEquals(Snapshot.MAX_EPOCH, last.epoch());
    last.close();
  }
}
