package fams.streaming;

import static org.junit.Assert.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class ProducerStopTest {
  private static final byte[] LINE = {'p', '|', '1', '|', '1', '|', '1'};
  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private final MockProducer producer = new MockProducer(false);
  private final EventSender sender = new EventSender(producer, "views");

  @Test(timeout = 60_000)
  public void deliversTheLastBatchAndSendsNoFurtherOne() throws Exception {
    for (int i = 0; i < 3; i++) sender.send(LINE);
    new Thread(() -> {
      while (producer.completeNext()) Thread.yield();
    }).start();
    sender.close(30_000);
    // The main thread wakes up between the stop and the final write of the state file.
    sender.send(LINE);
    assertEquals(3, producer.history().size());
    assertEquals(Arrays.asList(3, 3, 0), finalSentAcknowledgedFailed());
  }

  @Test
  public void recordsStillPendingAfterTheTimeoutCountAsFailed() throws Exception {
    for (int i = 0; i < 3; i++) sender.send(LINE);
    producer.completeNext();
    producer.errorNext(new IllegalStateException("rejected"));
    sender.close(50);
    assertEquals(Arrays.asList(3, 1, 2), finalSentAcknowledgedFailed());
  }

  @Test
  public void aLineIsNotSentAgainIfNothingWasAcknowledgedMeanwhile() {
    sender.send(LINE);
    producer.errorNext(new NotEnoughReplicasException("rejected"));
    assertEquals("sent 1, acknowledged 0, failed 1", sender.counts());
  }

  @Test(timeout = 120_000)
  public void sendBlocksAtTheLimitOfPendingRecordsUntilOneIsAnswered() throws Exception {
    int limit = 100_000;
    for (int i = 0; i < limit; i++) sender.send(LINE);
    // Both outcomes must free a place, or the producer would block for good after enough of them.
    for (RuntimeException outcome : Arrays.asList(null, new IllegalStateException("rejected"))) {
      Thread next = new Thread(() -> sender.send(LINE));
      next.start();
      while (next.isAlive() && next.getState() != Thread.State.WAITING) Thread.yield();
      assertEquals(limit, sender.unanswered());
      producer.errorNext(outcome);
      next.join();
    }
    assertEquals("sent 100002, acknowledged 1, failed 1, unanswered 100000", sender.counts());
  }

  private List<Integer> finalSentAcknowledgedFailed() throws Exception {
    File file = folder.newFile();
    new ProducerStatus(new StateFile(file.getPath(), "h1"), "views", sender).writeFinal("stopped", null);
    JsonNode state = new ObjectMapper().readTree(file);
    return Arrays.asList(state.get("sent").asInt(), state.get("acknowledged").asInt(), state.get("failed").asInt());
  }
}
