package fams.application;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.lang.management.ManagementFactory;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.management.ObjectName;
import javax.management.timer.Timer;
import org.junit.Test;

public class StreamsWatchTest {
  @Test
  public void reportsAClientOnlyOnceItHasClosed() throws Exception {
    CountDownLatch closed = new CountDownLatch(1);
    ObjectName client = new ObjectName("kafka.streams:type=stream-metrics,client-id=test");
    StreamsWatch.start(0, closed::countDown);
    ManagementFactory.getPlatformMBeanServer().registerMBean(new Timer(), client);
    assertFalse(closed.await(1200, TimeUnit.MILLISECONDS));
    ManagementFactory.getPlatformMBeanServer().unregisterMBean(client);
    assertTrue(closed.await(60, TimeUnit.SECONDS));
  }
}
