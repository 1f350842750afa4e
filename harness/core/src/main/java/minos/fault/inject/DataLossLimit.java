package minos.fault.inject;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import minos.cluster.Roles;

/**
 * Limits data loss in a run to a minority of each role, since no store survives losing a majority.
 * Removed members count too, since a smaller cluster tolerates fewer losses.
 */
final class DataLossLimit {
  private final Supplier<Roles> roles;

  /**
   * The nodes that have lost data; they count until the run ends, since Minos cannot tell when they
   * have caught up.
   */
  private final SortedSet<String> nodesWithLoss = new TreeSet<>();

  private final SortedSet<String> removedNodes = new TreeSet<>();

  DataLossLimit(Supplier<Roles> roles) {
    this.roles = roles;
  }

  /**
   * Returns the requested nodes that fit within the limit, and counts them. If none fits, returns a
   * node that is already counted.
   */
  List<String> allowLoss(List<String> requested) {
    List<String> allowed = withinLimit(requested);
    nodesWithLoss.addAll(allowed);
    return allowed;
  }

  /**
   * Returns the requested nodes that may be removed; they count until {@link #markAllRejoined()}.
   */
  List<String> allowRemoval(List<String> requested) {
    List<String> allowed = nodesWithLoss.isEmpty() ? requested : withinLimit(requested);
    removedNodes.addAll(allowed);
    return allowed;
  }

  void markAllRejoined() {
    removedNodes.clear();
  }

  private List<String> withinLimit(List<String> requested) {
    Set<String> countedNodes = new TreeSet<>(nodesWithLoss);
    countedNodes.addAll(removedNodes);
    List<String> chosen = new ArrayList<>();
    for (String node : requested) {
      List<String> peers = roles.get().roleOf(node).nodes();
      if (countedNodes.contains(node)
          || peers.stream().filter(countedNodes::contains).count() < (peers.size() - 1) / 2) {
        countedNodes.add(node);
        chosen.add(node);
      }
    }
    return chosen.isEmpty()
        ? countedNodes.stream()
            .filter(roles.get().roleOf(requested.getFirst()).nodes()::contains)
            .limit(1)
            .toList()
        : chosen;
  }
}
