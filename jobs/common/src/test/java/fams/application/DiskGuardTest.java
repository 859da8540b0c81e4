package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import org.junit.Test;

public class DiskGuardTest {
  private static final long MIB = 1 << 20;

  /** 20 GiB, of which 4 GiB are free. Each writer adds the given MiB ten times a second. */
  private static final class Writers implements DiskGuard.Disk {
    private final long kafka;
    private final long own;
    private final long others;
    private long ticks;

    Writers(long kafka, long own, long others) {
      this.kafka = kafka * MIB;
      this.own = own * MIB;
      this.others = others * MIB;
    }

    @Override public long totalBytes() { return 20_480 * MIB; }
    @Override public long freeBytes() { return 4096 * MIB - ticks * (kafka + own + others); }
    @Override public long kafkaBytes() { return ticks * kafka; }
    @Override public long ownBytes() { return ticks * own; }
    @Override public long writtenBytes() { return ticks * own; }

    /** @return the free MiB at which the application is held; 0 if it never is */
    long heldAtMib() throws IOException {
      DiskGuard guard = new DiskGuard("/data", this);
      for (; freeBytes() > 0; ticks++) if (guard.check(ticks * 100) != null) return freeBytes() / MIB;
      return 0;
    }
  }

  @Test
  public void holdsASlowOrAFastWriterWhileKafkaHasSpace() throws IOException {
    assertTrue(new Writers(0, 1, 0).heldAtMib() > 300);
    assertTrue(new Writers(1, 50, 0).heldAtMib() > 300);
  }

  @Test
  public void leavesAnApplicationAloneIfKafkaOrAnotherProgramFillsTheDisk() throws IOException {
    assertEquals(0, new Writers(10, 1, 0).heldAtMib());
    assertEquals(0, new Writers(0, 1, 10).heldAtMib());
  }
}
