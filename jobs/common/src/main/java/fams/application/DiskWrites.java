package fams.application;

import java.io.IOException;
import java.nio.file.Paths;
import java.util.concurrent.TimeUnit;

/** Whether a program has written to any disk. Linux counts a page when it becomes dirty, so more writes to it show only after its writeback. */
final class DiskWrites {
  enum Writing {
    YES,
    PERHAPS,
    NO
  }

  private static final long MARGIN_MS = 15_000;

  private final long quietNs;
  private long bytes;
  private long changedNs;

  DiskWrites(long writebackMs) {
    quietNs = TimeUnit.MILLISECONDS.toNanos(writebackMs + MARGIN_MS);
  }

  /** How long a page can stay dirty. */
  static long writebackMs() throws IOException {
    return 10 * (centiseconds("dirty_expire_centisecs") + centiseconds("dirty_writeback_centisecs"));
  }

  private static long centiseconds(String setting) throws IOException {
    String text = LocalFiles.read(Paths.get("/proc/sys/vm", setting));
    return text == null ? 3000 : Long.parseLong(text.trim());
  }

  /**
   * @param total of its processes. It is 0 once they have ended, and on a file system without such a figure, so that counts as a write
   * @return whether it has written since the last call
   */
  Writing observe(long total, long nowNs) {
    if (total == 0 || total != bytes) {
      bytes = total;
      changedNs = nowNs;
      return Writing.YES;
    }
    return nowNs - changedNs > quietNs ? Writing.NO : Writing.PERHAPS;
  }
}
