package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.lang.management.ManagementFactory;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.management.ObjectName;
import javax.management.timer.Timer;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class StreamsWatchTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void listsEachStoreOnce() {
    String topology = "Processor: A (stores: [sums, b.c])\n --> B\nProcessor: B (stores: [])\nProcessor: C (stores: [sums])";
    assertEquals("[\"b.c\", \"sums\"]", StreamsWatch.storesIn(topology));
  }

  @Test
  public void reportsAClientOnlyOnceItHasClosed() throws Exception {
    CountDownLatch closed = new CountDownLatch(1);
    ObjectName client = new ObjectName("kafka.streams:type=stream-metrics,client-id=test");
    StreamsWatch.start(folder.newFile(), 0, closed::countDown);
    ManagementFactory.getPlatformMBeanServer().registerMBean(new Timer(), client);
    assertFalse(closed.await(1200, TimeUnit.MILLISECONDS));
    ManagementFactory.getPlatformMBeanServer().unregisterMBean(client);
    assertTrue(closed.await(60, TimeUnit.SECONDS));
  }
}
