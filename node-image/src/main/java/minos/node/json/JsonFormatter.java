package minos.node.json;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats values as JSON. */
public final class JsonFormatter {
  private JsonFormatter() {}

  /**
   * Formats maps, lists, strings, numbers, booleans, optionals (empty as null) and {@link
   * JsonReader} results.
   */
  public static String toJson(Object value) {
    return switch (value) {
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(entry -> quote(entry.getKey().toString()) + ":" + toJson(entry.getValue()))
              .collect(Collectors.joining(",", "{", "}"));
      case List<?> list ->
          list.stream().map(JsonFormatter::toJson).collect(Collectors.joining(",", "[", "]"));
      case Optional<?> optional -> optional.map(JsonFormatter::toJson).orElse("null");
      case Number number -> number.toString();
      case Boolean flag -> flag.toString();
      case JsonReader.Located located -> toJson(located.value());
      case JsonReader.Literal literal -> literal.text();
      default -> quote(value.toString());
    };
  }

  /** Quotes and escapes a string. */
  public static String quote(String value) {
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c == '"' || c == '\\') {
        json.append('\\').append(c);
      } else if (Character.isISOControl(c)) {
        json.append(String.format("\\u%04x", (int) c));
      } else {
        json.append(c);
      }
    }
    return json.append('"').toString();
  }
}
