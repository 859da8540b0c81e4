package fams.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.rules.Timeout;

/** The start of a plain program on host a. It is in this module because the assignment of Kafka 0.8 needs only a ZooKeeper. */
public class ClearanceTest {
  private static final String ASSIGNMENT = "/fams-ops/applications/totals";
  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  @Rule public final Timeout timeout = Timeout.seconds(120);
  private final PrintStream out = System.out;
  private final PrintStream err = System.err;
  private NIOServerCnxnFactory server;
  private ZooKeeper admin;
  private Path base;

  @Before
  public void start() throws Exception {
    File data = folder.newFolder();
    server = new NIOServerCnxnFactory();
    server.configure(new InetSocketAddress("127.0.0.1", 0), 100);
    server.startup(new ZooKeeperServer(data, data, 2000));
    CountDownLatch connected = new CountDownLatch(1);
    admin = new ZooKeeper("127.0.0.1:" + server.getLocalPort(), 30_000, event -> connected.countDown());
    connected.await();
    for (String znode : new String[] {"/fams-ops", "/fams-ops/applications", ASSIGNMENT})
      admin.create(znode, "a".getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    installOnEmptyDisk();
  }

  @After
  public void stop() throws Exception {
    System.setOut(out);
    System.setErr(err);
    admin.close();
    server.shutdown();
  }

  private void installOnEmptyDisk() throws IOException {
    base = folder.newFolder().toPath();
    for (String directory : new String[] {"conf", "work", "checkpoint", "run/app.current"}) Files.createDirectories(base.resolve(directory));
    write("run/app.current/version.properties", "");
  }

  private void write(String path, String text) throws IOException {
    LocalFiles.replace(base.resolve(path), text, false);
  }

  /** @return `starts`, or the problem of the checkpoint, or else the cause of the hold */
  private String decide(String... settings) throws Exception {
    write("conf/app.properties", String.join("\n", "name=totals", "kind=command", "address=a", "zookeeper=127.0.0.1:" + server.getLocalPort(),
        "znode=" + ASSIGNMENT, "run=" + base + "/run/app", "log=" + base + "/app", "checkpoint=" + base + "/checkpoint",
        "workingDirectory=" + base + "/work", String.join("\n", settings)));
    Clearance clearance = new Launcher(new LaunchSettings(base.resolve("conf/app.properties"))).clearance;
    FutureTask<String> start = new FutureTask<>(() -> {
      clearance.await();
      return "starts";
    });
    new Thread(start).start();
    while (!start.isDone() && clearance.hold == null) Thread.sleep(5);
    Hold hold = clearance.hold;
    if (hold == null) return start.get();
    start.cancel(true);
    return hold.problem == null ? hold.cause.name().toLowerCase(Locale.ROOT) : hold.problem.label();
  }

  /** The second start notes the state, on the host and in the cluster. */
  private void runWithState(String file, String... settings) throws Exception {
    assertEquals("starts", decide(settings));
    write(file, "105");
    assertEquals("starts", decide(settings));
    assertEquals("105", LocalFiles.read(base.resolve(file)));
  }

  @Test
  public void onlyAnAssignedHostTouchesTheCheckpoint() throws Exception {
    admin.setData(ASSIGNMENT, "b".getBytes(UTF_8), -1);
    assertEquals("unassigned", decide());
    assertFalse(Files.exists(base.resolve("checkpoint").resolve(Checkpoint.RECORD)));
    admin.setData(ASSIGNMENT, "b,a".getBytes(UTF_8), -1);
    assertEquals("starts", decide());
  }

  @Test
  public void aStandbyRunsNothingExceptDuringAHandover() throws Exception {
    write("conf/mirror.json", "{\"role\":\"standby\",\"phase\":null}");
    assertEquals("unassigned", decide());
    write("conf/mirror.json", "{\"role\":\"standby\",\"phase\":\"handover\"}");
    assertEquals("starts", decide());
  }

  @Test
  public void itWaitsForTheSharedDirectory() throws Exception {
    assertEquals("unavailable", decide("sharedDirectory=" + base + "/unmounted"));
  }

  @Test
  public void theClusterRemembersStateThatALostDiskHad() throws Exception {
    runWithState("checkpoint/total");
    installOnEmptyDisk();
    assertEquals("missing", decide());
    write("checkpoint/total", "copied by hand");
    assertEquals("starts", decide());
  }

  @Test
  public void aChangeBetweenHostAndHostsForgetsNoLostState() throws Exception {
    for (String[] keys : new String[][] {{"hostId=1", "instance=1"}, {"instance=2", "hostId=2"}}) {
      String name = "name=totals-" + keys[0].length();
      installOnEmptyDisk();
      write("conf/app.placement.properties", keys[0]);
      runWithState("checkpoint/total", name);
      installOnEmptyDisk();
      write("conf/app.placement.properties", keys[1]);
      assertEquals("missing", decide(name));
    }
  }

  @Test
  public void aRestoredProgramWaitsForItsFileElsewhere() throws Exception {
    write("checkpoint/" + Checkpoint.RECORD, "format=1\nfileElsewhere=" + base + "/state.json\n");
    assertEquals("missing", decide());
    write("state.json", "{}");
    assertEquals("starts", decide());
    Files.delete(base.resolve("state.json"));
    assertEquals("starts", decide());
  }

  @Test
  public void emptiedFilesHoldAProgram() throws Exception {
    runWithState("checkpoint/total");
    write("run/app.checkpoint", base + "/checkpoint\n");
    for (String file : new String[] {"total", Checkpoint.RECORD}) write("checkpoint/" + file, "");
    assertEquals("missing", decide());
  }

  @Test
  public void aProgramWithFilesInItsWorkingDirectoryCanBeGivenASchedule() throws Exception {
    runWithState("work/total");
    noteFiles();
    assertEquals("starts", decide("everyMs=1000"));
    Files.delete(base.resolve("work/total"));
    assertEquals("missing", decide("everyMs=1000"));
  }

  @Test
  public void aProgramWithoutStateStartsOnANewDisk() throws Exception {
    runWithState("work/output.log");
    installOnEmptyDisk();
    assertEquals("starts", decide());
  }

  @Test
  public void aCacheStartsEmpty() throws Exception {
    runWithState("checkpoint/total");
    installOnEmptyDisk();
    assertEquals("starts", decide("state=cache"));
  }

  @Test
  public void deletedFilesHoldAProgramUntilItIsReset() throws Exception {
    assertEquals("starts", decide());
    write("work/total", "105");
    noteFiles();
    Files.delete(base.resolve("work/total"));
    assertEquals("missing", decide());
    write("run/app.reset", base + "/checkpoint\n\n" + Long.MAX_VALUE + "\n");
    assertEquals("starts", decide());
  }

  @Test
  public void theOutputOfAScheduledProgramMayBeCollected() throws Exception {
    assertEquals("starts", decide("everyMs=60000"));
    write("work/report.csv", "105");
    noteFiles();
    Files.delete(base.resolve("work/report.csv"));
    assertEquals("starts", decide("everyMs=60000"));
  }

  @Test
  public void aHostThatHasGoneBackIsHeldUntilThatIsAccepted() throws Exception {
    runWithState("work/total");
    markState();
    String snapshot = LocalFiles.read(base.resolve("run/app.last-run"));
    markState();
    assertEquals("starts", decide());
    write("run/app.last-run", snapshot);
    assertEquals("reverted", decide());
    Files.delete(base.resolve("run/app.last-run"));
    assertEquals("starts", decide());
  }

  @Test
  public void aRestoreEndsThatHold() throws Exception {
    runWithState("work/total");
    markState();
    write("run/app.last-run", "1\n");
    write("checkpoint/" + Checkpoint.RECORD, "format=1\n");
    assertEquals("starts starts", decide() + " " + decide());
  }

  /** As a launcher does while the program runs. */
  private void markState() throws Exception {
    Clearance clearance = new Launcher(new LaunchSettings(base.resolve("conf/app.properties"))).clearance;
    clearance.await();
    clearance.markState();
  }

  /** As a launcher does when it stops the program. */
  private void noteFiles() throws Exception {
    Clearance clearance = new Launcher(new LaunchSettings(base.resolve("conf/app.properties"))).clearance;
    clearance.await();
    clearance.noteFiles();
  }
}
