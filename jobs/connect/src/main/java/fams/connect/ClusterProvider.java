package fams.connect;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** Resolves {@code ${kafka:KEY}} to this worker's value of a client setting, for the Kafka clients that a plugin creates itself. */
public final class ClusterProvider implements ConfigProvider {
  private Map<String, ?> settings;

  @Override
  public void configure(Map<String, ?> params) {
    settings = Map.copyOf(params);
  }

  @Override
  public ConfigData get(String path) {
    return new ConfigData(Map.of());
  }

  @Override
  public ConfigData get(String path, Set<String> keys) {
    return new ConfigData(keys.stream().filter(settings::containsKey).collect(Collectors.toMap(key -> key, key -> settings.get(key).toString())));
  }

  @Override
  public void close() {}
}
