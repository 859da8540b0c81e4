package fams.connect.mirror;

import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;

final class Records {
  private Records() {}

  static SourceRecord of(long offset, String value, long time) {
    return new SourceRecord(Map.of(), Map.of("offset", offset), "orders", 0, null, null, null, value.getBytes(), time);
  }

  static SourceRecord at(long offset) {
    return of(offset, "value " + offset, 0);
  }
}
