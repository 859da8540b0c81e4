package fams.connect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves {@code ${secret:FILE}}. Kafka's DirectoryConfigProvider needs the path in the config, but it can differ between workers. */
public final class SecretProvider implements ConfigProvider {
  private static final Logger LOG = LoggerFactory.getLogger(SecretProvider.class);

  private Path directory;

  @Override
  public void configure(Map<String, ?> params) {
    directory = Path.of(params.get("directory").toString());
  }

  @Override
  public ConfigData get(String path) {
    return new ConfigData(Map.of());
  }

  @Override
  public ConfigData get(String path, Set<String> names) {
    Map<String, String> values = new HashMap<>();
    for (String name : names) {
      try {
        if (Secrets.isFileName(name)) values.put(name, Secrets.read(directory.resolve(name)));
      } catch (IOException e) {
        // The worker also resolves configs while it reads the config topic, where an exception would affect every connector.
        LOG.error("Cannot read the secret {}; run \"fams-ops provision\"", name);
      }
    }
    return new ConfigData(values);
  }

  @Override
  public void close() {}
}
