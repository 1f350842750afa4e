package minos.check.special.stack;

import java.util.Optional;

/**
 * The result of an attempt to find an order, after {@link UnknownTakeMatcher} assumed which call
 * took which value.
 *
 * @param order the order of the calls; empty if there is none under this assumption
 * @param blockingValues the values that prevent an order
 * @param deadline the event by which at least one of these values had to be removed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record OrderAttempt(Optional<int[]> order, int[] blockingValues, int deadline) {
  static OrderAttempt failed(int[] blockingValues, int deadline) {
    return new OrderAttempt(Optional.empty(), blockingValues, deadline);
  }
}
