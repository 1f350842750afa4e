package minos.check.anomaly.serial;

import java.util.Arrays;

/**
 * Linked lists of the steps (reads and writes) of the transactions that {@link SerialOrderSearch}
 * has not yet put in its order. Each step is in at most one list. Removing a step and undoing the
 * removal take constant time (Knuth's dancing links).
 */
final class OpenSteps {
  private final int stepCount;

  /**
   * The links of the circular lists: an entry for each step, followed by a sentinel for each list.
   */
  private final int[] next;

  private final int[] previous;

  OpenSteps(int stepCount, int listCount) {
    this.stepCount = stepCount;
    next = new int[stepCount + listCount];
    previous = new int[stepCount + listCount];
    Arrays.setAll(next, at -> at);
    Arrays.setAll(previous, at -> at);
  }

  /** Adds a step at the end of a list. */
  void add(int list, int step) {
    int sentinel = stepCount + list;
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
    return next[stepCount + list];
  }

  int after(int step) {
    return next[step];
  }

  /** Whether the index is a step, and not the sentinel at the end of a list. */
  boolean isStep(int step) {
    return step < stepCount;
  }
}
