package minos.recorded.infer;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import minos.history.Columns;
import minos.history.Indices;
import minos.history.Values;

/**
 * Classifies the results of a history's updates. Most models ignore these results, which is safe
 * only if an update echoes its argument or returns a mere acknowledgement.
 *
 * @param informativeUpdates the operation numbers of the updates whose result is neither an echo
 *     nor an acknowledgement
 * @param areOldValues whether every result could be the value that its update replaced
 * @param hasEmptyResult whether some update returned nil or "", like the old value of a new key
 */
record UpdateResults(
    List<Integer> informativeUpdates, boolean areOldValues, boolean hasEmptyResult) {
  /** The built-in operations that may return just an acknowledgement. */
  static final List<String> UPDATE_NAMES =
      List.of(
          ("write put append delete cas add remove inc increment decrement enqueue push acquire"
                  + " release broadcast transfer insert refresh")
              .split(" "));

  private static final Set<String> ACKNOWLEDGEMENTS =
      Set.of("", "0", "true", "ok", "success", "done", "stored", "[]", "{}");

  /** The results of the operations with these names. */
  static UpdateResults of(Columns columns, List<String> names) {
    boolean[] isSelected = isSelectedByNameId(columns, names);
    int[] nonEchoUpdates =
        Indices.where(
            columns.size(),
            operation ->
                isSelected[columns.f(operation)]
                    && columns.isOk(operation)
                    && columns.result(operation) != columns.argument(operation));
    Values values = columns.values();
    BitSet writtenValueIds = new BitSet();
    if (nonEchoUpdates.length > 0) {
      for (int operation = 0; operation < columns.size(); operation++) {
        writtenValueIds.set(columns.argument(operation));
        // A cas writes the second element of [old, new]. For an argument that is no pair, the id
        // is negative, and max() turns it into nil.
        int casNewValueId = values.second(columns.argument(operation));
        writtenValueIds.set(Math.max(Values.NIL, casNewValueId));
      }
    }
    int emptyId = values.find("");
    IntPredicate isEmptyResult =
        operation ->
            columns.result(operation) == Values.NIL || columns.result(operation) == emptyId;
    List<Integer> informativeUpdates =
        Arrays.stream(nonEchoUpdates)
            .filter(isEmptyResult.negate())
            .filter(operation -> !isAcknowledgement(columns, operation, writtenValueIds))
            .boxed()
            .toList();
    if (informativeUpdates.isEmpty()) {
      return new UpdateResults(
          informativeUpdates, /* areOldValues= */ false, /* hasEmptyResult= */ false);
    }
    int successCount =
        Indices.where(
                columns.size(),
                operation -> isSelected[columns.f(operation)] && columns.isOk(operation))
            .length;
    boolean mostAreNotEchoes = 2L * nonEchoUpdates.length > successCount;
    boolean areOldValues =
        mostAreNotEchoes
            && informativeUpdates.stream()
                .allMatch(operation ->
                    names.contains("append")
                        ? returnsOldString(columns, operation)
                        : writtenValueIds.get(columns.result(operation)));
    return new UpdateResults(
        informativeUpdates, areOldValues, Arrays.stream(nonEchoUpdates).anyMatch(isEmptyResult));
  }

  /** Returns a mask, indexed by operation name id, that selects the given names. */
  static boolean[] isSelectedByNameId(Columns columns, List<String> names) {
    boolean[] mask = new boolean[columns.fs()];
    for (int f = 0; f < mask.length; f++) {
      mask[f] = names.contains(columns.fAt(f));
    }
    return mask;
  }

  /** Whether the result is just an acknowledgement, such as "ok". */
  private static boolean isAcknowledgement(Columns columns, int update, BitSet writtenValueIds) {
    String operationName = columns.nameOf(update);
    String result = String.valueOf(columns.resultValue(update)).toLowerCase(Locale.ROOT);
    if (!ACKNOWLEDGEMENTS.contains(result)) {
      return false;
    }
    boolean mayBeRefusalOrOldCount =
        result.equals("0") && operationName.matches("cas|add|inc|increment|decrement");
    boolean mayBeOldValue =
        writtenValueIds.get(columns.result(update)) && operationName.matches("put|write");
    return !mayBeRefusalOrOldCount && !mayBeOldValue;
  }

  /**
   * Whether the result can be the string before the append. Some stores return the string after the
   * append instead, which ends with the argument.
   */
  private static boolean returnsOldString(Columns columns, int append) {
    return columns.resultValue(append) instanceof String text
        && !text.endsWith(String.valueOf(columns.argumentValue(append)));
  }
}
