package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.spark.sql.execution.streaming.runtime.CompactibleFileStreamLog;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import scala.jdk.javaapi.CollectionConverters;

public class FileSinkLogTest {
  private static final int INTERVAL = 3;
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private static String nameOf(long batch) {
    return batch + (CompactibleFileStreamLog.isCompactionBatch(batch, INTERVAL) ? ".compact" : "");
  }

  private static String entries(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(batch -> "\n{\"path\":\"" + batch + "\"}").collect(Collectors.joining());
  }

  private Storage logUpTo(int last) throws IOException {
    Storage log = new DirectoryStorage(folder.newFolder().toPath());
    for (int batch = 0; batch <= last; batch++) log.write(nameOf(batch), "v1" + entries(nameOf(batch).endsWith("compact") ? 0 : batch, batch));
    return log;
  }

  private QueryCheckpoint checkpointAt(int committed, int planned, boolean isChanged) throws IOException {
    Storage root = new DirectoryStorage(folder.newFolder().toPath());
    if (committed >= 0) root.write("commits/" + committed, "");
    if (planned >= 0) root.write("offsets/" + planned, "");
    if (isChanged) root.write(".fams-ops-original/1/metadata", "");
    return new QueryCheckpoint(root, "checkpoint");
  }

  @Test
  public void holdsAQueryWhoseSinkIsAhead() throws Exception {
    for (QueryCheckpoint checkpoint : List.of(checkpointAt(-1, -1, false), checkpointAt(-1, -1, true), checkpointAt(3, 3, false), checkpointAt(2, 3, false)))
      assertEquals(Hold.Problem.SINK_AHEAD, assertThrows(Hold.class, () -> new FileSinkLog(logUpTo(4), "out", INTERVAL).alignWith(checkpoint)).problem);
    assertThrows(Hold.class, () -> new FileSinkLog(logUpTo(0), "out", INTERVAL).alignWith(checkpointAt(-1, -1, false)));
  }

  @Test
  public void leavesABatchThatSparkRepeatsWithTheSameRecords() throws Exception {
    Storage log = logUpTo(4);
    new FileSinkLog(log, "out", INTERVAL).alignWith(checkpointAt(3, 4, true));
    assertEquals(logUpTo(4).names(), log.names());
  }

  @Test
  public void theLogEndsWithTheCheckpointAndListsEachFileOnceAlsoAfterAKill() throws Exception {
    Random random = new Random(821);
    for (int i = 0; i < 40; i++) {
      int last = random.nextInt(9) - 1;
      int committed = random.nextInt(8);
      if (last == committed) continue;
      Storage log = logUpTo(last);
      QueryCheckpoint checkpoint = checkpointAt(committed, committed, last > committed);
      try {
        new FileSinkLog(KilledStorage.after(random.nextInt(8), log), "out", INTERVAL).alignWith(checkpoint);
      } catch (IOException killed) {
        new FileSinkLog(log, "out", INTERVAL).alignWith(checkpoint);
      }
      List<String> names = new ArrayList<>();
      for (Object batch : CollectionConverters.asJava(CompactibleFileStreamLog.getAllValidBatches(committed, INTERVAL))) names.add(nameOf((Long) batch));
      StringBuilder listed = new StringBuilder();
      for (String name : names) listed.append(log.read(name).substring("v1".length()));
      assertEquals(List.of(names, entries(0, last)), List.of(log.names(), listed.toString()));
    }
  }
}
