package fams.connect;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Records what a source task has committed, and which topic it is waiting for. Connect blocks without an error if that does not exist. */
public final class SendTracker implements ProducerInterceptor<byte[], byte[]> {
  private static volatile String offsetsTopic;
  private static volatile Pattern unfinishedOffset;

  /** Null for other producers, such as that of a dead letter topic. */
  private TaskRun run;
  private boolean isTransactional;

  /** @param unfinished is found in the JSON of a source offset from which its plugin starts over */
  static void watch(String topic, Pattern unfinished) {
    offsetsTopic = topic;
    unfinishedOffset = unfinished;
  }

  @Override
  public void configure(Map<String, ?> config) {
    TaskActivity.Id id = TaskActivity.Id.ofCurrentThread();
    if (id != null && !TaskActivity.of(id).run().isSink()) run = TaskActivity.of(id).run();
    isTransactional = config.get("transactional.id") != null;
  }

  @Override
  public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
    if (run == null) return record;
    byte[] value = record.value();
    if (record.topic().equals(offsetsTopic))
      run.onOffsetSend(record.key(), value, value != null && unfinishedOffset.matcher(new String(value, StandardCharsets.UTF_8)).find());
    else run.onSend(record.topic(), record.key(), value);
    return record;
  }

  @Override
  public void onAcknowledgement(RecordMetadata metadata, Exception error) {
    if (run == null) return;
    if (metadata == null || !metadata.topic().equals(offsetsTopic)) run.onSendEnd(error == null, isTransactional);
    else if (error == null) run.onOffsetAcknowledged();
  }

  /** The task's metrics are about to be removed. */
  @Override
  public void close() {
    if (run == null) return;
    run.onProducerClosed();
    Progress.sample();
  }
}
