package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class ReadinessTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private int secondsUntilRestart(String version, int readySeconds) throws IOException {
    Readiness readiness = new Readiness(folder.getRoot().toPath().resolve("unready"), version);
    for (int seconds = 0; ; seconds++)
      if (readiness.observe(seconds < readySeconds ? null : "no response", seconds * 1000L) != null) return seconds - readySeconds;
  }

  @Test
  public void doublesItsPatienceUntilTheProgramHasRecoveredOrChanged() throws IOException {
    assertEquals(180, secondsUntilRestart("a", 5));
    assertEquals(360, secondsUntilRestart("a", 5));
    assertEquals(720, secondsUntilRestart("a", 0));
    assertEquals(180, secondsUntilRestart("a", 200));
    assertEquals(180, secondsUntilRestart("b", 5));
  }

  @Test
  public void refusesANewVersionThatHasLeftTheHostAddress() throws IOException {
    Path record = folder.getRoot().toPath().resolve("exposed");
    try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      ReadinessProbe exposed = new ReadinessProbe(server.getLocalPort(), "", "127.0.0.1");
      ReadinessProbe hidden = new ReadinessProbe(server.getLocalPort(), "", "127.0.0.2");
      assertNull(new Exposure(record, true, false).problem(hidden, 0));
      assertNull(new Exposure(record, true, false).problem(exposed, 0));
      assertFalse("a start that crashes", new Exposure(record, false, false).hasFailed(9000));
      Exposure update = new Exposure(record, true, false);
      assertTrue(update.problem(hidden, 1000).contains("localhost only"));
      assertFalse(update.hasFailed(5999));
      assertTrue(update.hasFailed(6000));
      assertNull(new Exposure(record, true, true).problem(hidden, 0));
      assertNull(new Exposure(record, true, false).problem(exposed, 0));
      assertNull(new Exposure(record, false, false).problem(hidden, 0));
    }
  }

  @Test
  public void probesAPort() throws IOException {
    ReadinessProbe probe;
    try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      probe = new ReadinessProbe(server.getLocalPort(), "", "127.0.0.1");
      assertNull(probe.problem());
    }
    assertEquals("nothing listens on port " + probe.port(), probe.problem());
  }
}
