package minos.check.special.stack;

import java.util.BitSet;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.special.SpecializedAlgorithm.Contradiction;
import minos.check.special.ValueLifetimes;
import minos.history.Indices;

/**
 * Matches crashed takes (pops or dequeues of unknown outcome) with the values that no call
 * returned.
 *
 * <p>A value has a deadline if a completed call proves that the value was gone. The value with the
 * i-th earliest deadline is matched with the i-th invoked take. If this matching misses a deadline,
 * so does every other, and the history is non-linearizable. Otherwise the caller tries to linearize
 * under this matching. On failure, the caller tightens the deadline of a blocking value (one that
 * was still in the way) and retries.
 */
final class CrashedTakeMatcher {
  private final ValueLifetimes lifetimes;
  private final Calls calls;

  /** The calls of unknown outcome, in order of invocation. */
  private final int[] crashedTakes;

  /** The values that no completed call took, sorted by their {@link #deadlines}. */
  private int[] unreturnedValues;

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
  CrashedTakeMatcher(ValueLifetimes lifetimes, Calls calls, int[] takes, int[] deadlines) {
    this.lifetimes = lifetimes;
    this.calls = calls;
    this.crashedTakes = takes;
    this.deadlines = deadlines;
    unreturnedValues = Indices.sorted(lifetimes.neverTaken(), value -> deadlines[value]);
  }

  /** Assigns takes to values in deadline order; returns false if a deadline is missed. */
  boolean tryAssign() {
    if (firstUnmatchable() < unreturnedValues.length) {
      return false;
    }
    for (int i = 0; i < unreturnedValues.length; i++) {
      lifetimes.assumeTaken(
          unreturnedValues[i], i < crashedTakes.length ? crashedTakes[i] : ValueLifetimes.NONE);
    }
    return true;
  }

  /**
   * Moves one deadline earlier: that of the blocking value whose assumed take is invoked last.
   * Returns false if all blocking values have completed takes.
   *
   * @param event the event by which the value had to be gone
   */
  boolean tightenDeadline(int[] blocking, int event) {
    int lastTakenValue = ValueLifetimes.NONE;
    for (int value : blocking) {
      boolean lacksCompletedTake = lifetimes.takeReturnedAt(value) == Calls.NEVER;
      if (lacksCompletedTake
          && (lastTakenValue == ValueLifetimes.NONE
              || lifetimes.takeInvokedAt(value) > lifetimes.takeInvokedAt(lastTakenValue))) {
        lastTakenValue = value;
      }
    }
    if (lastTakenValue == ValueLifetimes.NONE) {
      return false;
    }
    // The new deadline precedes the take that the value has now, so it must get an earlier take.
    deadlines[lastTakenValue] = Math.min(event, lifetimes.takeInvokedAt(lastTakenValue) - 1);
    unreturnedValues = Indices.sorted(unreturnedValues, value -> deadlines[value]);
    return true;
  }

  /** Returns a contradiction if more values must be gone than crashed takes could have removed. */
  Optional<Contradiction> tooFewTakesContradiction() {
    int first = firstUnmatchable();
    return first < unreturnedValues.length
        ? Optional.of(tooFewTakesContradiction(first))
        : Optional.empty();
  }

  /**
   * Returns the index of the first value that no call can have taken in time; the number of values
   * if there is none.
   */
  private int firstUnmatchable() {
    for (int i = 0;
        i < unreturnedValues.length && deadlines[unreturnedValues[i]] != Calls.NEVER;
        i++) {
      if (i >= crashedTakes.length
          || calls.invoked()[crashedTakes[i]] > deadlines[unreturnedValues[i]]) {
        return i;
      }
    }
    return unreturnedValues.length;
  }

  private Contradiction tooFewTakesContradiction(int unmatchableIndex) {
    BitSet involvedCalls = new BitSet();
    for (int i = 0; i <= unmatchableIndex; i++) {
      involvedCalls.set(lifetimes.putCall(unreturnedValues[i]));
      involvedCalls.or(lifetimes.callsWithSameValue(deadlineCall(unreturnedValues[i])));
      if (i < unmatchableIndex) {
        involvedCalls.set(crashedTakes[i]);
      }
    }
    return Contradiction.noOrder(
        calls, involvedCalls, deadlineCall(unreturnedValues[unmatchableIndex]));
  }

  /** Returns the call whose result proves that the value had been taken out. */
  private int deadlineCall(int value) {
    return calls.callAt(deadlines[value]);
  }
}
