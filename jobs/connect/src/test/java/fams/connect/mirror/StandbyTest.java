package fams.connect.mirror;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;

import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.Test;

public class StandbyTest {
  private static String objection(SourceRecord record, boolean needsKey) {
    return new Standby(Map.of(), Map.of("orders", new Standby.Limits("segment.bytes", 200, needsKey, 100, 10))).objectionTo(record, 1000);
  }

  @Test
  public void countsTheHeadersAndTheOverheadOfABatch() {
    SourceRecord record = Records.of(0, "x".repeat(72), 1000);
    assertNull(objection(record, false));
    record.headers().addBytes("h", new byte[4]);
    assertEquals("a record of 215 bytes exceeds segment.bytes=200 on the standby", objection(record, false));
  }

  @Test
  public void needsAKeyInACompactedTopic() {
    assertTrue(objection(Records.of(0, "", 1000), true).contains("no key"));
  }

  @Test
  public void limitsTimestampsInBothDirections() {
    assertNull(objection(Records.of(0, "", 900), false));
    assertNull(objection(Records.of(0, "", 1010), false));
    assertTrue(objection(Records.of(0, "", 899), false).contains("before.max.ms"));
    assertTrue(objection(Records.of(0, "", 1011), false).contains("after.max.ms"));
  }

  @Test
  public void objectsToNothingWhileTheLimitsAreUnknown() {
    assertNull(Standby.UNKNOWN.objectionTo(Records.at(0), 0));
  }
}
