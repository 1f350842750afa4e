package minos.history.read;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Values;

/**
 * Repairs a history whose writes or removals all lack an argument. Copies the values from an extra
 * field or from the completions, if the source is unambiguous.
 */
final class MisplacedValues {
  private static final Set<String> WRITES =
      Set.of("write", "put", "append", "add", "enqueue", "push");

  private static final Set<String> READS = Set.of("read", "get", "dequeue", "pop");

  private final ColumnsBuilder builder;
  private final Columns columns;
  private final int[] writes;

  private MisplacedValues(ColumnsBuilder builder, Set<String> names) {
    this.builder = builder;
    columns = builder.columns();
    writes =
        columns
            .operations()
            .filter(operation -> names.contains(columns.nameOf(operation)))
            .toArray();
  }

  private static boolean isWrite(Columns columns, int operation) {
    return WRITES.contains(columns.nameOf(operation));
  }

  /** Moves the values; returns a warning if their source is a field. */
  static Optional<String> repair(ColumnsBuilder builder) {
    Optional<String> warning = Optional.empty();
    if (allLackValues(builder.columns(), WRITES)) {
      MisplacedValues writes = new MisplacedValues(builder, WRITES);
      warning = writes.moveFromField();
      if (warning.isEmpty()) {
        writes.moveFromCompletions();
      }
    }
    // A client may choose the element to remove only when it runs the operation.
    if (builder.hasOperationNamed("remove") && allLackValues(builder.columns(), Set.of("remove"))) {
      new MisplacedValues(builder, Set.of("remove")).moveFromCompletions();
    }
    return warning;
  }

  /** Whether {@link #repair} looks for values. */
  static boolean areLacking(Columns columns) {
    return allLackValues(columns, WRITES) || allLackValues(columns, Set.of("remove"));
  }

  /** Whether there are operations with these names, and none has an argument. */
  private static boolean allLackValues(Columns columns, Set<String> names) {
    boolean hasAny = false;
    for (int operation = 0; operation < columns.size(); operation++) {
      if (names.contains(columns.nameOf(operation))) {
        if (columns.argument(operation) != Values.NIL) {
          return false;
        }
        hasAny = true;
      }
    }
    return hasAny;
  }

  /**
   * Finds an extra field that all writes have and all reads lack. If there is exactly one, uses it
   * as the value.
   */
  private Optional<String> moveFromField() {
    Set<String> candidateFields = new TreeSet<>(nonNullFields(columns.invoked(writes[0])));
    for (int operation = 0; operation < columns.size() && !candidateFields.isEmpty(); operation++) {
      int invocationEvent = columns.invoked(operation);
      if (isWrite(columns, operation)) {
        candidateFields.retainAll(nonNullFields(invocationEvent));
      } else if (READS.contains(columns.nameOf(operation))) {
        candidateFields.removeAll(nonNullFields(invocationEvent));
      }
    }
    if (candidateFields.size() != 1) {
      return Optional.empty();
    }
    String fieldName = candidateFields.iterator().next();
    for (int eventIndex = 0; eventIndex < columns.events(); eventIndex++) {
      int operation = columns.operationAt(eventIndex);
      int value =
          eventIndex == columns.invoked(operation)
              ? columns.argument(operation)
              : columns.result(operation);
      if (value == Values.NIL) {
        builder.setValue(
            eventIndex, columns.values().of(columns.furtherFields(eventIndex).get(fieldName)));
      }
    }
    return Optional.of(
        "no write has a value, but each has \"%s\"; Minos assumed --fields value=%s"
            .formatted(fieldName, fieldName));
  }

  /** The names of an event's non-null extra fields. */
  private Set<String> nonNullFields(int event) {
    Map<String, Object> extraFields = columns.furtherFields(event);
    return extraFields.keySet().stream()
        .filter(fieldName -> extraFields.get(fieldName) != null)
        .collect(Collectors.toSet());
  }

  private void moveFromCompletions() {
    int[] notFailed = Arrays.stream(writes).filter(write -> !columns.isFailed(write)).toArray();
    int[] results = Arrays.stream(notFailed).map(columns::result).distinct().toArray();
    boolean areRemovals = !isWrite(columns, writes[0]);
    // If all writes have the same result, it is an acknowledgement, such as "OK".
    boolean resultsAreValues =
        Arrays.stream(results).allMatch(result -> result != Values.NIL)
            && (areRemovals ? Arrays.stream(results).noneMatch(this::isFlag) : results.length > 1);
    if (resultsAreValues) {
      Arrays.stream(writes)
          .forEach(write -> builder.setValue(columns.invoked(write), columns.result(write)));
    }
  }

  private boolean isFlag(int value) {
    return columns.values().get(value) instanceof Boolean;
  }
}
