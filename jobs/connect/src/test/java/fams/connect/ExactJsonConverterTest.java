package fams.connect;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;

import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.junit.Test;

/** Numbers that JSON cannot express survive the way through a topic. */
public class ExactJsonConverterTest {
  private static final Schema SCHEMA = SchemaBuilder.struct()
      .field("text", Schema.STRING_SCHEMA)
      .field("absent", Schema.OPTIONAL_FLOAT64_SCHEMA)
      .field("real", Schema.FLOAT32_SCHEMA)
      .field("list", SchemaBuilder.array(Schema.FLOAT64_SCHEMA).build())
      .field("map", SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.FLOAT64_SCHEMA).build())
      .build();
  private static final Struct ROW = new Struct(SCHEMA)
      .put("text", "NaN")
      .put("real", Float.NaN)
      .put("list", List.of(1.5, Double.NEGATIVE_INFINITY))
      .put("map", Map.of("limit", Double.POSITIVE_INFINITY));

  private static Object roundTrip(JsonConverter converter) {
    converter.configure(Map.of(), false);
    return converter.toConnectData("t", converter.fromConnectData("t", SCHEMA, ROW)).value();
  }

  @Test
  public void readsWhatKafkasConverterLoses() {
    assertNotEquals(ROW, roundTrip(new JsonConverter()));
    assertEquals(ROW, roundTrip(new ExactJsonConverter()));
  }
}
