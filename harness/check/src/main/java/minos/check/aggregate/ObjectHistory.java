package minos.check.aggregate;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import minos.check.proof.Reason;
import minos.check.proof.Reference;
import minos.history.Columns;
import minos.history.Events;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The events of one object, or all events of a history. Operations are identified by number.
 *
 * @param events in history order: {@code 2 * operation} for an invocation, and {@code 2 * operation
 *     + 1} for a completion
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record ObjectHistory(Columns columns, int[] events) {
  private static final int SHOWN_MAX = 8;

  /** Splits a history by object, in order of first appearance. */
  static List<ObjectHistory> byKey(Columns columns) {
    Columns.ByKey byKey = columns.byKey();
    return IntStream.range(0, columns.keys())
        .mapToObj(key -> new ObjectHistory(columns, byKey.eventsOf(key)))
        .toList();
  }

  /** Treats the whole history as the history of a single object. */
  static ObjectHistory whole(Columns columns) {
    return new ObjectHistory(
        columns, IntStream.range(0, columns.events()).map(columns::event).toArray());
  }

  /** All operations in order of invocation. */
  public IntStream operations() {
    return Arrays.stream(events).filter(Events::isInvocation).map(Events::operationOf);
  }

  /** The operations with this name, in order of invocation. */
  public IntStream operationsNamed(String f) {
    return operations().filter(operation -> f(operation).equals(f));
  }

  public boolean hasOperation(String f) {
    return operationsNamed(f).findAny().isPresent();
  }

  /**
   * Maps each written value to the first {@code write} of it that did not fail. If all failed, uses
   * the last write.
   */
  public Map<Object, Integer> writesByElement() {
    Map<Object, Integer> writes = new HashMap<>();
    operationsNamed("write")
        .forEach(write ->
            writes.merge(
                nonNullArgument(write),
                write,
                (earlier, later) -> isFailed(earlier) ? later : earlier));
    return writes;
  }

  /** The successful operations with this name, in order of completion. */
  public List<Integer> okOperationsInCompletionOrder(String f) {
    return Arrays.stream(events)
        .filter(Events::isCompletion)
        .map(Events::operationOf)
        .filter(operation -> isOk(operation) && f(operation).equals(f))
        .boxed()
        .toList();
  }

  /** The operation's name, which Jepsen calls {@code :f}. */
  public String f(int operation) {
    return columns.nameOf(operation);
  }

  public boolean isOk(int operation) {
    return columns.isOk(operation);
  }

  public boolean isFailed(int operation) {
    return columns.isFailed(operation);
  }

  /** Whether the outcome is unknown. */
  public boolean isUnknown(int operation) {
    return !isOk(operation) && !isFailed(operation);
  }

  /** Whether the operation has a completion: ok, fail or info. */
  boolean hasCompletion(int operation) {
    return completedAt(operation) != Columns.NEVER;
  }

  public @Nullable Object argument(int operation) {
    return columns.argumentValue(operation);
  }

  public @Nullable Object result(int operation) {
    return columns.resultValue(operation);
  }

  /** Looks up an extra field in the completion, then in the invocation; null if both lack it. */
  public @Nullable Object extraField(int operation, String name) {
    Object inCompletion =
        hasCompletion(operation) ? columns.furtherFields(completedAt(operation)).get(name) : null;
    return inCompletion != null
        ? inCompletion
        : columns.furtherFields(invokedAt(operation)).get(name);
  }

  /** The position of the operation's invocation in the history. */
  public int invokedAt(int operation) {
    return columns.invoked(operation);
  }

  public int completedAt(int operation) {
    return columns.completed(operation);
  }

  /** Whether the first operation completed before the second was invoked. */
  public boolean precedes(int first, int second) {
    return completedAt(first) < invokedAt(second);
  }

  /** Returns whichever of two completed operations completed first. */
  int whicheverCompletedFirst(int one, int other) {
    return completedAt(one) <= completedAt(other) ? one : other;
  }

  public Operation operation(int operation) {
    return columns.operation(operation);
  }

  /** Formats an operation, such as {@code process 3's read (ops 12-17)}. */
  public Reason describe(int operation) {
    return Reason.ofOperation(operation(operation), f(operation), /* remark= */ "");
  }

  /** The operation that a reference in the result of {@link #describe} stands for. */
  int operationOf(Reference reference) {
    int low = 0;
    int high = columns.size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (columns.invocationIndex(middle) < reference.index()) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /**
   * Validates each operation's name, then passes the operation to the action.
   *
   * @throws IllegalArgumentException if the check does not support an operation
   */
  public void validateEach(String checkName, List<String> supported, Consumer<Integer> action) {
    operations()
        .forEach(operation -> {
          if (!supported.contains(f(operation))) {
            throw badInput(
                operation,
                "%s supports %s, not %s"
                    .formatted(checkName, String.join(", ", supported), f(operation)));
          }
          action.accept(operation);
        });
  }

  /** Like {@link #validateEach}, without an action. */
  public void requireSupportedOperations(String checkName, List<String> supported) {
    validateEach(checkName, supported, operation -> {});
  }

  public IllegalArgumentException badInput(int operation, String why) {
    return new IllegalArgumentException(
        "at index %d, %s".formatted(columns.invocationIndex(operation), why));
  }

  /** The element that an operation adds. */
  public Object nonNullArgument(int operation) {
    Object element = argument(operation);
    if (element == null) {
      throw badInput(operation, f(operation) + " takes a value, not nil");
    }
    return element;
  }

  /** The list that an operation returned; empty if it returned nil. */
  public Optional<List<?>> resultList(int operation) {
    return switch (result(operation)) {
      case null -> Optional.empty();
      case List<?> list -> Optional.of(list);
      case Object other ->
          throw badInput(operation, f(operation) + " returns a list, not " + other);
    };
  }

  /** The list that an operation returned; nil counts as the empty list. */
  public List<?> resultElements(int operation) {
    return resultList(operation).orElse(List.of());
  }

  /** Formats the count and the first few elements, such as {@code 3 elements (4, 17, 21)}. */
  public static String summarize(List<?> elements) {
    String shown =
        String.join(", ", elements.stream().limit(SHOWN_MAX).map(String::valueOf).toList());
    return "%,d %s (%s%s)"
        .formatted(
            elements.size(),
            elements.size() == 1 ? "element" : "elements",
            shown,
            elements.size() > SHOWN_MAX ? ", ..." : "");
  }
}
