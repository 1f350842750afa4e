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
 * Describes which fault accompanied a violation, and the role of the node involved. The same bug
 * usually gives the same description.
 */
public final class ViolationCircumstances {
  /**
   * Fault families, the most harmful first. Partitions rank low because they merely expose the
   * damage from other faults.
   */
  private static final List<String> FAMILIES_BY_SEVERITY =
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

  /**
   * Returns a phrase such as {@code after kill, at the leader}; omits the role if no leader is
   * known.
   */
  public static String describe(
      Contradiction contradiction, List<FaultPeriod> faults, List<NodeStates> nodes) {
    boolean hasEarlierFault =
        faults.stream()
            .anyMatch(period -> period.proven() && period.overlaps(0, contradiction.startNanos()));
    String fault =
        faults.stream()
            .filter(period ->
                period.proven()
                    && period.overlaps(contradiction.startNanos(), contradiction.endNanos()))
            .map(FaultPeriod::family)
            .min(Comparator.comparingInt(ViolationCircumstances::severityRank))
            .map("after "::concat)
            .orElse(hasEarlierFault ? "after earlier faults" : "without a fault");
    return contradiction.operations().stream()
        .filter(operation ->
            operation.index() == contradiction.illegalIndex() && !operation.node().isEmpty())
        .findFirst()
        .flatMap(operation -> role(operation.node(), operation.lastKnownTime(), nodes))
        .map(role -> fault + ", at " + role)
        .orElse(fault);
  }

  private static int severityRank(String family) {
    int rank = FAMILIES_BY_SEVERITY.indexOf(family);
    return rank < 0 ? FAMILIES_BY_SEVERITY.size() : rank;
  }

  private static Optional<String> role(String node, long nanos, List<NodeStates> nodes) {
    Map<String, StatePeriod> lastLeaderships = new HashMap<>();
    nodes.forEach(states ->
        states.periods().stream()
            .filter(
                period -> period.state() == NodeStates.State.LEADS && period.fromNanos() <= nanos)
            .max(Comparator.comparingLong(StatePeriod::fromNanos))
            .ifPresent(period -> lastLeaderships.put(states.node(), period)));
    if (lastLeaderships.isEmpty()) {
      return Optional.empty();
    }
    StatePeriod leadership = lastLeaderships.get(node);
    if (leadership == null || leadership.toNanos() < nanos) {
      return Optional.of("a follower");
    }
    boolean hasNewerLeader =
        lastLeaderships.values().stream()
            .anyMatch(other -> other.fromNanos() > leadership.fromNanos());
    return Optional.of(hasNewerLeader ? "a deposed leader" : "the leader");
  }
}
