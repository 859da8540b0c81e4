package fams.connect;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** Resolves {@code ${keystore:CONNECTOR}} to the path of that connector's client certificate on this worker. */
public final class KeystoreProvider implements ConfigProvider {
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
    return new ConfigData(names.stream().collect(Collectors.toMap(name -> name, name -> directory + "/connector-" + name + ".pem")));
  }

  @Override
  public void close() {}
}
