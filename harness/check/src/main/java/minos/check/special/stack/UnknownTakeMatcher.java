package minos.check.special.stack;

import java.util.BitSet;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.special.SpecializedAlgorithm.Contradiction;
import minos.check.special.ValueLifetimes;
import minos.history.Indices;

/**
 * Matches takes of unknown outcome on a queue or stack with the values that no other call took.
 *
 * <p>A value has a deadline if a completed call needs it to be gone. The value with the i-th
 * deadline gets the i-th invoked take. If this matching misses a deadline, so does every other, and
 * the calls contradict each other. Otherwise the object's algorithm looks for an order under the
 * matching. On failure, a blocking value gets an earlier take, until no earlier take is left.
 */
final class UnknownTakeMatcher {
  private final ValueLifetimes lifetimes;
  private final Calls calls;

  /** The calls of unknown outcome, in order of invocation. */
  private final int[] takes;

  /** The values that no known call took, sorted by their {@link #deadlines}. */
  private int[] unmatchedValues;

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
    unmatchedValues = Indices.sorted(lifetimes.neverTaken(), value -> deadlines[value]);
  }

  /** Assumes which call took which value; returns false if that is not possible. */
  boolean tryAssign() {
    if (firstUnmatchable() < unmatchedValues.length) {
      return false;
    }
    for (int i = 0; i < unmatchedValues.length; i++) {
      lifetimes.assumeTaken(unmatchedValues[i], i < takes.length ? takes[i] : ValueLifetimes.NONE);
    }
    return true;
  }

  /**
   * Requires one of these values to be taken earlier than assumed; returns false if all of them
   * were taken by calls of known outcome.
   *
   * @param event the event by which the value had to be gone
   */
  boolean tightenDeadline(int[] blocking, int event) {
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
    unmatchedValues = Indices.sorted(unmatchedValues, value -> deadlines[value]);
    return true;
  }

  /** Looks for values that had to be gone although too few calls can have taken them. */
  Optional<Contradiction> takeShortage() {
    int first = firstUnmatchable();
    return first < unmatchedValues.length ? Optional.of(takeShortage(first)) : Optional.empty();
  }

  /**
   * Returns the index of the first value that no call can have taken in time; the number of values
   * if there is none.
   */
  private int firstUnmatchable() {
    for (int i = 0;
        i < unmatchedValues.length && deadlines[unmatchedValues[i]] != Calls.NEVER;
        i++) {
      if (i >= takes.length || calls.invoked()[takes[i]] > deadlines[unmatchedValues[i]]) {
        return i;
      }
    }
    return unmatchedValues.length;
  }

  private Contradiction takeShortage(int last) {
    BitSet core = new BitSet();
    for (int i = 0; i <= last; i++) {
      core.set(lifetimes.putCall(unmatchedValues[i]));
      core.or(lifetimes.callAndItsPut(deadlineCall(unmatchedValues[i])));
      if (i < last) {
        core.set(takes[i]);
      }
    }
    return Contradiction.noOrder(calls, core, deadlineCall(unmatchedValues[last]));
  }

  /** Returns the call whose result proves that the value had been taken out. */
  private int deadlineCall(int value) {
    return calls.events()[deadlines[value]] >> 1;
  }
}
