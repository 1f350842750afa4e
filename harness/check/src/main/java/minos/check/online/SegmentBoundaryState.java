package minos.check.online;

import java.util.Set;

/**
 * A possible state of an object at a given event; from it, later operations can be checked without
 * the earlier ones. Operations are named by the index of their invocation.
 *
 * @param settled operations open at the cut that may return, see {@link
 *     minos.check.search.ResumeState}
 * @param used operations that are done: of unknown outcome, or open at the cut
 * @param <S> the model's state
 */
record SegmentBoundaryState<S>(S state, Set<Long> settled, Set<Long> used) {

  /** Creates a state without open operations. */
  static <S> SegmentBoundaryState<S> idle(S state) {
    return new SegmentBoundaryState<>(state, Set.of(), Set.of());
  }
}
