package fams.broker;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.TopicPartition;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class LostSegmentTest {
  @Rule public final TemporaryFolder logDir = new TemporaryFolder();

  private Path create(long offset, String suffix) throws IOException {
    Path replica = Files.createDirectories(logDir.getRoot().toPath().resolve("my-orders-12"));
    return Files.createFile(replica.resolve(String.format("%020d.%s", offset, suffix)));
  }

  @Test
  public void endsAtTheNextSegmentOnDisk() throws IOException {
    LostSegment lost = new LostSegment(create(20, "lost"));
    create(40, "lost");
    assertEquals(Long.MAX_VALUE, lost.endOffset());
    create(60, "log");
    assertEquals(60, lost.endOffset());
    assertEquals(new TopicPartition("my-orders", 12), lost.partition());
  }

  @Test
  public void staysMissingAfterItsDemotionUntilTheFileIsBack() throws IOException {
    LostSegment lost = new LostSegment(create(20, "lost"));
    assertTrue(lost.awaitsDemotion());
    lost.recordDemotion();
    assertFalse(lost.awaitsDemotion());
    assertTrue(lost.isMissing());
    create(20, "log");
    assertFalse(lost.isMissing());
  }

  @Test
  public void aReplicaHasNoOffsetBeforeItsFirstSegmentOrInAGap() throws IOException {
    Path replica = create(10, "log").getParent();
    create(20, "lost");
    create(30, "lost");
    create(30, "log");
    for (long offset : new long[] {9, 20, 29}) assertFalse(LostSegment.isOnDisk(replica, offset));
    for (long offset : new long[] {10, 19, 30}) assertTrue(LostSegment.isOnDisk(replica, offset));
  }
}
