package minos.check.refute;

import java.util.Arrays;
import java.util.BitSet;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;

/**
 * Finds the event by which a written value must have been overwritten. Any later successful write
 * proves this, as does a read of a different value. The earliest return of such a call is the
 * answer. Events are identified by rank: their position in the object's history.
 */
final class ValueReplacementFinder {
  /**
   * The entry in {@link #firstReadValue} for a call that writes. It differs from every real value,
   * since any write proves an overwrite.
   */
  private static final int ANY_WRITE = -2;

  /** Marks a call that writes nothing, or reads no particular value. */
  private static final int NO_VALUE = RegisterTransitions.ANY;

  private final Calls calls;

  /** The value that each call writes; {@link #NO_VALUE} if it writes none. */
  private final int[] written;

  /** For each rank, the earliest return among the calls invoked from that rank on. */
  private final int[] firstReturn;

  /** The value that the call of {@link #firstReturn} read; {@link #ANY_WRITE} if it wrote. */
  private final int[] firstReadValue;

  /** Like {@link #firstReturn}, among the calls with another value than {@link #firstReadValue}. */
  private final int[] otherValueReturn;

  /**
   * Indexes the returns of the given calls.
   *
   * @param evidenceCalls the calls that may serve as evidence
   */
  ValueReplacementFinder(Calls calls, RegisterTransitions register, BitSet evidenceCalls) {
    this.calls = calls;
    written = Arrays.stream(calls.kind()).map(register::writtenValue).toArray();
    int rankCount = 2 * calls.size() + 1;
    firstReturn = new int[rankCount + 1];
    firstReadValue = new int[rankCount + 1];
    otherValueReturn = new int[rankCount + 1];
    Arrays.fill(firstReturn, Calls.NEVER);
    Arrays.fill(firstReadValue, NO_VALUE);
    Arrays.fill(otherValueReturn, Calls.NEVER);
    int[] callInvokedAt = new int[rankCount];
    Arrays.fill(callInvokedAt, -1);
    evidenceCalls.stream().forEach(call -> callInvokedAt[calls.invoked()[call]] = call);
    for (int rank = rankCount - 1; rank >= 0; rank--) {
      firstReturn[rank] = firstReturn[rank + 1];
      firstReadValue[rank] = firstReadValue[rank + 1];
      otherValueReturn[rank] = otherValueReturn[rank + 1];
      int invokedCall = callInvokedAt[rank];
      if (invokedCall >= 0 && !calls.isCrashed(invokedCall)) {
        int readValue = register.expected(calls.kind()[invokedCall]);
        if (written[invokedCall] != NO_VALUE) {
          recordReturn(rank, calls.returned()[invokedCall], ANY_WRITE);
        } else if (readValue != NO_VALUE) {
          recordReturn(rank, calls.returned()[invokedCall], readValue);
        }
      }
    }
  }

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

  /**
   * The rank by which the writer's value was certainly replaced; {@link Calls#NEVER} if it was not.
   */
  int replacedAt(int writer) {
    if (calls.isCrashed(writer)) {
      return Calls.NEVER;
    }
    int rankAfterWrite = calls.returned()[writer] + 1;
    return firstReadValue[rankAfterWrite] == written[writer]
        ? otherValueReturn[rankAfterWrite]
        : firstReturn[rankAfterWrite];
  }
}
