package minos.history.read.operation;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the argument of a recorded operation. A compare-and-set may have it in two fields. */
final class RecordedArgument {
  /** Field names for the expected and new value of a compare-and-set. */
  private static final List<List<String>> CAS_ARGUMENT_NAMES =
      List.of(
          List.of("old", "new"),
          List.of("from", "to"),
          List.of("expected", "new"),
          List.of("expected", "value"),
          List.of("old", "value"),
          List.of("oldvalue", "newvalue"),
          List.of("arg1", "arg2"));

  private RecordedArgument() {}

  /** Returns the argument, and removes the fields that held it from {@code extraFields}. */
  static @Nullable Object extract(
      String f, @Nullable Object value, Map<String, @Nullable Object> extraFields) {
    if (!f.equals("cas")) {
      return value == null ? extraFields.remove("arg1") : value;
    }
    if (value instanceof List) {
      return value;
    }
    for (List<String> namePair : CAS_ARGUMENT_NAMES) {
      boolean usesValueField = namePair.getLast().equals("value");
      if (extraFields.containsKey(namePair.getFirst())
          && (usesValueField || extraFields.containsKey(namePair.getLast()))) {
        return Arrays.asList(
            extraFields.remove(namePair.getFirst()),
            usesValueField ? value : extraFields.remove(namePair.getLast()));
      }
    }
    return value;
  }
}
