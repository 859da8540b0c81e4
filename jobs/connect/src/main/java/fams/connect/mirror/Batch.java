package fams.connect.mirror;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * The records of one poll, which fail the task once a send has timed out. Connect notices a failed send only at the end of the batch, and
 * each record of a topic that has just been deleted would wait for max.block.ms again.
 */
final class Batch extends AbstractList<SourceRecord> {
  private final List<SourceRecord> records;
  private final long maxBlockMs;
  private final LongSupplier nanoClock;
  private final Runnable beforeCommit;
  private SourceRecord previous;
  private long previousAt;

  /** @param beforeCommit runs when Connect has sent the last record. Connect calls no method of a task between that and the commit */
  Batch(List<SourceRecord> records, long maxBlockMs, LongSupplier nanoClock, Runnable beforeCommit) {
    this.records = records;
    this.maxBlockMs = maxBlockMs;
    this.nanoClock = nanoClock;
    this.beforeCommit = beforeCommit;
  }

  @Override
  public Iterator<SourceRecord> iterator() {
    Iterator<SourceRecord> all = super.iterator();
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        if (!all.hasNext()) beforeCommit.run();
        return all.hasNext();
      }

      @Override
      public SourceRecord next() {
        return all.next();
      }
    };
  }

  /** Connect continues with the rest after a retriable error. */
  @Override
  public List<SourceRecord> subList(int from, int to) {
    Batch rest = new Batch(records.subList(from, to), maxBlockMs, nanoClock, beforeCommit);
    rest.previous = previous;
    rest.previousAt = previousAt;
    return rest;
  }

  @Override
  public SourceRecord get(int index) {
    long now = nanoClock.getAsLong();
    // The producer measures its wait in whole milliseconds, by another clock.
    if (previous != null && now - previousAt >= maxBlockMs * 950_000) {
      throw new ConnectException("The standby did not accept a record of topic " + previous.topic() + " within max.block.ms");
    }
    previous = records.get(index);
    previousAt = now;
    return previous;
  }

  @Override
  public int size() {
    return records.size();
  }
}
