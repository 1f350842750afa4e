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
  public static JsonFields of(String text) {
    return requireObject(JsonReader.read("message", text).value(), text);
  }

  private static JsonFields requireObject(Object value, String where) {
    if (value instanceof Map<?, ?> members) {
      return new JsonFields(members);
    }
    throw new IllegalArgumentException("not a JSON object: " + where);
  }

  /** Returns a string, number or boolean field as a string; empty if there is no such field. */
  public Optional<String> find(String name) {
    return located(name).map(located -> located.value().toString());
  }

  /**
   * Returns the value of a required field, like {@link #find}.
   *
   * @throws IllegalArgumentException with one line if it is missing
   */
  public String string(String name) {
    return find(name).orElseThrow(() -> missing(name));
  }

  /** Returns the value of a required field as JSON, whatever its type. */
  public String json(String name) {
    return JsonFormatter.of(located(name).orElseThrow(() -> missing(name)));
  }

  /** Returns a nested object. */
  public JsonFields object(String name) {
    return requireObject(located(name).orElseThrow(() -> missing(name)).value(), toString());
  }

  /** Returns a list of strings. */
  public List<String> strings(String name) {
    if (located(name).orElseThrow(() -> missing(name)).value() instanceof List<?> list) {
      return list.stream()
          .map(element -> ((JsonReader.Located) element).value().toString())
          .toList();
    }
    throw new IllegalArgumentException(name + " is not a list: " + this);
  }

  private Optional<JsonReader.Located> located(String name) {
    return Optional.ofNullable((JsonReader.Located) members.get(name));
  }

  private IllegalArgumentException missing(String name) {
    return new IllegalArgumentException("missing field " + name + ": " + this);
  }

  /** Formats the object as JSON. */
  @Override
  public String toString() {
    return JsonFormatter.of(members);
  }
}
