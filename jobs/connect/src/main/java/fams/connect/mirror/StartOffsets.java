package fams.connect.mirror;

import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** A task context with the given offsets in place of the stored ones. */
record StartOffsets(SourceTaskContext context, Map<Map<String, ?>, Map<String, Object>> byPartition)
    implements SourceTaskContext, OffsetStorageReader {
  @Override
  public Map<String, String> configs() {
    return context.configs();
  }

  @Override
  public PluginMetrics pluginMetrics() {
    return context.pluginMetrics();
  }

  @Override
  public OffsetStorageReader offsetStorageReader() {
    return this;
  }

  @Override
  public <T> Map<String, Object> offset(Map<String, T> partition) {
    return byPartition.get(partition);
  }

  @Override
  public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
    return partitions.stream().collect(Collectors.toMap(Function.identity(), this::offset));
  }
}
