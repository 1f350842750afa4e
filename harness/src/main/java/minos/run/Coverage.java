package minos.run;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.ToLongFunction;
import minos.fault.FaultRecord;

/**
 * What the clients of a run have tested.
 *
 * @param nodes successful operations of each node, in the order of the cluster; empty if clients do
 *     not tell which node answered
 * @param total those of all nodes
 * @param leaderChanges how often another node became leader; empty if no leader was ever known
 * @param isRouted whether the run sent operations to every node
 */
public record Coverage(
    Map<String, Successes> nodes, Successes total, OptionalInt leaderChanges, boolean isRouted) {
  public static final Coverage NONE =
      new Coverage(Map.of(), Successes.NONE, OptionalInt.empty(), false);

  /** Numbers of successful operations; those that both read and change count as changes. */
  public record Successes(long reads, long changes) {
    static final Successes NONE = new Successes(0, 0);

    public Successes plus(Successes other) {
      return new Successes(reads + other.reads, changes + other.changes);
    }
  }

  /**
   * @param successes by the name of the node; others count only for the total
   */
  public static Coverage of(
      List<String> names,
      Map<String, Successes> successes,
      OptionalInt leaderChanges,
      boolean isRouted) {
    Map<String, Successes> nodes = new LinkedHashMap<>();
    if (names.stream().anyMatch(successes::containsKey)) {
      names.forEach(name -> nodes.put(name, successes.getOrDefault(name, Successes.NONE)));
    }
    Successes total = successes.values().stream().reduce(Successes.NONE, Successes::plus);
    return new Coverage(nodes, total, leaderChanges, isRouted);
  }

  /** What the run has left untested although it tried, one sentence each. */
  public List<String> advice(List<FaultRecord> faults) {
    List<String> advice = new ArrayList<>();
    if (isRouted) {
      List<String> withoutReads = without(Successes::reads);
      List<String> withoutChanges = without(Successes::changes);
      if (withoutReads.equals(withoutChanges)) {
        never(withoutReads, "answered a read or a change").ifPresent(advice::add);
      } else {
        never(withoutReads, "answered a read").ifPresent(advice::add);
        never(withoutChanges, "acknowledged a change").ifPresent(advice::add);
      }
    }
    boolean hitLeader =
        faults.stream()
            .anyMatch(fault ->
                fault.effective()
                    && fault.service().leavesMajority()
                    && fault.label().matches(".*-leader(@.*)?"));
    if (hitLeader && leaderChanges.equals(OptionalInt.of(0))) {
      advice.add(
          "No other node took over from the leader; if the store has a failover, raise"
              + " --fault-interval.");
    }
    return advice;
  }

  /** The nodes that had no such success although others had. */
  private List<String> without(ToLongFunction<Successes> count) {
    return nodes.entrySet().stream()
        .filter(node -> count.applyAsLong(total) > 0 && count.applyAsLong(node.getValue()) == 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  private static Optional<String> never(List<String> idle, String what) {
    if (idle.isEmpty()) {
      return Optional.empty();
    }
    String others = String.join(", ", idle.subList(0, idle.size() - 1));
    return Optional.of(
        "%s%s never %s.".formatted(others.isEmpty() ? "" : others + " and ", idle.getLast(), what));
  }
}
