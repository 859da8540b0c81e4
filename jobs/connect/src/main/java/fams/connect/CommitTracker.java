package fams.connect;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Records what a sink task has read but not committed. Connect's metrics also count a batch that is written again and again. */
public final class CommitTracker implements ConsumerInterceptor<byte[], byte[]> {
  /** Null for other consumers, such as the one with which a source reads its offsets. */
  private TaskRun run;
  private String connector;
  private Supplier<Long> delivered;

  @Override
  public void configure(Map<String, ?> config) {
    TaskActivity.Id id = TaskActivity.Id.ofCurrentThread();
    if (id == null || !TaskActivity.of(id).run().isSink()) return;
    run = TaskActivity.of(id).run();
    connector = id.connector();
    delivered = Progress.deliveredBy(id);
  }

  @Override
  public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
    if (run == null || records.isEmpty()) return records;
    Long total = delivered.get();
    if (total != null) run.onBatchEnd(total);
    for (TopicPartition partition : records.partitions()) {
      List<ConsumerRecord<byte[], byte[]>> batch = records.records(partition);
      if (batch.isEmpty()) continue;
      long deleted = run.takeDeletedBefore(partition, batch.get(0).offset());
      if (deleted > 0) Worker.rejections().add(connector, new Rejections.Count(deleted, 0, deleted));
      run.onConsume(partition, batch.get(0).offset(), batch.get(batch.size() - 1).offset(), batch.size());
    }
    return records;
  }

  @Override
  public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
    if (run != null) offsets.forEach((partition, committed) -> run.onCommit(partition, committed.offset()));
  }

  /** The task's metrics are about to be removed. */
  @Override
  public void close() {
    if (run != null) Progress.sample();
  }
}
