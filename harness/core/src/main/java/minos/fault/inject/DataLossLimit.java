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
 * Removed members count too, since a smaller cluster tolerates fewer losses. To reserve a node is
 * to count it against this limit.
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
   * Reserves and returns the requested nodes that may lose data within the limit. If none may,
   * returns a previously reserved node of the same role instead, if there is one.
   */
  List<String> reserveNodesThatMayLoseData(List<String> requested) {
    List<String> allowed = withinLimit(requested);
    nodesWithLoss.addAll(allowed);
    return allowed;
  }

  /**
   * Reserves and returns the requested nodes that may be removed; {@link #markAllRejoined()}
   * releases them. Removals are limited only once some node has lost data.
   */
  List<String> reserveRemoval(List<String> requested) {
    List<String> allowed = nodesWithLoss.isEmpty() ? requested : withinLimit(requested);
    removedNodes.addAll(allowed);
    return allowed;
  }

  void markAllRejoined() {
    removedNodes.clear();
  }

  private List<String> withinLimit(List<String> requested) {
    Set<String> reservedNodes = new TreeSet<>(nodesWithLoss);
    reservedNodes.addAll(removedNodes);
    List<String> chosen = new ArrayList<>();
    for (String node : requested) {
      List<String> roleNodes = roles.get().roleOf(node).nodes();
      long reservedInRole = roleNodes.stream().filter(reservedNodes::contains).count();
      int largestMinority = (roleNodes.size() - 1) / 2;
      if (reservedNodes.contains(node) || reservedInRole < largestMinority) {
        reservedNodes.add(node);
        chosen.add(node);
      }
    }
    if (!chosen.isEmpty()) {
      return List.copyOf(chosen);
    }
    List<String> sameRoleNodes = roles.get().roleOf(requested.getFirst()).nodes();
    return reservedNodes.stream().filter(sameRoleNodes::contains).limit(1).toList();
  }
}
