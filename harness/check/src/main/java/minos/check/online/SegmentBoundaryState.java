package minos.check.online;

import java.util.Set;

/**
 * A possible state of an object at a segment boundary; checking can resume from here. Operations
 * are identified by invocation index.
 *
 * @param settled open operations that need not be linearized later: those that already are, and
 *     writes that may have been overwritten before any read; see {@link
 *     minos.check.search.ResumeState}
 * @param linearized open or indeterminate operations that are already linearized
 * @param <S> the model's state
 */
record SegmentBoundaryState<S>(S state, Set<Long> settled, Set<Long> linearized) {

  /** Creates a state without open operations. */
  static <S> SegmentBoundaryState<S> quiescent(S state) {
    return new SegmentBoundaryState<>(state, Set.of(), Set.of());
  }
}
