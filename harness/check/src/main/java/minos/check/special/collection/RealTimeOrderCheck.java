package minos.check.special.collection;

import java.util.Arrays;
import java.util.Optional;
import minos.check.calls.Calls;

/**
 * Checks whether a known order of calls agrees with real time. Several calls may share a position.
 * The order contradicts real time if a call returned before a call at an earlier position began.
 */
final class RealTimeOrderCheck {
  private static final int NO_CALL = -1;

  private final Calls calls;
  private final int lastRank;

  /** For each position, the call invoked last. */
  private final int[] invokedLast;

  /** For each position, the call that returned first. */
  private final int[] returnedFirst;

  /**
   * Creates a check without calls.
   *
   * @param lastRank the index of the last event to consider; later returns are ignored
   */
  RealTimeOrderCheck(Calls calls, int positionCount, int lastRank) {
    this.calls = calls;
    this.lastRank = lastRank;
    invokedLast = new int[positionCount];
    returnedFirst = new int[positionCount];
    Arrays.fill(invokedLast, NO_CALL);
    Arrays.fill(returnedFirst, NO_CALL);
  }

  /** Adds the constraint that no call at a later position returned before this call began. */
  void recordInvocation(int call, int position) {
    if (invokedLast[position] == NO_CALL
        || calls.invoked()[call] > calls.invoked()[invokedLast[position]]) {
      invokedLast[position] = call;
    }
  }

  /** Adds the constraint that no call at an earlier position began after this call returned. */
  void recordReturn(int call, int position) {
    boolean hasReturned = calls.returned()[call] <= lastRank;
    if (hasReturned
        && (returnedFirst[position] == NO_CALL
            || calls.returned()[call] < calls.returned()[returnedFirst[position]])) {
      returnedFirst[position] = call;
    }
  }

  /**
   * Two calls whose order contradicts real time.
   *
   * @param callAtEarlierPosition the call at the earlier position, which began after the other call
   *     returned
   */
  record Inversion(int callAtEarlierPosition, int callAtLaterPosition) {}

  Optional<Inversion> findInversion() {
    // Of the calls at all earlier positions, the one invoked last.
    int callAtEarlierPosition = NO_CALL;
    for (int position = 0; position < invokedLast.length; position++) {
      int callAtLaterPosition = returnedFirst[position];
      if (callAtLaterPosition != NO_CALL
          && callAtEarlierPosition != NO_CALL
          && calls.precedes(callAtLaterPosition, callAtEarlierPosition)) {
        return Optional.of(new Inversion(callAtEarlierPosition, callAtLaterPosition));
      }
      int invokedLastHere = invokedLast[position];
      if (invokedLastHere != NO_CALL
          && (callAtEarlierPosition == NO_CALL
              || calls.invoked()[invokedLastHere] > calls.invoked()[callAtEarlierPosition])) {
        callAtEarlierPosition = invokedLastHere;
      }
    }
    return Optional.empty();
  }
}
