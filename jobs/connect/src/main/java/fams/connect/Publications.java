package fams.connect;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.health.ConnectClusterState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the tables that a Debezium source should copy and that its PostgreSQL publication lacks, as after a migration has replaced one.
 * PostgreSQL then sends none of their changes, and Debezium sees an idle database.
 */
final class Publications {
  private static final Logger LOG = LoggerFactory.getLogger(Publications.class);
  private static final String CONNECTOR = "io.debezium.connector.postgresql.PostgresConnector";
  private static final String TIMEOUT_SECONDS = "10";

  private final ConnectClusterState cluster;
  private final ConfigTransformer secrets;

  Publications(ConnectClusterState cluster, String secretsDirectory) {
    this.cluster = cluster;
    Map<String, ConfigProvider> providers = Map.of("secret", new SecretProvider(), "secretfile", new SecretFileProvider());
    providers.values().forEach(provider -> provider.configure(Map.of("directory", secretsDirectory)));
    secrets = new ConfigTransformer(providers);
  }

  void poll() {
    TaskActivity.ALL.forEach((id, activity) -> {
      Class<?> plugin = activity.plugin;
      if (plugin == null || !plugin.getName().equals(CONNECTOR) || !activity.isAlive() || activity.isStarting()) return;
      try {
        Map<String, String> config = secrets.transform(cluster.connectorConfig(id.connector())).data();
        activity.unpublished = findUnpublished(config, plugin.getClassLoader());
      } catch (ConnectException | ReflectiveOperationException | SQLException e) {
        // The task itself reports a database that is down.
        LOG.warn("Could not read the publication of {}: {}", id.connector(), e.toString());
      }
    });
  }

  /** A pattern may be meant to match more than the publication has, so only plain names count. */
  static List<String> namedTables(Map<String, String> config) {
    if (!"pgoutput".equals(config.get("plugin.name"))) return List.of();
    return Stream.of(config.getOrDefault("table.include.list", "").split(","))
        .map(entry -> entry.trim().replace("\\.", ".")).filter(name -> name.matches("\\w+\\.\\w+")).toList();
  }

  private static List<String> findUnpublished(Map<String, String> config, ClassLoader plugin) throws ReflectiveOperationException, SQLException {
    List<String> missing = new ArrayList<>(namedTables(config));
    if (missing.isEmpty()) return missing;
    try (Connection connection = connect(config, plugin);
        PreparedStatement query = connection.prepareStatement("SELECT schemaname || '.' || tablename FROM pg_publication_tables WHERE pubname = ?")) {
      query.setString(1, config.getOrDefault("publication.name", "dbz_publication"));
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) missing.removeIf(rows.getString(1)::equalsIgnoreCase);
      }
    }
    return missing;
  }

  /** As Debezium does, with its own copy of the driver. */
  private static Connection connect(Map<String, String> config, ClassLoader plugin) throws ReflectiveOperationException, SQLException {
    Properties settings = new Properties();
    config.forEach((key, value) -> {
      if (value != null && key.matches("(database|driver)\\..+")) settings.put(key.substring(key.indexOf('.') + 1), value);
    });
    settings.putAll(Map.of("loginTimeout", TIMEOUT_SECONDS, "socketTimeout", TIMEOUT_SECONDS, "ApplicationName", "fams-ops"));
    String database = URLEncoder.encode(settings.getProperty("dbname", ""), StandardCharsets.UTF_8);
    Driver driver = (Driver) plugin.loadClass("org.postgresql.Driver").getConstructor().newInstance();
    Connection connection = driver.connect("jdbc:postgresql://" + settings.get("hostname") + ":" + settings.getOrDefault("port", "5432") + "/" + database, settings);
    if (connection == null) throw new SQLException("database.hostname is not valid");
    return connection;
  }
}
