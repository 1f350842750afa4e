package minos.history;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits the values {@code [key, value]} of Jepsen's independent workloads into keys and values.
 */
public final class IndependentTuples {
  /** The names of transaction steps, as in {@code [:append x 1]}. */
  private static final Set<String> STEP_NAMES =
      Set.of("r", "w", "read", "write", "append", "send", "poll");

  private IndependentTuples() {}

  /**
   * Splits all values, if every invocation has a value {@code [key, value]}.
   *
   * @return whether they were split
   */
  public static boolean trySplit(ColumnsBuilder columns) {
    if (!areAllTuples(columns)) {
      return false;
    }
    Values values = columns.values;
    DenseNumbering keys = new DenseNumbering();
    for (int operation = 0; operation < columns.size; operation++) {
      int argument = withNestedCas(columns, operation, columns.argument[operation]);
      int result = withNestedCas(columns, operation, columns.result[operation]);
      int keyId = values.first(argument);
      columns.key[operation] = keys.intern(keyId);
      columns.argument[operation] = values.second(argument);
      boolean resultRepeatsKey = values.first(result) == keyId;
      if (resultRepeatsKey) {
        columns.result[operation] = values.second(result);
      }
    }
    columns.keys = keys;
    return true;
  }

  /**
   * Converts a cas value {@code [key, old, new]} to {@code [key, [old, new]]}; keeps other values.
   */
  private static int withNestedCas(ColumnsBuilder columns, int operation, int value) {
    Values values = columns.values;
    int firstTwo = values.withoutLast(value);
    boolean isTriple = firstTwo != Values.NONE && isPair(values, firstTwo);
    return isTriple && isCas(columns, operation)
        ? values.ofPair(
            values.first(firstTwo), values.ofPair(values.second(firstTwo), values.last(value)))
        : value;
  }

  private static boolean isPair(Values values, int valueId) {
    return values.first(valueId) != Values.NONE;
  }

  private static boolean isCas(ColumnsBuilder columns, int operation) {
    int nameValueId = (int) columns.operationNames.key(columns.f[operation]);
    return "cas".equals(columns.values.get(nameValueId));
  }

  /** Whether the history has no keys, and every invocation has a value {@code [key, value]}. */
  static boolean areAllTuples(ColumnsBuilder columns) {
    boolean hasOnlyNilKey = columns.keys.size() == 1 && columns.keys.key(0) == Values.NIL;
    return hasOnlyNilKey
        && IntStream.range(0, columns.size).allMatch(operation -> isTuple(columns, operation));
  }

  /** Whether the value of an invocation without a key has the form {@code [key, value]}. */
  public static boolean looksLikeTuple(Op op) {
    return op.type() == Op.Type.INVOKE
        && op.key() == null
        && op.value() instanceof List<?> pair
        && pair.size() == 2
        && isKey(pair.getFirst())
        && (!op.f().equals("cas") || pair.getLast() instanceof List<?>);
  }

  /**
   * Whether the argument is {@code [key, value]}, as opposed to a cas's {@code [old, new]} or a
   * two-step transaction.
   */
  private static boolean isTuple(ColumnsBuilder columns, int operation) {
    Values values = columns.values;
    int argument = withNestedCas(columns, operation, columns.argument[operation]);
    int keyId = values.first(argument);
    if (keyId == Values.NONE || !isKey(values.get(keyId))) {
      return false;
    }
    return isPair(values, values.second(argument)) || !isCas(columns, operation);
  }

  /** Whether a value is a list of steps, such as {@code [["r", 1, nil], ["append", 2, 3]]}. */
  public static boolean isTransaction(@Nullable Object value) {
    return value instanceof List<?> steps
        && !steps.isEmpty()
        && steps.stream().allMatch(IndependentTuples::isStep);
  }

  private static boolean isStep(@Nullable Object value) {
    return value instanceof List<?> list
        && !list.isEmpty()
        && STEP_NAMES.contains(String.valueOf(list.getFirst()));
  }

  /** Whether a pair's first element can be a key: neither nil nor a transaction step. */
  public static boolean isKey(@Nullable Object value) {
    return value != null && !isStep(value);
  }
}
