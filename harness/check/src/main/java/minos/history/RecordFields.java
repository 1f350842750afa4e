package minos.history;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the components of any record, including private records. */
public final class RecordFields {
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Stream.of(type.getDeclaredFields())
              .filter(field -> !Modifier.isStatic(field.getModifiers()))
              .toList();
        }
      };

  private RecordFields() {}

  /** Returns the components by name; empty if the record's module is not open. */
  public static Optional<Map<String, @Nullable Object>> of(Record value) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    try {
      for (Field field : FIELDS.get(value.getClass())) {
        field.trySetAccessible();
        fields.put(field.getName(), field.get(value));
      }
    } catch (IllegalAccessException e) {
      return Optional.empty();
    }
    return Optional.of(fields);
  }
}
