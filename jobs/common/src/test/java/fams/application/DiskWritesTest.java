package fams.application;

import static org.junit.Assert.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.Test;

public class DiskWritesTest {
  /** One look in 20 s. */
  private static String observe(long... totals) {
    DiskWrites writes = new DiskWrites(35_000);
    List<DiskWrites.Writing> seen = new ArrayList<>();
    for (long total : totals) seen.add(writes.observe(total, TimeUnit.SECONDS.toNanos(20L * seen.size())));
    return seen.toString();
  }

  @Test
  public void aProgramIsQuietOnlyAfterAWriteback() {
    assertEquals("[YES, PERHAPS, PERHAPS, NO, YES]", observe(4096, 4096, 4096, 4096, 8192));
  }

  @Test
  public void withoutAFigureItMayHaveWritten() {
    assertEquals("[YES, YES, YES, YES]", observe(0, 0, 0, 0));
  }
}
