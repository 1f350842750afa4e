package minos.report.html.trace;

import java.util.List;
import java.util.Set;
import minos.report.picture.OperationSpan;

/**
 * What a trace page is about.
 *
 * @param reasons why the run did not pass, in whole sentences
 * @param core operations of the contradiction, ordered by start time; empty without one
 * @param refused indices of those that fit no order
 * @param from nanoseconds since the run began; nothing earlier is drawn
 * @param to nothing later is drawn
 */
public record TraceFocus(
    List<String> reasons, List<OperationSpan> core, Set<Long> refused, long from, long to) {
  public TraceFocus {
    reasons = List.copyOf(reasons);
    core = List.copyOf(core);
    refused = Set.copyOf(refused);
  }

  boolean holds(long nanos) {
    return nanos >= from && nanos <= to;
  }

  boolean isCore(OperationSpan span) {
    return core.stream().anyMatch(one -> one.index() == span.index());
  }

  /**
   * The moment at which the contradiction was complete; without a contradiction, the start of the
   * drawn part.
   */
  public long moment() {
    return core.stream().mapToLong(OperationSpan::lastKnownTime).max().orElse(from);
  }
}
