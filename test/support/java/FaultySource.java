import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** A Connect plugin for the tests. With the config `topic` it writes one record, and with `fault` it ends the worker: `memory` or `exit`. */
public final class FaultySource extends SourceConnector {
  private static final Map<String, String> PARTITION = Map.of("source", "greeting");

  private Map<String, String> config;

  public static final class FaultyTask extends SourceTask {
    private final List<byte[]> held = new ArrayList<>();
    private String fault;
    private String topic;

    @Override
    public void start(Map<String, String> config) {
      fault = config.getOrDefault("fault", "none");
      topic = config.containsKey("topic") && context.offsetStorageReader().offset(PARTITION) == null ? config.get("topic") : null;
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
      while (fault.equals("memory")) held.add(new byte[64 << 20]);
      if (fault.equals("exit")) System.exit(1);
      Thread.sleep(500);
      if (topic == null) return null;
      SourceRecord record = new SourceRecord(PARTITION, Map.of("written", true), topic, null, "hello");
      topic = null;
      return List.of(record);
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
      return "1.0";
    }
  }

  @Override
  public void start(Map<String, String> config) {
    this.config = config;
  }

  @Override
  public Class<? extends Task> taskClass() {
    return FaultyTask.class;
  }

  @Override
  public List<Map<String, String>> taskConfigs(int maxTasks) {
    return List.of(config);
  }

  @Override
  public void stop() {}

  @Override
  public ConfigDef config() {
    return new ConfigDef().define("fault", ConfigDef.Type.STRING, "none", ConfigDef.Importance.HIGH, "How the task ends its worker.")
        .define("topic", ConfigDef.Type.STRING, null, ConfigDef.Importance.HIGH, "The topic for its record.");
  }

  @Override
  public String version() {
    return "1.0";
  }
}
