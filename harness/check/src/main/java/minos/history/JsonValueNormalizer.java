package minos.history;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts Java values so that equal JSON values are also equal in Java; for example, an int
 * becomes a long.
 */
public final class JsonValueNormalizer {

  private JsonValueNormalizer() {}

  /**
   * Returns the canonical form of a value.
   *
   * @throws IllegalArgumentException if JSON has no such value
   */
  public static @Nullable Object canonical(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case Long number -> number;
      case String text -> text;
      case Boolean bool -> bool;
      case Integer number -> (long) number;
      case Short number -> (long) number;
      case Byte number -> (long) number;
      case Double number when Double.isFinite(number) -> number;
      case BigInteger number when number.bitLength() < Long.SIZE -> number.longValue();
      case BigInteger number -> number;
      case JavaValue wrapped -> wrapped;
      case List<?> list -> canonicalList(list);
      case Map<?, ?> map -> map.isEmpty() ? Map.of() : canonicalMap(map);
      default ->
          throw new IllegalArgumentException(
              value.getClass().getName() + " is not a JSON value: " + value);
    };
  }

  public static Map<String, Object> canonicalFields(Map<String, Object> fields) {
    return fields.isEmpty() ? Map.of() : canonicalMap(fields);
  }

  private static List<@Nullable Object> canonicalList(List<?> list) {
    List<@Nullable Object> copy = new ArrayList<>(list.size());
    for (Object element : list) {
      copy.add(canonical(element));
    }
    return Collections.unmodifiableList(copy);
  }

  @SuppressWarnings("NullAway") // JSON values may be null, despite the declared type
  private static Map<String, Object> canonicalMap(Map<?, ?> map) {
    Map<String, Object> copy = new TreeMap<>();
    map.forEach((key, value) -> {
      if (!(key instanceof String name)) {
        throw new IllegalArgumentException("a map needs strings as keys, not " + key);
      }
      copy.put(name, canonical(value));
    });
    return Collections.unmodifiableMap(copy);
  }
}
