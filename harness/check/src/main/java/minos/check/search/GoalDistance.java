package minos.check.search;

import java.util.Arrays;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;

/**
 * The number of calls of unknown outcome needed to get from each register value to the value that
 * the search needs next.
 */
final class GoalDistance {
  private static final int FAR = Integer.MAX_VALUE;

  private final StateTransitions steps;
  private final CrashedCalls crashed;
  private final int[] distance;
  private int wanted = RegisterTransitions.ANY;
  private boolean isKnown;

  GoalDistance(StateTransitions steps, SearchMoves moves) {
    this.steps = steps;
    crashed = moves.crashed();
    distance = new int[steps instanceof RegisterTransitions values ? values.values() : 0];
  }

  void aim(int value) {
    wanted = value;
    isKnown = false;
  }

  /** Whether the search needs no particular value. */
  boolean isOpen() {
    return wanted == RegisterTransitions.ANY;
  }

  /** Whether a call of this kind leaves the value that the search needs. */
  boolean leads(int kind) {
    return !isOpen() && steps instanceof RegisterTransitions values && values.left(kind) == wanted;
  }

  /**
   * Whether a call of this kind brings a register nearer to the value that the search needs; always
   * true for other objects.
   */
  boolean isNearer(int state, int kind) {
    if (!(steps instanceof RegisterTransitions values)) {
      return true;
    }
    if (isOpen()) {
      return false;
    }
    if (!isKnown) {
      measure(values);
      isKnown = true;
    }
    return distance[values.left(kind)] < distance[state];
  }

  private void measure(RegisterTransitions values) {
    Arrays.fill(distance, FAR);
    distance[wanted] = 0;
    for (boolean more = true; more; ) {
      more = false;
      for (int i = 0; i < crashed.worthTrying(); i++) {
        int kind = crashed.worthTrying(i);
        int found = values.found(kind);
        int left = distance[values.left(kind)];
        if (found != RegisterTransitions.ANY && left != FAR && left + 1 < distance[found]) {
          distance[found] = left + 1;
          more = true;
        }
      }
    }
  }
}
