package minos.report.run;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.report.FaultPeriod;
import minos.report.picture.Contradiction;
import minos.report.run.NodeStates.StatePeriod;

/**
 * Says under which fault, and at a node of which role, a contradiction arose. The same bug mostly
 * gives the same words.
 */
public final class ViolationCircumstances {
  /**
   * Families of faults, those first that can do the most harm; a partition is only the means by
   * which others show.
   */
  private static final List<String> GRAVEST_FIRST =
      List.of(
          "wipe",
          "disk",
          "power-loss",
          "crash",
          "members",
          "upgrade",
          "kill",
          "stop",
          "pause",
          "partition",
          "clock",
          "packets");

  private ViolationCircumstances() {}

  /** Such as {@code after kill, at the leader}; without the role if no leader is known. */
  public static String of(
      Contradiction contradiction, List<FaultPeriod> faults, List<NodeStates> nodes) {
    String fault =
        faults.stream()
            .filter(period ->
                period.proven() && period.overlaps(contradiction.from(), contradiction.seenNanos()))
            .map(FaultPeriod::family)
            .min(
                Comparator.comparingInt(family ->
                    Math.floorMod(GRAVEST_FIRST.indexOf(family), GRAVEST_FIRST.size() + 1)))
            .map("after "::concat)
            .orElse("without a fault");
    return contradiction.core().stream()
        .filter(operation ->
            operation.index() == contradiction.refused() && !operation.node().isEmpty())
        .findFirst()
        .flatMap(operation -> role(operation.node(), operation.lastKnownTime(), nodes))
        .map(role -> fault + ", at " + role)
        .orElse(fault);
  }

  private static Optional<String> role(String node, long nanos, List<NodeStates> nodes) {
    Map<String, StatePeriod> latest = new HashMap<>();
    nodes.forEach(states ->
        states.periods().stream()
            .filter(period -> period.state() == NodeStates.State.LEADS && period.from() <= nanos)
            .max(Comparator.comparingLong(StatePeriod::from))
            .ifPresent(period -> latest.put(states.node(), period)));
    if (latest.isEmpty()) {
      return Optional.empty();
    }
    StatePeriod own = latest.get(node);
    if (own == null || own.to() < nanos) {
      return Optional.of("a follower");
    }
    return Optional.of(
        latest.values().stream().anyMatch(other -> other.from() > own.from())
            ? "a deposed leader"
            : "the leader");
  }
}
