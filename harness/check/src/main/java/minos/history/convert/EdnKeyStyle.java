package minos.history.convert;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import minos.history.Columns;
import minos.history.IndependentTuples;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/** How the key of an op is written in EDN. */
enum EdnKeyStyle {
  /** The key is omitted, because there is only one object. */
  NONE,
  /** The value has the form {@code [key value]}, as in Jepsen's independent workloads. */
  TUPLES,
  /** The key has its own {@code :key} field, because tuples would be ambiguous. */
  FIELDS;

  static EdnKeyStyle of(Columns columns) {
    if (!hasKeys(columns)) {
      // Without a :key field, a parser could mistake values that are pairs for [key value].
      return columns.looksLikeTuples() ? FIELDS : NONE;
    }
    boolean areKeysValid =
        IntStream.range(0, columns.keys())
            .allMatch(key -> IndependentTuples.isKey(columns.keyAt(key)));
    boolean areCasArgumentsPairs =
        columns.operations().noneMatch(operation -> isCasWithoutPair(columns, operation));
    return areKeysValid && areCasArgumentsPairs ? TUPLES : FIELDS;
  }

  /**
   * Returns the style that Jepsen itself uses: tuples if the history has keys, otherwise no keys.
   */
  static EdnKeyStyle ofJepsen(Columns columns) {
    return hasKeys(columns) ? TUPLES : NONE;
  }

  /**
   * Returns {@code [key value]} for a client's op in the style {@link #TUPLES}; otherwise the
   * value.
   */
  @Nullable Object valueToWrite(Op op, @Nullable Object value) {
    return this == TUPLES && !op.isByNemesis() ? Arrays.asList(op.key(), value) : value;
  }

  private static boolean hasKeys(Columns columns) {
    return IntStream.range(0, columns.keys()).anyMatch(key -> columns.keyAt(key) != null);
  }

  /**
   * Whether a cas argument is not a pair. A parser would then mistake {@code [key value]} for
   * {@code [old new]}.
   */
  private static boolean isCasWithoutPair(Columns columns, int operation) {
    return columns.nameOf(operation).equals("cas")
        && !(columns.argumentValue(operation) instanceof List<?> pair && pair.size() == 2);
  }
}
