package minos.json;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes JSON trees. */
public final class JsonTrees {
  /**
   * The only mapper, since each mapper is slow to create and has to introspect classes again. The
   * defaults of Jackson 2 keep the order of fields, and accept text after the JSON.
   */
  public static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  /** For what decides a verdict: a key that comes twice, or further text, could say otherwise. */
  public static final ObjectReader UNAMBIGUOUS =
      JSON.reader()
          .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

  private JsonTrees() {}

  public static ObjectNode newObject() {
    return JSON.createObjectNode();
  }

  public static JsonNode toTree(@Nullable Object value) {
    return JSON.valueToTree(value);
  }

  /** Converts a tree to lists, maps, strings and numbers; null if it is null or missing. */
  public static @Nullable Object toJava(JsonNode node) {
    return node.isMissingNode() || node.isNull() ? null : JSON.convertValue(node, Object.class);
  }

  public static JsonNode parse(String text) {
    return JSON.readTree(text);
  }

  /** Formats a tree as file content: indented, with a trailing newline. */
  public static String prettyPrint(JsonNode node) {
    return node.toPrettyString() + "\n";
  }

  /** The elements of an array as strings; empty if the array is missing. */
  public static List<String> strings(JsonNode array) {
    return array.valueStream().map(it -> it.asString("")).toList();
  }

  /** The fields of an object as strings, in their order; empty if the object is missing. */
  public static Map<String, String> stringFields(JsonNode object) {
    Map<String, String> values = new LinkedHashMap<>();
    object.properties().forEach(entry -> values.put(entry.getKey(), entry.getValue().asString("")));
    return values;
  }

  /**
   * Returns the string in a field.
   *
   * @throws IllegalArgumentException if the field is missing or not a string
   */
  public static String requiredString(JsonNode node, String field) {
    if (!node.path(field).isString()) {
      throw new IllegalArgumentException("missing text field '" + field + "'");
    }
    return node.path(field).stringValue();
  }

  /** The integer in a field; null if the field is missing or null. */
  public static @Nullable Long longOrNull(JsonNode node, String field) {
    return node.hasNonNull(field) ? node.path(field).asLong(0) : null;
  }

  /** Parses JSON; empty if invalid, such as a line truncated by a kill. */
  public static Optional<JsonNode> tryParse(String text) {
    try {
      return Optional.of(JSON.readTree(text));
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  /** Says why {@link #UNAMBIGUOUS} has refused a text, as the end of "which ...". */
  public static String whyRefused(String text) {
    return tryParse(text).isPresent() ? "has a key twice, or text after its JSON" : "is not JSON";
  }

  /** Parses what Minos itself has written. */
  public static JsonNode parseTrusted(String text) {
    return tryParse(text).orElseThrow(() -> new IllegalArgumentException("not JSON: " + text));
  }
}
