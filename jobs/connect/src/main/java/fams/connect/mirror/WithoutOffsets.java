package fams.connect.mirror;

import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** The context for a task that reads nothing, which would otherwise look up the offset of each partition with a request of its own. */
record WithoutOffsets(SourceTaskContext context) implements SourceTaskContext, OffsetStorageReader {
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
    return Map.of("offset", -1L);
  }

  @Override
  public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
    return partitions.stream().collect(Collectors.toMap(Function.identity(), this::offset));
  }
}
