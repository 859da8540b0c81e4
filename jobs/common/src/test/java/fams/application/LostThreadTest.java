package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import java.io.File;
import java.nio.file.Files;
import java.util.Collections;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class LostThreadTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private final Semaphore reported = new Semaphore(0);

  private File marker() {
    return new File(folder.getRoot(), LostThread.FILE);
  }

  private Thread watched(Runnable task) {
    Thread thread = new Thread(task, "poller-1");
    thread.setUncaughtExceptionHandler((ended, failure) -> {
      LostThread.report(marker(), failure, Long.MAX_VALUE, 0);
      reported.release();
    });
    return thread;
  }

  @Test(timeout = 60_000)
  public void aThreadIsLostUntilAnotherTakesItsPlace() throws Exception {
    watched(() -> Integer.parseInt("secret")).start();
    reported.acquire();
    assertEquals(Collections.singletonList("java.lang.NumberFormatException"), Files.readAllLines(marker().toPath()));
    new Thread(reported::acquireUninterruptibly, "poller-2").start();
    while (marker().exists()) Thread.yield();
    reported.release();
  }

  @Test(timeout = 60_000)
  public void aPoolReplacesItsOwnThreads() throws Exception {
    ExecutorService pool = Executors.newSingleThreadExecutor(this::watched);
    pool.execute(() -> Integer.parseInt("bad"));
    reported.acquire();
    pool.shutdown();
    assertFalse(marker().exists());
  }

  @Test(timeout = 60_000)
  public void aThreadThatStartsLaterOrEndsSoonIsATask() throws Exception {
    Thread task = new Thread(() -> {
      LostThread.report(marker(), new IllegalStateException(), 0, 0);
      LostThread.report(marker(), new IllegalStateException(), Long.MAX_VALUE, LostThread.LASTING_TICKS);
    });
    task.start();
    task.join();
    assertFalse(marker().exists());
  }
}
