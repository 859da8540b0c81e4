package fams.connect;

import java.util.function.Supplier;

/** Lets a source task use what the extension records of its current run. It must be created on the task's thread. */
public final class CurrentTask {
  private final TaskRun run = TaskActivity.of(TaskActivity.Id.ofCurrentThread()).run();

  /** @return false if a record is still neither acknowledged nor failed after this time */
  public boolean awaitSends(long timeoutMs) throws InterruptedException {
    return run.awaitSends(timeoutMs);
  }

  /** @param bytesPerSecond supplies null unless the network limits the task */
  public void reportSaturation(Supplier<Long> bytesPerSecond) {
    run.reportSaturation(bytesPerSecond);
  }
}
