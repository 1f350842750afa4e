package minos.check.special.stack;

import java.util.Optional;

/**
 * The result of trying to linearize the calls under one matching from {@link UnknownTakeMatcher}.
 *
 * @param order the linearization; empty if this matching has none
 * @param blockingValues the values that prevent a linearization
 * @param deadline the event by which at least one blocking value must be removed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record OrderAttempt(Optional<int[]> order, int[] blockingValues, int deadline) {
  static OrderAttempt failed(int[] blockingValues, int deadline) {
    return new OrderAttempt(Optional.empty(), blockingValues, deadline);
  }
}
