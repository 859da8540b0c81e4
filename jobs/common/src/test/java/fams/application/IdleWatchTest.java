package fams.application;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.After;
import org.junit.Test;

public class IdleWatchTest {
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(2, task -> {
    Thread thread = new Thread(task);
    threads.add(thread);
    return thread;
  });

  @After
  public void stop() {
    executor.shutdownNow();
  }

  private boolean isIdle() {
    return IdleWatch.isIdle(threads);
  }

  private void awaitThreadIn(Thread.State state) {
    while (threads.stream().noneMatch(thread -> thread.getState() == state)) Thread.yield();
  }

  @Test(timeout = 60_000)
  public void aPeriodicTaskThatHasThrownLeavesTheProgramIdle() {
    assertFalse(isIdle());
    executor.scheduleAtFixedRate(() -> Integer.parseInt("bad"), 0, 1, TimeUnit.MILLISECONDS);
    while (!isIdle()) Thread.yield();
    assertTrue(threads.stream().allMatch(Thread::isAlive));
  }

  @Test(timeout = 60_000)
  public void aScheduledTaskIsWork() {
    executor.schedule(() -> 1, 1, TimeUnit.DAYS);
    awaitThreadIn(Thread.State.TIMED_WAITING);
    assertFalse(isIdle());
  }

  @Test(timeout = 60_000)
  public void aTaskThatWaitsIsWork() {
    Semaphore semaphore = new Semaphore(0);
    executor.submit(() -> {
      semaphore.acquire();
      return 1;
    });
    while (!semaphore.hasQueuedThreads()) Thread.yield();
    awaitThreadIn(Thread.State.WAITING);
    assertFalse(isIdle());
  }
}
