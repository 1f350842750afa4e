package minos.report.html.trace;

import java.util.List;
import java.util.Set;
import minos.report.picture.OperationSpan;

/**
 * The subject of a trace page.
 *
 * @param reasons why the run did not pass, in whole sentences
 * @param core the operations of the contradiction, ordered by start time; empty if there is none
 * @param refusedIndices the indices of the operations that fit no order
 * @param from the earliest time to draw, in nanoseconds since the run began
 * @param to the latest time to draw
 */
public record TraceFocus(
    List<String> reasons, List<OperationSpan> core, Set<Long> refusedIndices, long from, long to) {
  public TraceFocus {
    reasons = List.copyOf(reasons);
    core = List.copyOf(core);
    refusedIndices = Set.copyOf(refusedIndices);
  }

  boolean contains(long nanos) {
    return nanos >= from && nanos <= to;
  }

  boolean isCore(OperationSpan span) {
    return core.stream().anyMatch(it -> it.index() == span.index());
  }

  /**
   * The moment at which the contradiction was complete; without a contradiction, the start of the
   * drawn part.
   */
  public long focusNanos() {
    return core.stream().mapToLong(OperationSpan::lastKnownTime).max().orElse(from);
  }
}
