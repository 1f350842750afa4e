package minos.check.search;

import java.util.Arrays;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.history.Indices;

/**
 * Checks whether each open register call can still find the value that its result requires. The
 * value may be the current one, or left by an open call, by a call of unknown outcome, or by a
 * later call that begins before they return. If there is none, a configuration leads nowhere, which
 * is known long before the call returns.
 */
final class ValueReachabilityCheck {
  private final RegisterTransitions values;
  private final SearchMoves moves;

  /** The ranks at which the calls that write each value begin, stored one value after another. */
  private final int[] begins;

  private final int[] starts;

  /** For each value, the last round in which it was available. */
  private final int[] atHand;

  private int round;

  ValueReachabilityCheck(Calls calls, RegisterTransitions values, SearchMoves moves) {
    this.values = values;
    this.moves = moves;
    Indices.Groups leavers = values.leavers(calls);
    begins = IntStream.of(leavers.members()).map(call -> calls.invoked()[call]).toArray();
    starts = leavers.starts();
    atHand = new int[values.values()];
  }

  /**
   * Whether every open call that has not taken effect may still find its value.
   *
   * @param rank of the next event
   */
  boolean suffice(long[] configuration, int rank) {
    OpenCalls open = moves.open();
    CrashedCalls crashed = moves.crashed();
    round++;
    atHand[(int) configuration[0]] = round;
    for (int i = 0; i < open.size(); i++) {
      int left = values.left(open.kind(i));
      if (left != RegisterTransitions.ANY && moves.isLeft(configuration, i)) {
        atHand[left] = round;
      }
    }
    for (int i = 0; i < crashed.active(); i++) {
      int kind = crashed.active(i);
      if (moves.hasCrashed(configuration, kind)) {
        atHand[values.left(kind)] = round;
      }
    }
    for (int i = 0; i < open.size(); i++) {
      int found = values.found(open.kind(i));
      if (found != RegisterTransitions.ANY
          && atHand[found] != round
          && moves.isLeft(configuration, i)
          && !beginsBetween(found, rank, open.returned(i))) {
        return false;
      }
    }
    return true;
  }

  private boolean beginsBetween(int value, int after, int before) {
    int at = Arrays.binarySearch(begins, starts[value], starts[value + 1], after);
    int next = at >= 0 ? at : -at - 1;
    return next < starts[value + 1] && begins[next] < before;
  }
}
