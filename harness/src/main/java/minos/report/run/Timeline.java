package minos.report.run;

import static minos.report.picture.OperationSpan.seconds;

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
 * What a page shows over time: the operations of a run or of a recorded history, and what is known
 * of faults and nodes.
 *
 * @param spans client operations, ordered by start time
 * @param faultPeriods the faults, ordered by request time
 * @param nodes the states of each node
 * @param clients number of clients: after an unknown outcome, a client continues as the process
 *     whose number is higher by this much; 0 if unknown
 * @param failingSince when the store began to fail without a wrong answer
 */
public record Timeline(
    List<OperationSpan> spans,
    Optional<Contradiction> contradiction,
    List<FaultPeriod> faultPeriods,
    List<NodeStates> nodes,
    int clients,
    OptionalLong failingSince) {

  /** The time at which the last operation or fault ended, in nanoseconds since the run began. */
  public long end() {
    long ofSpans = spans.stream().mapToLong(OperationSpan::lastKnownTime).reduce(1, Math::max);
    return faultPeriods.stream().mapToLong(FaultPeriod::to).reduce(ofSpans, Math::max);
  }

  public List<OperationSpan> spansOf(@Nullable Object key) {
    return spans.stream().filter(span -> Objects.equals(span.invoked().key(), key)).toList();
  }

  /**
   * Names the faults that were active when the operation that fits no order ran, and apart from
   * them those that had come and gone since shortly before the contradiction began.
   */
  public String faultsAround(Contradiction found) {
    long refused =
        found.core().stream()
            .filter(span -> span.index() == found.refused())
            .mapToLong(OperationSpan::from)
            .findFirst()
            .orElse(found.from());
    List<String> active = new ArrayList<>();
    List<String> healed = new ArrayList<>();
    for (FaultPeriod fault : faultPeriods) {
      if (fault.overlaps(Story.start(found), found.seenNanos())) {
        // A fault may take effect before it is proven.
        String early =
            fault.from() > found.seenNanos() ? ", requested at " + seconds(fault.requested()) : "";
        (fault.to() < refused ? healed : active).add(withTimes(fault) + early);
      }
    }
    return (active.isEmpty()
            ? "no fault was active"
            : "active faults: " + String.join("; ", active))
        + (healed.isEmpty() ? "" : "; healed before: " + String.join("; ", healed));
  }

  /** Such as {@code kill-one n2 (1.000 s to 2.500 s)}. */
  public static String withTimes(FaultPeriod fault) {
    return "%s (%s to %s)".formatted(fault.label(), seconds(fault.from()), seconds(fault.to()));
  }

  /** A checker's sentence with the times of operations instead of their indices. */
  public String timed(Reason sentence) {
    return new OperationTimes(spans).text(sentence);
  }
}
