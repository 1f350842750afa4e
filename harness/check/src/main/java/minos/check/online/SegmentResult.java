package minos.check.online;

import java.util.List;
import java.util.Set;

/** The result of checking a part of an object's history. */
sealed interface SegmentResult<S> {
  /**
   * Some order explains all operations of the part.
   *
   * @param ends states that are possible after it; at least one, unless no more events follow
   * @param applied operations of unknown outcome that certainly took effect, by invocation
   * @param observes whether some operation observed the state
   */
  record Passed<S>(List<SegmentBoundaryState<S>> ends, Set<Long> applied, boolean observes)
      implements SegmentResult<S> {}

  /** No order explains the operations of the part. */
  record Violated<S>(LinearizabilityViolation violation) implements SegmentResult<S> {}

  /** The check of the part would take too long. */
  record TooHard<S>(String why) implements SegmentResult<S> {}

  /** The part could not be checked. */
  record NotChecked<S>(String why) implements SegmentResult<S> {}
}
