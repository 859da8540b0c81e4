// For each input line (a JSON object with `server` or `topic` configs), prints the resulting topic defaults or Kafka's validation error.
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.storage.internals.log.LogConfig;

class KafkaSettings {
    private static final ObjectMapper JSON = new ObjectMapper();

    public static void main(String[] args) throws Exception {
        var input = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = input.readLine()) != null; ) System.out.println(JSON.writeValueAsString(judged(line)));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> judged(String line) throws Exception {
        Map<String, Map<String, String>> asked = JSON.readValue(line, Map.class);
        var server = new Properties();
        server.putAll(Map.of("process.roles", "broker", "node.id", "1", "log.dirs", "/data", "listeners", "PLAINTEXT://a:1",
            "controller.listener.names", "CONTROLLER", "controller.quorum.bootstrap.servers", "a:2"));
        server.putAll(asked.getOrDefault("server", Map.of()));
        try {
            var defaults = KafkaConfig.fromProps(server, false).extractLogConfigMap();
            LogConfig.validate(Map.of(), asked.getOrDefault("topic", Map.of()), defaults, false);
            var config = new LogConfig(defaults);
            var topic = new TreeMap<String, String>();
            for (var key : LogConfig.configDefCopy().configKeys().values())
                if (!key.internalConfig) topic.put(key.name, ConfigDef.convertToString(config.values().get(key.name), key.type));
            return Map.of("topic", topic);
        } catch (RuntimeException refused) {
            return Map.of("refused", String.valueOf(refused.getMessage()));
        }
    }
}
