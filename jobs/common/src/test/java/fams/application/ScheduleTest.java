package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import fams.streaming.Timestamps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.Random;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class ScheduleTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private LaunchSettings settings(int version) throws IOException {
    return Installation.in(folder.getRoot(), "everyMs=" + HOUR, "digest=" + version);
  }

  /** Invariant: a version that has succeeded runs again exactly one interval after its start. Anything else runs no later. */
  @Test
  public void keepsItsIntervalOnRandomHistories() throws IOException {
    Random random = new Random(1);
    LaunchSettings settings = settings(0);
    long now = HOUR;
    Schedule schedule = new Schedule(settings, now);
    boolean hasFailure = false;
    for (int step = 1; step <= 100; step++) {
      assertTrue(schedule.isDue(now));
      schedule.beginRun("v", now);
      long regular = now + HOUR;
      now += random.nextInt(70) * MINUTE;
      int outcome = random.nextInt(4);
      if (Files.exists(settings.runFile("exit"))) Files.setLastModifiedTime(settings.runFile("exit"), FileTime.fromMillis(0));
      if (outcome < 2) LocalFiles.replace(settings.runFile(outcome == 0 ? "succeeded" : "exit"), "it exited with status 1 after 9 s\n1 9 \n", false);
      if (outcome == 2) settings = settings(step);
      if (outcome < 3) hasFailure = outcome == 1;
      schedule = new Schedule(settings, now);
      assertEquals(outcome == 0, schedule.hasJustSucceeded("v"));
      boolean isRestarted = random.nextBoolean();
      if (isRestarted) schedule = new Schedule(settings, now);
      if (isRestarted && outcome == 1) hasFailure = false;
      assertEquals(hasFailure, schedule.describe().toString().contains("with status 1"));
      if (now >= regular || outcome > 1 || outcome == 1 && isRestarted) continue;
      assertFalse("step " + step, schedule.isDue(outcome == 0 ? regular - 1 : now + MINUTE - 1));
      now = regular;
    }
  }

  @Test
  public void doesNotRepeatARunAfterFailedUpdates() throws IOException {
    new Schedule(settings(0), 0).beginRun("v", 0);
    Files.createFile(settings(0).runFile("succeeded"));
    for (int version : new int[] {1, 1, 2}) {
      assertFalse(new Schedule(settings(0), MINUTE).isDue(HOUR - 1));
      Schedule update = new Schedule(settings(version), MINUTE);
      assertTrue(update.isDue(MINUTE));
      update.beginRun("bad", MINUTE);
    }
    assertTrue(new Schedule(settings(0), MINUTE).isDue(HOUR));
  }

  @Test
  public void staysOverdueThroughRestartsUntilARunSucceeds() throws IOException {
    Schedule hung = new Schedule(settings(0), 0);
    hung.beginRun("v", 0);
    hung.recordOverrun(HOUR + 1);
    for (long now : new long[] {3 * HOUR, 4 * HOUR}) {
      Schedule restarted = new Schedule(settings(0), now);
      assertNextAt(HOUR, restarted);
      restarted.beginRun("v", now);
      assertNextAt(HOUR, restarted);
    }
    Files.createFile(settings(0).runFile("succeeded"));
    assertNextAt(5 * HOUR, new Schedule(settings(0), 4 * HOUR + MINUTE));
  }

  @Test
  public void isNotOverdueAfterTheInterruptionOfATimelyRun() throws IOException {
    Schedule first = new Schedule(settings(0), 0);
    first.beginRun("v", 0);
    first.recordOverrun(MINUTE);
    Schedule later = new Schedule(settings(0), 9 * HOUR);
    later.recordOverrun(9 * HOUR + 1);
    later.beginRun("v", 9 * HOUR + 1);
    assertNextAt(10 * HOUR + 1, later);
  }

  private static void assertNextAt(long expected, Schedule schedule) {
    String state = schedule.describe().toString();
    assertTrue(state, state.contains("\"nextAt\":\"" + Timestamps.iso(expected)));
  }

  @Test
  public void waitsOneIntervalAtMostAfterTheClockWasSetBack() throws IOException {
    new Schedule(settings(0), 100 * HOUR).beginRun("v", 100 * HOUR);
    Files.createFile(settings(0).runFile("succeeded"));
    Schedule schedule = new Schedule(settings(0), HOUR);
    assertFalse(schedule.isDue(HOUR));
    assertTrue(schedule.isDue(2 * HOUR));
  }
}
