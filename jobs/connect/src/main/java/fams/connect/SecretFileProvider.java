package fams.connect;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** Resolves {@code ${secretfile:FILE}} to the path of that secret on this worker, for a plugin that reads the file itself. */
public final class SecretFileProvider implements ConfigProvider {
  private String directory;

  @Override
  public void configure(Map<String, ?> params) {
    directory = params.get("directory").toString();
  }

  @Override
  public ConfigData get(String path) {
    return new ConfigData(Map.of());
  }

  @Override
  public ConfigData get(String path, Set<String> names) {
    return new ConfigData(names.stream().filter(Secrets::isFileName).collect(Collectors.toMap(name -> name, name -> directory + "/" + name)));
  }

  @Override
  public void close() {}
}
