package fams.connect.mirror;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;

import java.util.Map;
import org.junit.Test;

public class SaturationTest {
  private final Saturation saturation = new Saturation();
  private long now;
  private long bytes;
  private long responses;

  /** 20 seconds with one poll in every 100 ms. A second broker responds to each with no records. */
  private Long after(long waitMs, long bytesPerPoll, long responsesPerPoll) {
    for (int i = 0; i < 200; i++) {
      now += 100;
      bytes += bytesPerPoll;
      responses += responsesPerPoll;
      saturation.onPoll(now - waitMs, now, Map.of("1", new Saturation.Received(bytes, responses), "2", new Saturation.Received(0, now)));
    }
    return saturation.bytesPerSecond(now);
  }

  @Test
  public void reportsTheRateOfASlowResponseUntilItIsCutOff() {
    assertEquals(Long.valueOf(600_000), after(100, 60_000, 0));
    assertNull(after(100, 0, 0));
  }

  @Test
  public void ignoresATaskThatKeepsUpOrMostlyWrites() {
    assertNull(after(100, 60_000, 1));
    assertNull(after(10, 60_000, 0));
  }

  @Test
  public void forgetsATaskThatNoLongerPolls() {
    after(100, 60_000, 0);
    assertNull(saturation.bytesPerSecond(now + 6_000));
  }
}
