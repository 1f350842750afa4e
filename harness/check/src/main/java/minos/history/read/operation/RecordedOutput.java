package minos.history.read.operation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the output of a recorded operation says. Go writes every field of a struct, also those that
 * the operation does not use, so a zero value says nothing by itself: {@code "Ok": false} is the
 * output of many a successful write.
 *
 * @param result null if the operation found or returned nothing
 * @param flag the field {@code ok} or {@code success}
 * @param error empty if there was none
 * @param isUnknown whether the recorder marked the outcome as unknown
 * @param further all other fields that have no zero value
 */
record RecordedOutput(
    @Nullable Object result,
    Optional<Boolean> flag,
    String error,
    boolean isUnknown,
    Map<String, Object> further) {
  private static final Set<String> FLAGS = Set.of("ok", "success");
  private static final Set<String> ERRORS = Set.of("err", "error");
  private static final Set<String> DOUBTS = Set.of("unknown", "timeout", "timedout", "timed_out");
  private static final Set<String> PRESENCE = Set.of("exists", "found");
  private static final Set<String> NO_ERROR =
      Set.of("ok", "nil", "<nil>", "null", "none", "success");

  /** Whether a field says how an operation ended, rather than what it returned. */
  static boolean isOutcome(String field) {
    String name = field.toLowerCase(Locale.ROOT);
    return FLAGS.contains(name) || ERRORS.contains(name) || DOUBTS.contains(name);
  }

  static boolean isFlag(String field) {
    return FLAGS.contains(field.toLowerCase(Locale.ROOT));
  }

  /**
   * Interprets an output.
   *
   * @param beside fields of the record itself for which {@link #isOutcome} is true
   */
  static RecordedOutput of(@Nullable Object output, Map<String, @Nullable Object> beside) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(beside);
    if (output instanceof Map<?, ?> map) {
      map.forEach((name, value) -> fields.put(String.valueOf(name), value));
    }
    Optional<Boolean> flag = take(fields, FLAGS, Boolean.class);
    boolean isUnknown = take(fields, DOUBTS, Boolean.class).orElse(false);
    boolean exists = take(fields, PRESENCE, Boolean.class).orElse(true);
    // Go writes most values of its type error as {}.
    String error =
        take(fields, ERRORS, Object.class)
            .filter(value -> !isZero(value))
            .map(String::valueOf)
            .filter(text -> !NO_ERROR.contains(text.toLowerCase(Locale.ROOT)))
            .orElse("");
    Object result = output instanceof Map<?, ?> map ? takeResult(fields, map) : output;
    return new RecordedOutput(exists ? result : null, flag, error, isUnknown, withoutZeros(fields));
  }

  /** Removes the result: the value or the only field, else all that the output has. */
  private static @Nullable Object takeResult(
      Map<String, @Nullable Object> fields, Map<?, ?> output) {
    Optional<String> value = fields.keySet().stream().filter("value"::equalsIgnoreCase).findFirst();
    if (value.isPresent()) {
      return fields.remove(value.get());
    }
    Map<String, @Nullable Object> own = new LinkedHashMap<>(fields);
    own.keySet().retainAll(output.keySet());
    fields.keySet().removeAll(own.keySet());
    if (own.isEmpty()) {
      // Such as the answer to contains: {"Exists": true}.
      return output.size() == 1 && output.values().iterator().next() instanceof Boolean only
          ? only
          : null;
    }
    return own.size() == 1 ? own.values().iterator().next() : own;
  }

  private static <T> Optional<T> take(
      Map<String, @Nullable Object> fields, Set<String> names, Class<T> type) {
    for (Map.Entry<String, @Nullable Object> field : List.copyOf(fields.entrySet())) {
      Object value = field.getValue();
      if (names.contains(field.getKey().toLowerCase(Locale.ROOT))
          && (value == null || type.isInstance(value))) {
        fields.remove(field.getKey());
        if (value != null) {
          return Optional.of(type.cast(value));
        }
      }
    }
    return Optional.empty();
  }

  /** The fields that hold something else than Go's zero values. */
  static Map<String, Object> withoutZeros(Map<String, @Nullable Object> fields) {
    Map<String, Object> set = new TreeMap<>();
    fields.forEach((name, value) -> {
      if (value != null && !isZero(value)) {
        set.put(name, value);
      }
    });
    return set;
  }

  private static boolean isZero(Object value) {
    return value.equals("")
        || value.equals(false)
        || (value instanceof Number number && number.doubleValue() == 0);
  }
}
