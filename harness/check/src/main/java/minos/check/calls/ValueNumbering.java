package minos.check.calls;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minos.model.Access;
import minos.model.Call;
import minos.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the values that calls read and write, and finds the possible initial values. Initial
 * values that no call finds get numbers of their own.
 */
final class ValueNumbering<S> {
  private final Model<S> model;
  private final List<Call> kinds;
  private final List<S> starts;
  private final int[] expected;
  private final int[] written;
  private final List<String> names = new ArrayList<>();
  private final Map<Optional<Object>, Integer> numbers = new HashMap<>();
  private final List<Integer> startNumbers = new ArrayList<>();

  /**
   * Numbers the values.
   *
   * @param kinds calls for which the model reports the values read and written
   * @param starts the possible start states; at least one
   */
  ValueNumbering(Model<S> model, List<Call> kinds, List<S> starts) {
    this.model = model;
    this.kinds = kinds;
    this.starts = starts;
    expected = new int[kinds.size()];
    written = new int[kinds.size()];
    for (int kind = 0; kind < expected.length; kind++) {
      Access access = model.access(kinds.get(kind)).orElseThrow();
      expected[kind] = access.finds() ? number(access.found()) : RegisterTransitions.ANY;
      written[kind] = access.leaves() ? number(access.left()) : RegisterTransitions.ANY;
    }
    starts.forEach(start -> startNumbers.add(numberOfStart(start)));
  }

  private int number(@Nullable Object value) {
    return numbers.computeIfAbsent(
        Optional.ofNullable(value),
        key -> {
          names.add(key.map(String::valueOf).orElse("nil"));
          return names.size() - 1;
        });
  }

  private int numberOfStart(S start) {
    for (int kind = 0; kind < expected.length; kind++) {
      if (expected[kind] != RegisterTransitions.ANY
          && model.step(start, kinds.get(kind)).isPresent()) {
        return expected[kind];
      }
    }
    names.add(model.describe(start));
    return names.size() - 1;
  }

  /**
   * Whether a value determines the state. That may be false if the model does not report the values
   * read and written for every call: then two initial states may hold the same value.
   */
  boolean valuesDetermineStates() {
    Map<Integer, S> known = new HashMap<>();
    for (int start = 0; start < starts.size(); start++) {
      if (known.putIfAbsent(startNumbers.get(start), starts.get(start)) != null) {
        return false;
      }
    }
    for (int kind = 0; kind < written.length; kind++) {
      for (S start : written[kind] == RegisterTransitions.ANY ? List.<S>of() : starts) {
        Optional<S> after = model.step(start, kinds.get(kind));
        if (after.isPresent()
            && !known.computeIfAbsent(written[kind], key -> after.get()).equals(after.get())) {
          return false;
        }
      }
    }
    return true;
  }

  RegisterTransitions transitions() {
    return new RegisterTransitions(
        expected, written, names.size(), names::get, startNumbers.getFirst());
  }

  CallsAfterPrefix<S> resumed(Calls calls) {
    Map<Integer, S> states = states();
    return new CallsAfterPrefix<>(
        calls, transitions(), startNumbers, number -> Objects.requireNonNull(states.get(number)));
  }

  /** The model's state for each value that can be reached. */
  private Map<Integer, S> states() {
    Map<Integer, S> states = new HashMap<>();
    for (int start = 0; start < starts.size(); start++) {
      states.putIfAbsent(startNumbers.get(start), starts.get(start));
    }
    for (boolean more = true; more; ) {
      more = false;
      for (int kind = 0; kind < expected.length; kind++) {
        S before =
            expected[kind] == RegisterTransitions.ANY
                ? starts.getFirst()
                : states.get(expected[kind]);
        if (written[kind] != RegisterTransitions.ANY
            && before != null
            && !states.containsKey(written[kind])) {
          states.put(written[kind], model.step(before, kinds.get(kind)).orElseThrow());
          more = true;
        }
      }
    }
    return states;
  }
}
