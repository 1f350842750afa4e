package minos.history.convert;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import minos.history.IndependentTuples;
import org.jspecify.annotations.Nullable;

/**
 * How names within values are written in EDN, such as the names of transaction steps and the keys
 * of maps.
 */
enum EdnNameStyle {
  /** Names are strings, as everywhere in Minos. */
  STRINGS,
  /** Names become keywords, and numeric map keys become numbers, as in Jepsen's workloads. */
  KEYWORDS,
  /** Names are keywords, and reads and writes are {@code :r} and {@code :w}, as Elle requires. */
  ELLE;

  /** An integer without leading zeros that fits in a long, such as {@code -12}. */
  private static final Pattern NUMBER = Pattern.compile("0|-?[1-9][0-9]{0,17}");

  /** A keyword within a value. */
  private record Keyword(String name) {
    @Override
    public String toString() {
      return ":" + name;
    }
  }

  /** Converts a value to the form that {@link EdnText} prints. */
  @Nullable Object convert(@Nullable Object value) {
    if (this == STRINGS) {
      return value;
    }
    return IndependentTuples.isTransaction(value) && value instanceof List<?> steps
        ? steps.stream().map(this::convertStep).toList()
        : withKeywordKeys(value);
  }

  private List<@Nullable Object> convertStep(@Nullable Object step) {
    List<@Nullable Object> parts = new ArrayList<>();
    if (step instanceof List<?> list) {
      parts.add(new Keyword(stepName(String.valueOf(list.getFirst()))));
      list.stream().skip(1).forEach(part -> parts.add(withKeywordKeys(part)));
    }
    return parts;
  }

  private String stepName(String name) {
    return switch (name) {
      case "read" -> this == ELLE ? "r" : name;
      case "write" -> this == ELLE ? "w" : name;
      default -> name;
    };
  }

  private static @Nullable Object withKeywordKeys(@Nullable Object value) {
    return switch (value) {
      case List<?> list -> {
        List<@Nullable Object> copy = new ArrayList<>();
        list.forEach(element -> copy.add(withKeywordKeys(element)));
        yield copy;
      }
      case Map<?, ?> map -> {
        Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
        map.forEach(
            (key, element) -> copy.put(toMapKey(String.valueOf(key)), withKeywordKeys(element)));
        yield copy;
      }
      case null, default -> value;
    };
  }

  private static Object toMapKey(String name) {
    if (NUMBER.matcher(name).matches()) {
      return Long.parseLong(name);
    }
    return EdnText.isValidKeyword(name) ? new Keyword(name) : name;
  }
}
