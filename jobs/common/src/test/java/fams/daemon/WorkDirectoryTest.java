package fams.daemon;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.File;
import java.io.IOException;
import java.util.Collections;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class WorkDirectoryTest {
  @Rule public final TemporaryFolder work = new TemporaryFolder();

  @Test
  public void keepsRunningNewAndRecentlyFinishedExecutors() throws IOException {
    long nowMs = System.currentTimeMillis();
    File[] executors = new File[WorkDirectory.KEPT_EXECUTORS + 3];
    for (int i = 0; i < executors.length; i++) {
      executors[i] = work.newFolder("app-1", String.valueOf(i));
      assertTrue(new File(executors[i], "app.jar").createNewFile());
      if (i < executors.length - 1) assertTrue(executors[i].setLastModified(nowMs - 2 * WorkDirectory.MIN_AGE_MS + i * 1000L));
    }
    WorkDirectory.clean(work.getRoot(), Collections.singleton(executors[0]), nowMs);
    assertFalse(executors[1].exists());
    assertEquals(executors.length - 1, executors[0].getParentFile().list().length);
  }
}
