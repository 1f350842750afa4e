package minos.fault.target;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.cluster.Roles;
import minos.generate.Seed;

/**
 * Chooses the nodes that a fault hits from those that are in the required state.
 *
 * @param role to which the fault is confined; empty for all roles that faults hit
 */
public record TargetChooser(
    Cluster cluster, Roles roles, List<String> leaders, Optional<String> role) {
  /**
   * Chooses among the nodes that can have the fault. A chosen node that cannot is replaced by one
   * that can, if there is one, and the notes say so. Empty if all are down.
   *
   * @param taken nodes that cannot have it in any state
   */
  public TargetNodes.Choice choose(
      TargetNodes targets, Seed seed, RequiredState required, Set<String> taken)
      throws FaultNotInjected {
    TargetNodes.Choice chosen =
        targets.choose(names(), leaders.stream().filter(names()::contains).toList(), seed);
    List<String> unfit = new ArrayList<>();
    List<String> spare = new ArrayList<>();
    for (Node node : cluster.nodes().stream().filter(it -> names().contains(it.name())).toList()) {
      boolean fit =
          (required == RequiredState.ANY || required.allows(node.state()))
              && !taken.contains(node.name());
      if (!fit && chosen.nodes().contains(node.name())) {
        unfit.add(node.name());
      } else if (fit && !chosen.nodes().contains(node.name())) {
        spare.add(node.name());
      }
    }
    if (unfit.isEmpty()) {
      return chosen;
    }
    if (targets == AutomaticTargetNodes.FOLLOWER) {
      leaders.stream().findFirst().ifPresent(spare::remove);
    }
    List<String> instead =
        targets instanceof ExplicitTargetNodes
            ? List.of()
            : seed.child("instead").shuffle(spare).stream().limit(unfit.size()).toList();
    List<String> notes = new ArrayList<>(chosen.notes());
    notes.add(
        "not applicable to %s (%s); %s"
            .formatted(
                String.join(", ", unfit),
                taken.containsAll(unfit) ? "already has such a fault" : "not running",
                instead.isEmpty()
                    ? "no other node was chosen"
                    : String.join(", ", instead) + " instead"));
    List<String> hit =
        names().stream()
            .filter(name ->
                instead.contains(name) || (chosen.nodes().contains(name) && !unfit.contains(name)))
            .toList();
    return new TargetNodes.Choice(hit, notes);
  }

  /** The state that a node must be in to have a fault. */
  public enum RequiredState {
    /** The node is running and responds. */
    RUNNING,
    /** The process of the node is running or paused. */
    UP,
    ANY;

    boolean allows(State state) {
      return switch (this) {
        case RUNNING -> state == State.RUNNING;
        case UP -> !state.isGone();
        case ANY -> true;
      };
    }
  }

  public Grudge choose(PartitionShape cut, Seed seed) {
    List<String> linked = RolePartitions.linked(roles);
    if (cut instanceof ExplicitTargetNodes) {
      return cut.grudge(linked, leaders, seed);
    }
    if (role.isPresent() && !cut.cuts(names().size())) {
      return new ExplicitTargetNodes(
              List.of(leaders.isEmpty() ? seed.pick(names()) : leaders.getFirst()))
          .grudge(linked, leaders, seed);
    }
    return RolePartitions.extended(cut.grudge(names(), leaders, seed), names(), roles);
  }

  private List<String> names() {
    return roles.nodes(it -> role.map(it.name()::equals).orElse(it.isHit()));
  }
}
