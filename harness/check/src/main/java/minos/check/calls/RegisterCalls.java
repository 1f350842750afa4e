package minos.check.calls;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Values;
import minos.model.OneValue;
import minos.model.OneValue.Deed;

/**
 * The calls on a register, with the values that they read and write. Values are numbered from 0.
 *
 * @param expected the value that each call must read; {@link RegisterTransitions#ANY} if any will
 *     do
 * @param written the value that each call writes; {@link RegisterTransitions#ANY} if it writes
 *     nothing
 * @param columnValueIds each value's id in the columns; {@link Values#NONE} for an initial value
 *     that the history never mentions
 * @param initial the number of the initial value
 * @param initialValueText the initial value as messages show it
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record RegisterCalls(
    Calls calls,
    int[] expected,
    int[] written,
    int[] columnValueIds,
    int initial,
    String initialValueText) {

  /** Converts the calls; empty if some call is not a read, write, delete or compare-and-set. */
  static Optional<RegisterCalls> of(RegisterRules rules, Calls calls) {
    OneValue model = rules.model();
    Columns columns = calls.columns();
    Values values = columns.values();
    DenseNumbering valueNumbers = new DenseNumbering();
    int[] expected = new int[calls.size()];
    int[] written = new int[calls.size()];
    Arrays.fill(expected, RegisterTransitions.ANY);
    Arrays.fill(written, RegisterTransitions.ANY);
    int initial = valueNumbers.intern(values.find(model.initial().orElse(null)));
    int otherNil = rules.isEmptyStringNil() ? values.find("") : Values.NIL;
    for (int call = 0; call < expected.length; call++) {
      int op = calls.op()[call];
      int argument = columns.argument(op);
      int result = columns.result(op) == otherNil ? Values.NIL : columns.result(op);
      Optional<Deed> effect = rules.effectOf(calls, call);
      // Once "" is stored, a result of "" may mean two values.
      if (effect.isEmpty()
          || (rules.isEmptyStringNil() && effect.get() == Deed.WRITE && argument == otherNil)) {
        return Optional.empty();
      }
      switch (effect.get()) {
        case READ -> {
          // Some models take a read of nil to mean that the result is unknown.
          boolean observesValue = result != Values.NIL || model.nilIsFound();
          expected[call] = observesValue ? valueNumbers.intern(result) : RegisterTransitions.ANY;
        }
        case WRITE -> written[call] = valueNumbers.intern(argument);
        case DELETE -> written[call] = valueNumbers.intern(Values.NIL);
        case SWAP -> {
          boolean isPair = values.first(argument) != Values.NONE;
          if (!isPair) {
            return Optional.empty();
          }
          expected[call] = valueNumbers.intern(values.first(argument));
          written[call] = valueNumbers.intern(values.second(argument));
        }
        case APPEND -> {
          return Optional.empty();
        }
      }
      if (rules.returnsOldValue(calls, call)) {
        expected[call] = valueNumbers.intern(result);
      }
    }
    int[] columnValueIds = new int[valueNumbers.size()];
    Arrays.setAll(columnValueIds, number -> (int) valueNumbers.key(number));
    return Optional.of(
        new RegisterCalls(
            calls, expected, written, columnValueIds, initial, model.describe(model.initial())));
  }

  public int valueCount() {
    return columnValueIds.length;
  }

  /** Whether the result of some call depends on the value. */
  public boolean observesState() {
    for (int call = 0; call < expected.length; call++) {
      if (expected[call] != RegisterTransitions.ANY && !calls.isCrashed(call)) {
        return true;
      }
    }
    return false;
  }

  String valueName(int value) {
    if (value == initial) {
      return initialValueText;
    }
    return Objects.toString(calls.columns().values().get(columnValueIds[value]), "nil");
  }

  /** The same calls in the form that searches need. */
  public CallsByObject.SearchInput searchInput() {
    return new RegisterTransitions(expected, written, valueCount(), this::valueName, initial)
        .searchInput(calls);
  }
}
