package minos.history.read;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.IndependentTuples;
import minos.history.Values;
import minos.history.format.FieldNames;
import minos.history.format.ReadingOption;
import minos.history.read.event.InvalidInputHandler;

/** Finds what tells objects apart in a history that has no field {@code key}. */
final class ImplicitKeys {
  /** Fields that may name the object, unlike {@code node} or {@code host}. */
  private static final Set<String> KEY_NAMES =
      Set.of(
          "k",
          "id",
          "name",
          "object",
          "obj",
          "item",
          "path",
          "row",
          "doc",
          "document",
          "entity",
          "resource",
          "variable",
          "var",
          "reg",
          "account",
          "queue",
          "topic",
          "lock",
          "counter");

  private ImplicitKeys() {}

  static void find(
      ColumnsBuilder builder, InvalidInputHandler problems, FieldNames names, List<String> notes) {
    Columns columns = builder.columns();
    if (IndependentTuples.trySplit(builder)) {
      notes.add("values [key value] were split: one object for each key");
      // In Jepsen's independent workloads, a read begins with [key nil], and a cas with [key [old
      // new]].
      boolean isCertain =
          names.reading(ReadingOption.PAIRS).isPresent()
              || columns
                  .operations()
                  .map(columns::argument)
                  .anyMatch(it -> it == Values.NIL || columns.values().isList(it));
      if (!isCertain) {
        problems.reportAmbiguity(
            "All values are pairs, which may be [key value]",
            List.of(ReadingOption.PAIRS.with("split"), "key=none"));
      }
    } else if (columns.values().hasMapWithKey(KEY_NAMES)) {
      List<String> entries = fieldsLikeKeys(columns).map(field -> "key=" + field).toList();
      if (!entries.isEmpty()) {
        problems.reportAmbiguity(
            "A field may tell objects apart",
            Stream.concat(Stream.of("key=none"), entries.stream()).toList());
      }
    }
  }

  /** A key has several values, and some of them repeat, unlike the id of a request. */
  private static Stream<String> fieldsLikeKeys(Columns columns) {
    Map<String, List<Object>> valuesByField = new TreeMap<>();
    for (int operation = 0; operation < columns.size(); operation++) {
      columns
          .furtherFields(columns.invoked(operation))
          .forEach((field, value) -> {
            if (KEY_NAMES.contains(field.toLowerCase(Locale.ROOT))) {
              valuesByField.computeIfAbsent(field, unused -> new ArrayList<>()).add(value);
            }
          });
    }
    return valuesByField.entrySet().stream()
        .filter(field -> {
          // Operations without the field share one key; Go's records lose a field that is 0.
          int distinct =
              new HashSet<>(field.getValue()).size()
                  + (field.getValue().size() < columns.size() ? 1 : 0);
          return distinct > 1 && distinct < columns.size();
        })
        .map(Map.Entry::getKey);
  }
}
