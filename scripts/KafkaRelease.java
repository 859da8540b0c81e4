// Prints the config definitions and feature levels of the Kafka release on the class path as JSON. Used by kafka-release.mjs.
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;
import org.apache.kafka.storage.internals.log.LogConfig;

class KafkaRelease {
    public static void main(String[] args) throws Exception {
        var topic = keysOf(LogConfig.configDefCopy());
        ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS.forEach((key, synonyms) -> {
            var from = new LinkedHashMap<String, Long>();
            // A converter either multiplies the value or leaves it unchanged.
            for (var synonym : synonyms) from.put(synonym.name(), Long.valueOf(synonym.converter().apply("1")));
            topic.get(key).put("from", from);
        });
        var configs = new TreeMap<String, Object>(Map.of("server", keysOf(AbstractKafkaConfig.CONFIG_DEF), "topic", topic));
        System.out.println(new ObjectMapper().writeValueAsString(Map.of("configs", configs, "features", features())));
    }

    private static Map<String, Object> features() {
        var newest = MetadataVersion.latestProduction();
        var features = new TreeMap<String, Object>();
        features.put(MetadataVersion.FEATURE_NAME, levels(newest.featureLevel(), newest.featureLevel()));
        for (var feature : Feature.PRODUCTION_FEATURES)
            features.put(feature.featureName(), levels(feature.defaultLevel(newest), feature.latestProduction()));
        return features;
    }

    private static Map<String, Short> levels(short defaultLevel, short max) {
        return new TreeMap<>(Map.of("default", defaultLevel, "max", max));
    }

    /** Excludes internal configs, which are undocumented. */
    private static Map<String, Map<String, Object>> keysOf(ConfigDef definition) throws Exception {
        var keys = new TreeMap<String, Map<String, Object>>();
        for (var key : definition.configKeys().values()) if (!key.internalConfig) keys.put(key.name, of(key));
        return keys;
    }

    private static Map<String, Object> of(ConfigDef.ConfigKey key) throws Exception {
        var entry = new LinkedHashMap<String, Object>();
        var values = valuesOf(key.validator);
        entry.put("type", switch (key.type) {
            case SHORT -> "int";
            case CLASS, PASSWORD -> "string";
            case STRING -> values == null ? "string" : "enum";
            default -> key.type.name().toLowerCase(Locale.ROOT);
        });
        if (key.validator instanceof ConfigDef.Range) {
            if (field(key.validator, "min") != null) entry.put("min", field(key.validator, "min"));
            if (field(key.validator, "max") != null) entry.put("max", field(key.validator, "max"));
        }
        if (key.type == ConfigDef.Type.SHORT) entry.putIfAbsent("max", Short.MAX_VALUE);
        if (values != null) entry.put("values", values);
        if (key.hasDefault() && key.defaultValue != null) entry.put("default", ConfigDef.convertToString(key.defaultValue, key.type));
        return entry;
    }

    private static List<String> valuesOf(ConfigDef.Validator validator) throws Exception {
        if (validator instanceof ConfigDef.ValidList) return valuesOf((ConfigDef.Validator) field(validator, "validString"));
        if (validator instanceof ConfigDef.ValidString) {
            var values = ((List<?>) field(validator, "validStrings")).stream().map(String::valueOf).toList();
            return values.isEmpty() ? null : values;
        }
        if (validator instanceof ConfigDef.CaseInsensitiveValidString)
            return ((java.util.Set<?>) field(validator, "validStrings")).stream().map(String::valueOf).sorted()
                .flatMap(value -> Stream.of(value.toLowerCase(Locale.ROOT), value)).toList();
        return null;
    }

    private static Object field(Object of, String name) throws Exception {
        var field = of.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(of);
    }
}
