package minos.check.special.collection;

import java.util.Arrays;
import java.util.Optional;
import minos.check.calls.Calls;

/**
 * Checks whether a known order of calls agrees with real time. Several calls may share a place in
 * the order. The order contradicts real time if a call returned before a call with an earlier place
 * began.
 */
final class RealTimeOrderCheck {
  private static final int NONE = -1;

  private final Calls calls;
  private final int limit;

  /** For each place, the call that began last. */
  private final int[] begunLast;

  /** For each place, the call that returned first. */
  private final int[] returnedFirst;

  /**
   * Creates a check without calls.
   *
   * @param limit the rank of the last visible event
   */
  RealTimeOrderCheck(Calls calls, int places, int limit) {
    this.calls = calls;
    this.limit = limit;
    begunLast = new int[places];
    returnedFirst = new int[places];
    Arrays.fill(begunLast, NONE);
    Arrays.fill(returnedFirst, NONE);
  }

  /** Records that the call took effect before all calls with later positions. */
  void recordInvocation(int call, int place) {
    if (begunLast[place] == NONE || calls.invoked()[call] > calls.invoked()[begunLast[place]]) {
      begunLast[place] = call;
    }
  }

  /** Records that the call took effect after all calls with earlier positions. */
  void recordReturn(int call, int place) {
    boolean returned = calls.returned()[call] <= limit;
    if (returned
        && (returnedFirst[place] == NONE
            || calls.returned()[call] < calls.returned()[returnedFirst[place]])) {
      returnedFirst[place] = call;
    }
  }

  /**
   * Two calls that took effect in one order, although real time requires the other.
   *
   * @param early the call with the earlier place, which began after the other one had returned
   */
  record Inversion(int early, int late) {}

  Optional<Inversion> inversion() {
    int early = NONE;

    for (int place = 0; place < begunLast.length; place++) {
      int late = returnedFirst[place];
      if (late != NONE && early != NONE && calls.precedes(late, early)) {
        return Optional.of(new Inversion(early, late));
      }
      int last = begunLast[place];
      if (last != NONE && (early == NONE || calls.invoked()[last] > calls.invoked()[early])) {
        early = last;
      }
    }
    return Optional.empty();
  }
}
