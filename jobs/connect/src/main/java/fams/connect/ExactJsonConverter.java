package fams.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;

/** JsonConverter writes NaN and the infinities as strings, and reads those back as 0. This one writes the same bytes, and reads them right. */
public final class ExactJsonConverter extends JsonConverter {
  private static final ObjectMapper JSON = new ObjectMapper();

  @Override
  public SchemaAndValue toConnectData(String topic, byte[] bytes) {
    SchemaAndValue read = super.toConnectData(topic, bytes);
    if (read.schema() == null || bytes == null) return read;
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    if (!text.contains("\"NaN\"") && !text.contains("Infinity\"")) return read;
    try {
      JsonNode root = JSON.readTree(bytes);
      // With schema.content, a record has no envelope.
      return new SchemaAndValue(read.schema(), corrected(read.value(), root.has("schema") && root.has("payload") ? root.get("payload") : root));
    } catch (IOException failure) {
      throw new DataException(failure);
    }
  }

  private static Object corrected(Object value, JsonNode json) {
    boolean isNonFinite = json.isTextual() && json.asText().matches("NaN|-?Infinity");
    if (isNonFinite && value instanceof Double) return Double.valueOf(json.asText());
    if (isNonFinite && value instanceof Float) return Float.valueOf(json.asText());
    if (value instanceof Struct struct && json.isObject()) {
      for (Field field : struct.schema().fields()) {
        Object member = struct.getWithoutDefault(field.name());
        if (member != null) struct.put(field, corrected(member, json.path(field.name())));
      }
    } else if (value instanceof List<?> list) {
      List<Object> items = new ArrayList<>();
      for (Object item : list) items.add(corrected(item, json.path(items.size())));
      return items;
    } else if (value instanceof Map<?, ?> map && json.isObject()) {
      Map<Object, Object> entries = new HashMap<>();
      map.forEach((key, entry) -> entries.put(key, corrected(entry, json.path(String.valueOf(key)))));
      return entries;
    }
    return value;
  }
}
