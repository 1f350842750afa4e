package minos.check.calls;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minos.check.calls.CallsByObject.CallsAfterPrefix;
import minos.model.Access;
import minos.model.Call;
import minos.model.MismatchCalls;
import minos.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the values that calls read and write, and the possible initial values. An initial value
 * that no call reads gets a number of its own. A <em>kind</em> is a group of identical calls.
 */
final class ValueNumbering<S> {
  private static final int NO_WRITE = RegisterTransitions.ANY;

  private final Model<S> model;
  private final List<Call> callByKind;
  private final List<S> startStates;
  // For each kind, the numbers of the values that it expects and writes, or ANY and NO_WRITE.
  private final int[] expected;
  private final int[] written;
  private final int[] excluded;
  private final List<String> names = new ArrayList<>();
  private final Map<Optional<Object>, Integer> numbers = new HashMap<>();
  private final List<Integer> startNumbers = new ArrayList<>();

  /**
   * Numbers the values.
   *
   * @param callByKind one call of each kind; the model must report the values that it reads and
   *     writes
   * @param startStates the possible start states; at least one
   */
  ValueNumbering(Model<S> model, List<Call> callByKind, List<S> startStates) {
    this.model = model;
    this.callByKind = callByKind;
    this.startStates = startStates;
    expected = new int[callByKind.size()];
    written = new int[callByKind.size()];
    excluded = new int[callByKind.size()];
    for (int kind = 0; kind < expected.length; kind++) {
      Call call = callByKind.get(kind);
      Access access = MismatchCalls.is(call) ? Access.NONE : model.access(call).orElseThrow();
      excluded[kind] =
          MismatchCalls.is(call)
              ? numberOf(MismatchCalls.excludedValue(call))
              : RegisterTransitions.ANY;
      expected[kind] = access.finds() ? numberOf(access.found()) : RegisterTransitions.ANY;
      written[kind] = access.leaves() ? numberOf(access.left()) : NO_WRITE;
    }
    startStates.forEach(start -> startNumbers.add(numberOfStart(start)));
  }

  private int numberOf(@Nullable Object value) {
    return numbers.computeIfAbsent(
        Optional.ofNullable(value),
        key -> {
          names.add(key.map(String::valueOf).orElse("nil"));
          return names.size() - 1;
        });
  }

  /** The number of the value that some call can read in this state; a new number if no call can. */
  private int numberOfStart(S start) {
    for (int kind = 0; kind < expected.length; kind++) {
      if (expected[kind] != RegisterTransitions.ANY
          && model.step(start, callByKind.get(kind)).isPresent()) {
        return expected[kind];
      }
      if (excluded[kind] != RegisterTransitions.ANY
          && model.step(start, callByKind.get(kind)).isEmpty()) {
        return excluded[kind];
      }
    }
    names.add(model.describe(start));
    return names.size() - 1;
  }

  /**
   * Whether each value corresponds to exactly one state. Two start states may share a value if the
   * model reports accesses for only some calls.
   */
  boolean valuesDetermineStates() {
    Map<Integer, S> stateByValue = new HashMap<>();
    for (int start = 0; start < startStates.size(); start++) {
      S earlierStart = stateByValue.putIfAbsent(startNumbers.get(start), startStates.get(start));
      if (earlierStart != null) {
        return false;
      }
    }
    for (int kind = 0; kind < written.length; kind++) {
      if (written[kind] == NO_WRITE) {
        continue;
      }
      for (S start : startStates) {
        Optional<S> after = model.step(start, callByKind.get(kind));
        if (after.isEmpty()) {
          continue;
        }
        S known = stateByValue.putIfAbsent(written[kind], after.get());
        if (known != null && !known.equals(after.get())) {
          return false;
        }
      }
    }
    return true;
  }

  RegisterTransitions transitions() {
    return new RegisterTransitions(
        expected, written, excluded, names.size(), names::get, startNumbers.getFirst());
  }

  CallsAfterPrefix<S> afterPrefix(Calls calls) {
    Map<Integer, S> states = states();
    return new CallsAfterPrefix<>(
        calls, transitions(), startNumbers, number -> Objects.requireNonNull(states.get(number)));
  }

  /** The model's state for each value that can be reached. */
  private Map<Integer, S> states() {
    Map<Integer, S> states = new HashMap<>();
    for (int start = 0; start < startStates.size(); start++) {
      states.putIfAbsent(startNumbers.get(start), startStates.get(start));
    }
    for (boolean changed = true; changed; ) {
      changed = false;
      for (int kind = 0; kind < expected.length; kind++) {
        S before =
            expected[kind] == RegisterTransitions.ANY
                ? startStates.getFirst()
                : states.get(expected[kind]);
        boolean writesNewValue = written[kind] != NO_WRITE && !states.containsKey(written[kind]);
        if (before != null && writesNewValue) {
          states.put(written[kind], model.step(before, callByKind.get(kind)).orElseThrow());
          changed = true;
        }
      }
    }
    return states;
  }
}
