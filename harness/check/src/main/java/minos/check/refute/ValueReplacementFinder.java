package minos.check.refute;

import java.util.Arrays;
import java.util.BitSet;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;

/**
 * Finds the event by which a value written by a call must have been replaced. This is the return of
 * the first later call that certainly happened and left a value, or found another one.
 */
final class ValueReplacementFinder {
  /** Stands for whatever value a writing call found, since its write alone proves a replacement. */
  private static final int WHATEVER = -2;

  private final Calls calls;
  private final int[] left;
  private final int[] firstReturn;
  private final int[] firstFound;
  private final int[] otherReturn;

  /**
   * @param witnesses the calls that may serve as evidence
   */
  ValueReplacementFinder(Calls calls, RegisterTransitions values, BitSet witnesses) {
    this.calls = calls;
    left = Arrays.stream(calls.kind()).map(values::left).toArray();
    int ranks = 2 * calls.size() + 1;
    firstReturn = new int[ranks + 1];
    firstFound = new int[ranks + 1];
    otherReturn = new int[ranks + 1];
    Arrays.fill(firstReturn, Calls.NEVER);
    Arrays.fill(firstFound, RegisterTransitions.ANY);
    Arrays.fill(otherReturn, Calls.NEVER);
    int[] witnessAt = new int[ranks];
    Arrays.fill(witnessAt, -1);
    witnesses.stream().forEach(call -> witnessAt[calls.invoked()[call]] = call);
    for (int rank = ranks - 1; rank >= 0; rank--) {
      firstReturn[rank] = firstReturn[rank + 1];
      firstFound[rank] = firstFound[rank + 1];
      otherReturn[rank] = otherReturn[rank + 1];
      int witness = witnessAt[rank];
      if (witness >= 0 && !calls.isCrashed(witness)) {
        int found = values.found(calls.kind()[witness]);
        if (left[witness] != RegisterTransitions.ANY) {
          note(rank, calls.returned()[witness], WHATEVER);
        } else if (found != RegisterTransitions.ANY) {
          note(rank, calls.returned()[witness], found);
        }
      }
    }
  }

  /**
   * Keeps the two earliest returns that belong to different values, among the calls that begin at
   * the rank or later.
   */
  private void note(int rank, int returned, int found) {
    if (returned < firstReturn[rank]) {
      if (found != firstFound[rank]) {
        otherReturn[rank] = firstReturn[rank];
      }
      firstReturn[rank] = returned;
      firstFound[rank] = found;
    } else if (found != firstFound[rank] && returned < otherReturn[rank]) {
      otherReturn[rank] = returned;
    }
  }

  /** The rank at which the value was certainly replaced; {@link Calls#NEVER} if it was not. */
  int since(int leaver) {
    if (calls.isCrashed(leaver)) {
      return Calls.NEVER;
    }
    int after = calls.returned()[leaver] + 1;
    return firstFound[after] == left[leaver] ? otherReturn[after] : firstReturn[after];
  }
}
