package minos.fault.inject;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import minos.cluster.Roles;

/**
 * Limits the nodes that lose data in a run, by any fault, to a minority of each role: no store
 * survives the loss of a majority. Removed nodes count as well, since fewer voters can bear fewer
 * losses.
 */
final class DataLossLimit {
  private final Supplier<Roles> roles;

  /**
   * The nodes that have lost data; they count until the end of the run, since nobody can tell when
   * they have caught up.
   */
  private final SortedSet<String> nodesWithLoss = new TreeSet<>();

  private final SortedSet<String> removedNodes = new TreeSet<>();

  DataLossLimit(Supplier<Roles> roles) {
    this.roles = roles;
  }

  /**
   * Returns the wanted nodes that may lose data, and counts them against the limit. If none may,
   * returns a node that already counts.
   */
  List<String> allowLoss(List<String> wanted) {
    List<String> losing = withinLimit(wanted);
    nodesWithLoss.addAll(losing);
    return losing;
  }

  /**
   * Returns those of the wanted nodes that may be removed from the cluster before {@link
   * #markAllRejoined()} is called.
   */
  List<String> allowRemoval(List<String> wanted) {
    List<String> leaving = nodesWithLoss.isEmpty() ? wanted : withinLimit(wanted);
    removedNodes.addAll(leaving);
    return leaving;
  }

  void markAllRejoined() {
    removedNodes.clear();
  }

  private List<String> withinLimit(List<String> wanted) {
    Set<String> countedNodes = new TreeSet<>(nodesWithLoss);
    countedNodes.addAll(removedNodes);
    List<String> chosen = new ArrayList<>();
    for (String node : wanted) {
      List<String> peers = roles.get().roleOf(node).nodes();
      if (countedNodes.contains(node)
          || peers.stream().filter(countedNodes::contains).count() < (peers.size() - 1) / 2) {
        countedNodes.add(node);
        chosen.add(node);
      }
    }
    return chosen.isEmpty()
        ? countedNodes.stream()
            .filter(roles.get().roleOf(wanted.getFirst()).nodes()::contains)
            .limit(1)
            .toList()
        : chosen;
  }
}
