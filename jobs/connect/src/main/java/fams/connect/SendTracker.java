package fams.connect;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Records which topic a source task is waiting for. Connect blocks without a limit or an error if the topic does not exist. */
public final class SendTracker implements ProducerInterceptor<byte[], byte[]> {
  private static final Pattern CLIENT_ID = Pattern.compile("connector-producer-(.+)-(\\d+)");

  /** Null for the other producers of a connector, such as that of a dead letter queue. */
  private TaskActivity activity;

  @Override
  public void configure(Map<String, ?> config) {
    Matcher task = CLIENT_ID.matcher(String.valueOf(config.get("client.id")));
    if (task.matches()) activity = TaskActivity.of(task.group(1), Integer.parseInt(task.group(2)));
    close();
  }

  @Override
  public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
    if (activity != null) activity.onSend(record.topic());
    return record;
  }

  @Override
  public void onAcknowledgement(RecordMetadata metadata, Exception error) {
    if (activity != null) activity.onSendEnd(error == null);
  }

  @Override
  public void close() {
    if (activity != null) activity.forgetSends();
  }
}
