package minos.report.run;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import minos.check.proof.Reason;
import minos.report.FaultPeriod;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;
import org.jspecify.annotations.Nullable;

/**
 * The operations, faults and node states that a report's charts show.
 *
 * @param spans client operations, ordered by start time
 * @param faultPeriods the faults, ordered by request time
 * @param nodes the states of each node
 * @param clientCount the number of clients, or 0 if unknown; after an unknown outcome, process p
 *     continues as process p + clientCount
 * @param failingSinceNanos the start of a failure other than a consistency violation, such as a
 *     crash
 */
public record Timeline(
    List<OperationSpan> spans,
    Optional<Contradiction> contradiction,
    List<FaultPeriod> faultPeriods,
    List<NodeStates> nodes,
    int clientCount,
    OptionalLong failingSinceNanos) {

  /**
   * The time at which the last operation or fault ended, in nanoseconds since the run began; at
   * least 1.
   */
  public long endNanos() {
    long lastOperationEnd =
        spans.stream().mapToLong(OperationSpan::lastKnownTime).reduce(1, Math::max);
    return faultPeriods.stream().mapToLong(FaultPeriod::to).reduce(lastOperationEnd, Math::max);
  }

  public List<OperationSpan> spansOf(@Nullable Object key) {
    return spans.stream().filter(span -> Objects.equals(span.invocation().key(), key)).toList();
  }

  /**
   * Lists the faults active during the non-linearizable operation, then those that were healed
   * shortly before it, from {@link Story#startNanos} on.
   */
  public String describeFaultsAround(Contradiction violation) {
    long illegalStartNanos =
        violation.operations().stream()
            .filter(span -> span.index() == violation.illegalIndex())
            .mapToLong(OperationSpan::startTime)
            .findFirst()
            .orElse(violation.startNanos());
    List<String> active = new ArrayList<>();
    List<String> healed = new ArrayList<>();
    for (FaultPeriod fault : faultPeriods) {
      if (fault.overlaps(Story.startNanos(violation), violation.endNanos())) {
        // from() is when the fault was proven, but it may have taken effect since its request. So
        // if the proof came after the violation, show the time of the request, too.
        String requestNote =
            fault.from() > violation.endNanos()
                ? ", requested at " + formatSeconds(fault.requestedNanos())
                : "";
        List<String> group = fault.to() < illegalStartNanos ? healed : active;
        group.add(labelWithTimes(fault) + requestNote);
      }
    }
    String activeText =
        active.isEmpty() ? "no fault was active" : "active faults: " + String.join("; ", active);
    return activeText + (healed.isEmpty() ? "" : "; healed before: " + String.join("; ", healed));
  }

  /** Formats a fault with its times: {@code kill-one n2 (1.000 s to 2.500 s)}. */
  public static String labelWithTimes(FaultPeriod fault) {
    return "%s (%s to %s)"
        .formatted(fault.label(), formatSeconds(fault.from()), formatSeconds(fault.to()));
  }

  /** A checker's sentence with the times of operations instead of their indices. */
  public String formatWithTimes(Reason sentence) {
    return new OperationTimes(spans).format(sentence);
  }
}
