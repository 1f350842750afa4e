package minos.check.special.stack;

import java.util.Optional;

/**
 * The result of an attempt to find an order, after {@link UnknownTakeMatcher} assumed which call
 * took which value.
 *
 * @param order of the calls; empty if there is none under this assumption
 * @param blocking the values that prevent an order
 * @param event at which at least one of them had to be gone
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record OrderAttempt(Optional<int[]> order, int[] blocking, int event) {
  static OrderAttempt failed(int[] blocking, int event) {
    return new OrderAttempt(Optional.empty(), blocking, event);
  }
}
