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
  private final SortedSet<String> broken = new TreeSet<>();

  private final SortedSet<String> away = new TreeSet<>();

  DataLossLimit(Supplier<Roles> roles) {
    this.roles = roles;
  }

  /**
   * Returns those of the wanted nodes that may lose data. If none may, returns a node that has
   * already lost data.
   */
  List<String> allowLoss(List<String> wanted) {
    List<String> losing = within(wanted);
    broken.addAll(losing);
    return losing;
  }

  /**
   * Returns those of the wanted nodes that may be removed from the cluster before {@link
   * #allRejoined()} is called.
   */
  List<String> allowRemoval(List<String> wanted) {
    List<String> leaving = broken.isEmpty() ? wanted : within(wanted);
    away.addAll(leaving);
    return leaving;
  }

  void allRejoined() {
    away.clear();
  }

  private List<String> within(List<String> wanted) {
    Set<String> missed = new TreeSet<>(broken);
    missed.addAll(away);
    List<String> chosen = new ArrayList<>();
    for (String node : wanted) {
      List<String> peers = roles.get().of(node).nodes();
      if (missed.contains(node)
          || peers.stream().filter(missed::contains).count() < (peers.size() - 1) / 2) {
        missed.add(node);
        chosen.add(node);
      }
    }
    return chosen.isEmpty()
        ? missed.stream()
            .filter(roles.get().of(wanted.getFirst()).nodes()::contains)
            .limit(1)
            .toList()
        : chosen;
  }
}
