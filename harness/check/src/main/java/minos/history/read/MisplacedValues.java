package minos.history.read;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Values;

/**
 * Repairs a history in which no write has an argument, by finding the values in an extra field or
 * in the completions. Does so only if the source is unambiguous.
 */
final class MisplacedValues {
  private static final Set<String> WRITES =
      Set.of("write", "put", "append", "add", "enqueue", "push");

  private final ColumnsBuilder builder;
  private final Columns view;
  private final int[] writes;

  private MisplacedValues(ColumnsBuilder builder) {
    this.builder = builder;
    view = builder.columns();
    writes =
        IntStream.range(0, view.size()).filter(operation -> isWrite(view, operation)).toArray();
  }

  private static boolean isWrite(Columns view, int operation) {
    return WRITES.contains(view.fAt(view.f(operation)));
  }

  /** Moves the values; returns a warning that names their source, or empty if none moved. */
  static Optional<String> repair(ColumnsBuilder builder) {
    Columns view = builder.columns();
    boolean hasValue =
        IntStream.range(0, view.size())
            .anyMatch(
                operation -> view.argument(operation) != Values.NIL && isWrite(view, operation));
    if (hasValue) {
      return Optional.empty();
    }
    MisplacedValues values = new MisplacedValues(builder);
    return values.writes.length == 0
        ? Optional.empty()
        : values.moveFromField().or(values::moveFromCompletions);
  }

  /**
   * Takes the values from the only extra field that is set on all write invocations and no read
   * invocations.
   */
  private Optional<String> moveFromField() {
    Set<String> names = new TreeSet<>(nonNullFields(view.invoked(writes[0])));
    for (int operation = 0; operation < view.size() && !names.isEmpty(); operation++) {
      if (isWrite(view, operation)) {
        names.retainAll(nonNullFields(view.invoked(operation)));
      } else if (Set.of("read", "get", "dequeue", "pop").contains(view.fAt(view.f(operation)))) {
        names.removeAll(nonNullFields(view.invoked(operation)));
      }
    }
    if (names.size() != 1) {
      return Optional.empty();
    }
    String name = names.iterator().next();
    for (int event = 0; event < view.events(); event++) {
      int operation = view.event(event) >> 1;
      int value =
          event == view.invoked(operation) ? view.argument(operation) : view.result(operation);
      if (value == Values.NIL) {
        builder.setValue(event, view.values().of(view.furtherFields(event).get(name)));
      }
    }
    return Optional.of(
        "no write has a value, but each has \"%s\"; Minos assumed --fields value=%s"
            .formatted(name, name));
  }

  /** The names of an event's non-null extra fields. */
  private Set<String> nonNullFields(int event) {
    Map<String, Object> fields = view.furtherFields(event);
    return fields.keySet().stream()
        .filter(name -> fields.get(name) != null)
        .collect(Collectors.toSet());
  }

  private Optional<String> moveFromCompletions() {
    int[] notFailed = Arrays.stream(writes).filter(write -> !view.isFailed(write)).toArray();
    // If all writes have the same result, it is an acknowledgement, such as "OK".
    boolean areValues =
        Arrays.stream(notFailed).allMatch(write -> view.result(write) != Values.NIL)
            && Arrays.stream(notFailed).map(view::result).distinct().count() > 1;
    if (!areValues) {
      return Optional.empty();
    }
    Arrays.stream(writes)
        .forEach(write -> builder.setValue(view.invoked(write), view.result(write)));
    return Optional.of(
        "write invocations have no value; Minos used the values of their completions");
  }
}
