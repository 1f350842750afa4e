package minos.check.refute;

import java.util.Arrays;
import java.util.BitSet;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;

/**
 * Finds the event by which a written value must have been overwritten. Any later successful write
 * proves this, as does a read of a different value. The earliest return of such a call is the
 * answer.
 */
final class ValueReplacementFinder {
  /**
   * The sentinel read value of a write. It matches no value, since any write proves an overwrite.
   */
  private static final int ANY_WRITE = -2;

  private final Calls calls;
  private final int[] written;
  private final int[] firstReturn;
  private final int[] firstReadValue;
  private final int[] otherValueReturn;

  /**
   * Indexes the returns of the witnesses.
   *
   * @param witnesses the calls that may serve as evidence
   */
  ValueReplacementFinder(Calls calls, RegisterTransitions values, BitSet witnesses) {
    this.calls = calls;
    written = Arrays.stream(calls.kind()).map(values::written).toArray();
    int ranks = 2 * calls.size() + 1;
    firstReturn = new int[ranks + 1];
    firstReadValue = new int[ranks + 1];
    otherValueReturn = new int[ranks + 1];
    Arrays.fill(firstReturn, Calls.NEVER);
    Arrays.fill(firstReadValue, RegisterTransitions.ANY);
    Arrays.fill(otherValueReturn, Calls.NEVER);
    int[] witnessAt = new int[ranks];
    Arrays.fill(witnessAt, -1);
    witnesses.stream().forEach(call -> witnessAt[calls.invoked()[call]] = call);
    for (int rank = ranks - 1; rank >= 0; rank--) {
      firstReturn[rank] = firstReturn[rank + 1];
      firstReadValue[rank] = firstReadValue[rank + 1];
      otherValueReturn[rank] = otherValueReturn[rank + 1];
      int witness = witnessAt[rank];
      if (witness >= 0 && !calls.isCrashed(witness)) {
        int readValue = values.expected(calls.kind()[witness]);
        if (written[witness] != RegisterTransitions.ANY) {
          recordReturn(rank, calls.returned()[witness], ANY_WRITE);
        } else if (readValue != RegisterTransitions.ANY) {
          recordReturn(rank, calls.returned()[witness], readValue);
        }
      }
    }
  }

  /**
   * Tracks the earliest return among calls invoked from this rank on, and the earliest return with
   * a different value.
   */
  private void recordReturn(int rank, int returned, int readValue) {
    if (returned < firstReturn[rank]) {
      if (readValue != firstReadValue[rank]) {
        otherValueReturn[rank] = firstReturn[rank];
      }
      firstReturn[rank] = returned;
      firstReadValue[rank] = readValue;
    } else if (readValue != firstReadValue[rank] && returned < otherValueReturn[rank]) {
      otherValueReturn[rank] = returned;
    }
  }

  /** The rank at which the value was certainly replaced; {@link Calls#NEVER} if it was not. */
  int replacedAt(int writer) {
    if (calls.isCrashed(writer)) {
      return Calls.NEVER;
    }
    int after = calls.returned()[writer] + 1;
    return firstReadValue[after] == written[writer] ? otherValueReturn[after] : firstReturn[after];
  }
}
