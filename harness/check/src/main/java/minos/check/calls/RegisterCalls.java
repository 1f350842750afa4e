package minos.check.calls;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Values;
import minos.model.OneValue;
import minos.model.OneValue.Deed;

/**
 * The value that each call on a register finds and the value that it leaves, as numbers from 0.
 *
 * @param found what each call must find, or {@link RegisterTransitions#ANY}
 * @param left what each call leaves, or {@link RegisterTransitions#ANY}
 * @param valueOf for each value, its number in the columns; {@link Values#NONE} if it is not there
 * @param initial the initial value
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record RegisterCalls(
    Calls calls, int[] found, int[] left, int[] valueOf, int initial, String initialName) {

  /** Converts the calls; empty if some call is not a read, write, delete or compare-and-set. */
  static Optional<RegisterCalls> of(OneValue model, List<Optional<Deed>> deeds, Calls calls) {
    Columns columns = calls.columns();
    Values values = columns.values();
    DenseNumbering numbers = new DenseNumbering();
    int[] found = new int[calls.size()];
    int[] left = new int[calls.size()];
    Arrays.fill(found, RegisterTransitions.ANY);
    Arrays.fill(left, RegisterTransitions.ANY);
    int initial = numbers.of(values.find(model.initial().orElse(null)));
    for (int call = 0; call < found.length; call++) {
      int op = calls.op()[call];
      int argument = columns.argument(op);
      Optional<Deed> deed = deeds.get(columns.f(op));
      if (deed.isEmpty()) {
        return Optional.empty();
      }
      switch (deed.get()) {
        case READ -> {
          int result = columns.result(op);
          boolean says = result != Values.NIL || model.nilIsFound();
          found[call] = says ? numbers.of(result) : RegisterTransitions.ANY;
        }
        case WRITE -> left[call] = numbers.of(argument);
        case DELETE -> left[call] = numbers.of(Values.NIL);
        case SWAP -> {
          if (values.first(argument) == Values.NONE) {
            return Optional.empty();
          }
          found[call] = numbers.of(values.first(argument));
          left[call] = numbers.of(values.second(argument));
        }
        case APPEND -> {
          return Optional.empty();
        }
      }
    }
    int[] valueOf = new int[numbers.size()];
    Arrays.setAll(valueOf, number -> (int) numbers.key(number));
    return Optional.of(
        new RegisterCalls(calls, found, left, valueOf, initial, model.describe(model.initial())));
  }

  public int values() {
    return valueOf.length;
  }

  /** Whether the result of some call depends on the value. */
  public boolean observes() {
    for (int call = 0; call < found.length; call++) {
      if (found[call] != RegisterTransitions.ANY && !calls.isCrashed(call)) {
        return true;
      }
    }
    return false;
  }

  String name(int value) {
    return value == initial
        ? initialName
        : String.valueOf(
            Optional.ofNullable(calls.columns().values().get(valueOf[value])).orElse("nil"));
  }

  /** The same calls in the form that searches need. */
  public CallsByObject.SearchInput searchInput() {
    return new RegisterTransitions(found, left, values(), this::name, initial).searchInput(calls);
  }
}
