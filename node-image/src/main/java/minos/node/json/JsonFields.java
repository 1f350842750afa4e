package minos.node.json;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the fields of a JSON object from an untrusted source. */
public record JsonFields(Map<?, ?> members) {
  /**
   * Parses a JSON object.
   *
   * @throws IllegalArgumentException with a one-line message if the string is not a JSON object
   */
  public static JsonFields of(String json) {
    return requireObject(JsonReader.read("message", json).value(), json);
  }

  private static JsonFields requireObject(Object value, String source) {
    if (value instanceof Map<?, ?> members) {
      return new JsonFields(members);
    }
    throw new IllegalArgumentException("not a JSON object: " + source);
  }

  /** Returns a string, number or boolean field as a string; empty if there is no such field. */
  public Optional<String> find(String name) {
    return field(name).map(located -> located.value().toString());
  }

  /**
   * Like {@link #find}, for a required field.
   *
   * @throws IllegalArgumentException if the field is missing
   */
  public String string(String name) {
    return find(name).orElseThrow(() -> missingField(name));
  }

  /** Returns the value of a required field as JSON, whatever its type. */
  public String rawJson(String name) {
    return JsonFormatter.toJson(field(name).orElseThrow(() -> missingField(name)));
  }

  /** Returns a nested object. */
  public JsonFields object(String name) {
    return requireObject(field(name).orElseThrow(() -> missingField(name)).value(), toString());
  }

  /** Returns a list of strings. */
  public List<String> strings(String name) {
    if (field(name).orElseThrow(() -> missingField(name)).value() instanceof List<?> list) {
      return list.stream()
          .map(element -> ((JsonReader.Located) element).value().toString())
          .toList();
    }
    throw new IllegalArgumentException(name + " is not a list: " + this);
  }

  private Optional<JsonReader.Located> field(String name) {
    return Optional.ofNullable((JsonReader.Located) members.get(name));
  }

  private IllegalArgumentException missingField(String name) {
    return new IllegalArgumentException("missing field " + name + ": " + this);
  }

  /** Formats the object as JSON. */
  @Override
  public String toString() {
    return JsonFormatter.toJson(members);
  }
}
