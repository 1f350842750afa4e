package minos.app.bench.stores;

import java.util.function.Function;
import minos.check.Checker;
import minos.check.hard.Traffic;
import minos.history.Columns;

/**
 * A checker, and a kind of history for it.
 *
 * @param name begins with the name of the model, level or check, up to a comma
 * @param repeatsValues whether it has histories with repeated values as well as with unique ones
 * @param history throws IllegalArgumentException if it cannot make a result wrong
 */
public record Subject(
    String name,
    Function<Columns, Checker> checker,
    boolean repeatsValues,
    Function<Traffic, Columns> history) {

  Subject withoutRepeatedValues() {
    return new Subject(name, checker, /* repeatsValues= */ false, history);
  }
}
