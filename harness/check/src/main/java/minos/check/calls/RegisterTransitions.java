package minos.check.calls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import minos.history.DenseNumbering;
import minos.history.Indices;

/**
 * The state transitions of a register: each call finds a value, leaves one, or both. The states are
 * the values.
 *
 * @param found for each kind of call, the value or {@link #ANY}
 * @param left likewise
 * @param values how many there are
 * @param names names of values
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record RegisterTransitions(
    int[] found, int[] left, int values, IntFunction<String> names, int initial)
    implements StateTransitions {
  /** The number for a call that finds, or leaves, no particular value. */
  public static final int ANY = -1;

  /**
   * Takes these transitions, which have a kind for each call, and gives calls that find and leave
   * the same values one kind.
   */
  public CallsByObject.SearchInput searchInput(Calls calls) {
    DenseNumbering kinds = new DenseNumbering();
    int[] kind = new int[calls.size()];
    Arrays.setAll(kind, call -> kinds.of((found[call] + 1L) << 32 | (left[call] + 1)));
    int[] foundOf = new int[kinds.size()];
    int[] leftOf = new int[kinds.size()];
    for (int call = 0; call < kind.length; call++) {
      foundOf[kind[call]] = found[call];
      leftOf[kind[call]] = left[call];
    }
    return new CallsByObject.SearchInput(
        calls.withKinds(kind, kinds.size()),
        new RegisterTransitions(foundOf, leftOf, values, names, initial));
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
  public Indices.Groups leavers(Calls calls) {
    return Indices.grouped(calls.size(), values, call -> left[calls.kind()[call]]);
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
