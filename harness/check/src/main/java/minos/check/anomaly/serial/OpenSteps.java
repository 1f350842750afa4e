package minos.check.anomaly.serial;

import java.util.Arrays;

/**
 * Lists of steps whose transactions are not placed yet. Each step is in one list at most. Steps can
 * be removed, and put back in reverse order, in constant time (Knuth's dancing links).
 */
final class OpenSteps {
  private final int steps;

  /**
   * The links of the circular lists: an entry for each step, followed by a sentinel for each list.
   */
  private final int[] next;

  private final int[] previous;

  OpenSteps(int steps, int lists) {
    this.steps = steps;
    next = new int[steps + lists];
    previous = new int[steps + lists];
    Arrays.setAll(next, at -> at);
    Arrays.setAll(previous, at -> at);
  }

  /** Adds a step at the end of a list. */
  void add(int list, int step) {
    int sentinel = steps + list;
    next[step] = sentinel;
    previous[step] = previous[sentinel];
    restore(step);
  }

  void remove(int step) {
    next[previous[step]] = next[step];
    previous[next[step]] = previous[step];
  }

  /** Puts back the step that was removed last. */
  void restore(int step) {
    next[previous[step]] = step;
    previous[next[step]] = step;
  }

  /** The first step of a list, or the sentinel if the list is empty; test with {@link #isStep}. */
  int first(int list) {
    return next[steps + list];
  }

  int after(int step) {
    return next[step];
  }

  /** Whether the index is a step, and not the sentinel at the end of a list. */
  boolean isStep(int step) {
    return step < steps;
  }
}
