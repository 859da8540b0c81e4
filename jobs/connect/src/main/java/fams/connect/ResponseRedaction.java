package fams.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.util.Set;

/** Hides secrets in the parts of a REST response that can have resolved config values: validation results, errors and stack traces. */
public final class ResponseRedaction implements ContainerResponseFilter {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Set<String> FIELDS = Set.of("value", "errors", "message", "trace");

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    // Offsets are the plugin's data, and must come back unchanged.
    if (!response.hasEntity() || response.getEntity() instanceof String || request.getUriInfo().getPath().endsWith("/offsets")) return;
    Secrets.readAll();
    response.setEntity(redact(JSON.valueToTree(response.getEntity()), false));
  }

  private static JsonNode redact(JsonNode node, boolean isSensitive) {
    if (node instanceof ObjectNode object) object.properties().forEach(field -> field.setValue(redact(field.getValue(), FIELDS.contains(field.getKey()))));
    if (node instanceof ArrayNode array) for (int i = 0; i < array.size(); i++) array.set(i, redact(array.get(i), isSensitive));
    return isSensitive && node.isTextual() ? TextNode.valueOf(Secrets.redact(node.textValue())) : node;
  }
}
