package minos.report.html.trace;

import java.util.List;
import java.util.Set;
import minos.report.picture.OperationSpan;

/**
 * What a trace page highlights.
 *
 * @param reasons why the run did not pass, in whole sentences
 * @param contradiction the operations that prove the violation, by start time; may be empty
 * @param illegalIndices the indices of the operations that cannot be linearized
 * @param fromNanos the earliest time to draw, in nanoseconds since the run began
 * @param toNanos the latest time to draw
 */
public record TraceFocus(
    List<String> reasons,
    List<OperationSpan> contradiction,
    Set<Long> illegalIndices,
    long fromNanos,
    long toNanos) {
  public TraceFocus {
    reasons = List.copyOf(reasons);
    contradiction = List.copyOf(contradiction);
    illegalIndices = Set.copyOf(illegalIndices);
  }

  boolean contains(long nanos) {
    return nanos >= fromNanos && nanos <= toNanos;
  }

  boolean isInContradiction(OperationSpan span) {
    return contradiction.stream().anyMatch(it -> it.index() == span.index());
  }

  /**
   * When the contradiction's last operation ended; {@code fromNanos} if there is no contradiction.
   */
  public long contradictionEndNanos() {
    return contradiction.stream().mapToLong(OperationSpan::lastKnownTime).max().orElse(fromNanos);
  }
}
