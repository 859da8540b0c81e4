package fams.streaming;

import java.util.Collections;
import java.util.Iterator;
import org.apache.spark.api.java.function.FlatMapFunction;

/** Runs on an executor: sums the records of one partition, so that only per-page totals are sent to the driver. */
final class PartitionCount implements FlatMapFunction<Iterator<byte[]>, Sums> {
  private static final long serialVersionUID = 1L;
  private final Counting counting;

  PartitionCount(Counting counting) {
    this.counting = counting;
  }

  @Override
  public Iterable<Sums> call(Iterator<byte[]> lines) {
    Sums sums = new Sums(counting);
    while (lines.hasNext()) sums.add(lines.next());
    return Collections.singletonList(sums);
  }
}
