package minos.check.special.stack;

import java.util.BitSet;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.special.SpecializedAlgorithm.Contradiction;
import minos.check.special.ValueLifetimes;
import minos.history.Indices;

/**
 * Matches calls of unknown outcome, each of which may have taken any value out of a queue or stack,
 * with values that no other call took.
 *
 * <p>Some known call may have needed a value to be gone when it returned. The value that had to be
 * gone first gets the call that began first, and so on. If that is not possible, no other match is,
 * and the calls contradict each other. If it is possible, the algorithm for the object finds out
 * whether the calls can have taken the values in this way. If not, one of the values that prevented
 * it gets an earlier call, and so on, until no earlier one is left.
 */
final class UnknownTakeMatcher {
  private final ValueLifetimes lifetimes;
  private final Calls calls;

  /** The calls of unknown outcome, in order of invocation. */
  private final int[] takes;

  /** The values that no known call took, sorted by their {@link #deadlines}. */
  private int[] values;

  /**
   * For each value, the event by which it must have been taken out; {@link Calls#NEVER} if it may
   * have stayed.
   */
  private final int[] deadlines;

  /**
   * Sorts the unmatched values by deadline.
   *
   * @param takes calls of unknown outcome, in order of invocation
   * @param deadlines for each value, the return of the first call that needed it to be gone; {@link
   *     Calls#NEVER} if there is none
   */
  UnknownTakeMatcher(ValueLifetimes lifetimes, Calls calls, int[] takes, int[] deadlines) {
    this.lifetimes = lifetimes;
    this.calls = calls;
    this.takes = takes;
    this.deadlines = deadlines;
    values = Indices.sorted(lifetimes.neverTaken(), value -> deadlines[value]);
  }

  /** Assumes which call took which value; returns false if that is not possible. */
  boolean tryAssign() {
    if (firstUnmatchable() < values.length) {
      return false;
    }
    for (int i = 0; i < values.length; i++) {
      lifetimes.assumeTaken(values[i], i < takes.length ? takes[i] : ValueLifetimes.NONE);
    }
    return true;
  }

  /**
   * Requires one of these values to be taken earlier than assumed; returns false if all of them
   * were taken by calls of known outcome.
   *
   * @param event the event by which the value had to be gone
   */
  boolean requireEarlier(int[] blocking, int event) {
    int last = ValueLifetimes.NONE;
    for (int value : blocking) {
      boolean isOpen = lifetimes.takeEnded(value) == Calls.NEVER;
      if (isOpen
          && (last == ValueLifetimes.NONE
              || lifetimes.takeBegan(value) > lifetimes.takeBegan(last))) {
        last = value;
      }
    }
    if (last == ValueLifetimes.NONE) {
      return false;
    }
    deadlines[last] = Math.min(event, lifetimes.takeBegan(last) - 1);
    values = Indices.sorted(values, value -> deadlines[value]);
    return true;
  }

  /** Looks for values that had to be gone although too few calls can have taken them. */
  Optional<Contradiction> shortage() {
    int first = firstUnmatchable();
    return first < values.length ? Optional.of(shortage(first)) : Optional.empty();
  }

  /**
   * Returns the index of the first value that no call can have taken in time; the number of values
   * if there is none.
   */
  private int firstUnmatchable() {
    for (int i = 0; i < values.length && deadlines[values[i]] != Calls.NEVER; i++) {
      if (i >= takes.length || calls.invoked()[takes[i]] > deadlines[values[i]]) {
        return i;
      }
    }
    return values.length;
  }

  private Contradiction shortage(int last) {
    BitSet core = new BitSet();
    for (int i = 0; i <= last; i++) {
      core.set(lifetimes.put(values[i]));
      core.or(lifetimes.callsWith(deadlineCall(values[i])));
      if (i < last) {
        core.set(takes[i]);
      }
    }
    return Contradiction.noOrder(calls, core, deadlineCall(values[last]));
  }

  /** Returns the call whose result proves that the value had been taken out. */
  private int deadlineCall(int value) {
    return calls.events()[deadlines[value]] >> 1;
  }
}
