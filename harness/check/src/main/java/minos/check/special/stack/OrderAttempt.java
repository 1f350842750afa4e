package minos.check.special.stack;

import java.util.Optional;

/**
 * The result of trying to linearize the calls on a stack or priority queue, after {@link
 * CrashedTakeMatcher} has guessed which value each crashed pop or dequeue (one of unknown outcome)
 * removed.
 *
 * @param order the linearization; empty if there is none with these guesses
 * @param blockingValues the values that prevent a linearization
 * @param deadline the event by which at least one blocking value must be removed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record OrderAttempt(Optional<int[]> order, int[] blockingValues, int deadline) {
  static OrderAttempt succeeded(int[] order) {
    return new OrderAttempt(Optional.of(order), new int[0], 0);
  }

  static OrderAttempt failed(int[] blockingValues, int deadline) {
    return new OrderAttempt(Optional.empty(), blockingValues, deadline);
  }
}
