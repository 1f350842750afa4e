package minos.check.online;

import java.util.List;
import java.util.Set;

/** The result of checking a segment of an object's history. */
sealed interface SegmentResult<S> {
  /**
   * The segment is linearizable.
   *
   * @param endStates the possible end states; at least one, unless no more events follow
   * @param applied the invocation indices of indeterminate operations that certainly took effect
   * @param observesState whether some operation observed the state
   */
  record Passed<S>(
      List<SegmentBoundaryState<S>> endStates, Set<Long> applied, boolean observesState)
      implements SegmentResult<S> {}

  /** The segment is not linearizable. */
  record Violated<S>(LinearizabilityViolation violation) implements SegmentResult<S> {}

  /** Checking the segment would take too long. */
  record TooHard<S>(String why) implements SegmentResult<S> {}

  /** The segment could not be checked. */
  record NotChecked<S>(String why) implements SegmentResult<S> {}
}
