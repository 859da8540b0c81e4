package fams.connect.mirror;

import fams.connect.CurrentTask;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.mirror.MirrorSourceTask;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/**
 * Runs a {@link Copier}. MirrorMaker 2's own task only writes the offset syncs for the checkpoint connector. It is never polled, because
 * its consumer cannot be given a {@link BatchLimit}.
 */
public final class MirrorTask extends SourceTask {
  private static final long MAX_BATCH_BYTES = 16 << 20;
  /** For the batches of all tasks, which one worker runs if the others are down. */
  private static final long ALL_BATCHES_BYTES = 48 << 20;

  private AdminClusters clusters;
  private Reader reader;
  private Copier copier;
  private MirrorSourceTask offsetSyncs;

  @Override
  public String version() {
    return new MirrorConnector().version();
  }

  @Override
  public void start(Map<String, String> config) {
    CurrentTask current = new CurrentTask();
    long batchBytes = Math.min(MAX_BATCH_BYTES, ALL_BATCHES_BYTES / Integer.parseInt(config.get("tasks.max")));
    clusters = new AdminClusters(config, current);
    reader = new Reader(batchBytes, deserializer -> new KafkaConsumer<>(consumerConfig(config), deserializer, deserializer));
    current.reportSaturation(reader.saturation());
    copier = new Copier(config, reader, clusters, context.offsetStorageReader(), System::currentTimeMillis);
    MirrorSourceTask task = new MirrorSourceTask();
    task.initialize(new WithoutOffsets(context));
    task.start(config);
    offsetSyncs = task;
  }

  private static Map<String, Object> consumerConfig(Map<String, String> config) {
    Map<String, Object> consumer = AdminClusters.clientConfig(config, "source.cluster.");
    consumer.putAll(AdminClusters.clientConfig(config, "source.consumer."));
    consumer.put("client.id", config.get("name") + "-" + config.get("task.index"));
    consumer.put("auto.offset.reset", "earliest");
    consumer.put("allow.auto.create.topics", false);
    return consumer;
  }

  @Override
  public List<SourceRecord> poll() throws InterruptedException {
    return copier.poll();
  }

  @Override
  public void commitRecord(SourceRecord record, RecordMetadata metadata) {
    offsetSyncs.commitRecord(record, metadata);
  }

  @Override
  public void commit() {
    if (offsetSyncs == null) return;
    reader.onCommit();
    offsetSyncs.commit();
  }

  @Override
  public void stop() {
    if (clusters != null) clusters.close();
    if (offsetSyncs != null) offsetSyncs.stop();
    if (reader != null) reader.close();
  }
}
