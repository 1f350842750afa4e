package minos.check.calls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import minos.model.Call;
import minos.model.Model;

/**
 * The state transitions of a register: each call finds a value, leaves one, or both. The states are
 * the values.
 */
public final class RegisterTransitions implements StateTransitions {
  /** The number for a call that finds, or leaves, no particular value. */
  public static final int ANY = -1;

  private final int[] found;
  private final int[] left;
  private final int values;
  private final IntFunction<String> names;
  private final int initial;

  /**
   * @param found for each kind of call, the value or {@link #ANY}
   * @param left likewise
   * @param values how many there are
   * @param names names of values
   */
  public RegisterTransitions(
      int[] found, int[] left, int values, IntFunction<String> names, int initial) {
    this.found = found;
    this.left = left;
    this.values = values;
    this.names = names;
    this.initial = initial;
  }

  /**
   * Creates the state transitions from a model, which must describe what each kind of call finds
   * and leaves.
   */
  static <S> RegisterTransitions of(Model<S> model, List<Call> kinds) {
    return new ValueNumbering<>(model, kinds, List.of(model.initial())).steps();
  }

  /** The number of values; each value is a state. */
  public int values() {
    return values;
  }

  /** The value that a call of this kind must find, or {@link #ANY}. */
  public int found(int kind) {
    return found[kind];
  }

  /** The value that a call of this kind leaves; {@link #ANY} if it changes nothing. */
  public int left(int kind) {
    return left[kind];
  }

  @Override
  public int initial() {
    return initial;
  }

  @Override
  public int step(int state, int kind) {
    if (found[kind] != ANY && found[kind] != state) {
      return ILLEGAL;
    }
    return left[kind] == ANY ? state : left[kind];
  }

  @Override
  public boolean onlyReads(int kind) {
    return left[kind] == ANY;
  }

  @Override
  public boolean overwrites(int kind) {
    return found[kind] == ANY && left[kind] != ANY;
  }

  @Override
  public boolean observes(int kind) {
    return found[kind] != ANY;
  }

  @Override
  public String describe(int state) {
    return names.apply(state);
  }

  @Override
  public boolean mergesStates() {
    return false;
  }

  /** Always 0, because the states are numbers. */
  @Override
  public long bytes() {
    return 0;
  }

  /** For each value, the calls that set the register to it. */
  public int[][] leavers(Calls calls) {
    int[] count = new int[values()];
    for (int kind : calls.kind()) {
      if (left[kind] != ANY) {
        count[left[kind]]++;
      }
    }
    int[][] leavers = new int[count.length][];
    for (int value = 0; value < count.length; value++) {
      leavers[value] = new int[count[value]];
    }
    for (int call = calls.size() - 1; call >= 0; call--) {
      int value = left[calls.kind()[call]];
      if (value != ANY) {
        leavers[value][--count[value]] = call;
      }
    }
    return leavers;
  }

  /**
   * For each value, the rank of the last event at which a call may still need to find it; -1 if
   * none does. Calls of unknown outcome count only as far as they help others in turn.
   */
  public int[] lastNeeded(Calls calls) {
    int[] last = new int[values()];
    Arrays.fill(last, -1);
    List<Integer> crashedSwaps = new ArrayList<>();
    for (int call = 0; call < calls.size(); call++) {
      int kind = calls.kind()[call];
      if (found[kind] == ANY) {
        continue;
      }
      if (!calls.isCrashed(call)) {
        last[found[kind]] = Math.max(last[found[kind]], calls.returned()[call]);
      } else if (left[kind] != ANY) {
        crashedSwaps.add(kind);
      }
    }
    for (boolean changed = true; changed; ) {
      changed = false;
      for (int kind : crashedSwaps) {
        if (last[left[kind]] > last[found[kind]]) {
          last[found[kind]] = last[left[kind]];
          changed = true;
        }
      }
    }
    return last;
  }
}
