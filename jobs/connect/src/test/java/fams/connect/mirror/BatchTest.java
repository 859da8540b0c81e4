package fams.connect.mirror;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.Test;

public class BatchTest {
  private final AtomicLong nanos = new AtomicLong();
  private final List<Object> events = new ArrayList<>();
  private final Batch batch = new Batch(List.of(Records.at(0), Records.at(1), Records.at(2)), 1000, nanos::get, () -> events.add("check"));

  @Test
  public void failsAfterOneBlockedSend() {
    Iterator<SourceRecord> records = batch.iterator();
    records.next();
    nanos.addAndGet(999_000_000);
    assertThrows(ConnectException.class, records::next);
    assertThrows(ConnectException.class, () -> batch.subList(0, 3).get(0));
  }

  @Test
  public void allowsSlowSendsAndChecksAfterTheLast() {
    for (SourceRecord record : batch) {
      events.add(record.sourceOffset().get("offset"));
      nanos.addAndGet(900_000_000);
    }
    assertEquals(List.of(0L, 1L, 2L, "check"), events);
  }

  @Test
  public void checksAfterARetryToo() {
    for (SourceRecord record : batch.subList(2, 3)) events.add(record.sourceOffset().get("offset"));
    assertEquals(List.of(2L, "check"), events);
  }
}
