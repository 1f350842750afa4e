package minos.fault.target;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.generate.Seed;

/**
 * Chooses a fault's targets from the nodes in the required state.
 *
 * @param role the role to choose from; empty for all targetable roles
 */
public record TargetChooser(
    Cluster cluster, Roles roles, List<String> leaders, Optional<String> role) {
  /**
   * Chooses the target nodes. An ineligible node is replaced by an eligible node if possible, and
   * the notes record this. The choice is empty if all nodes are down.
   *
   * @param excluded nodes that are ineligible in any state
   */
  public TargetNodes.Choice choose(
      TargetNodes targets, Seed seed, RequiredState required, Set<String> excluded)
      throws FaultNotInjected {
    TargetNodes.Choice chosen =
        targets.choose(
            candidateNames(), leaders.stream().filter(candidateNames()::contains).toList(), seed);
    List<String> ineligible = new ArrayList<>();
    List<String> alternatives = new ArrayList<>();
    for (Node node :
        cluster.nodes().stream().filter(it -> candidateNames().contains(it.name())).toList()) {
      boolean isEligible =
          (required == RequiredState.ANY || required.allows(node.state()))
              && !excluded.contains(node.name());
      boolean isChosen = chosen.nodes().contains(node.name());
      if (isChosen && !isEligible) {
        ineligible.add(node.name());
      } else if (!isChosen && isEligible) {
        alternatives.add(node.name());
      }
    }
    if (ineligible.isEmpty()) {
      return chosen;
    }
    if (targets == AutomaticTargetNodes.FOLLOWER) {
      leaders.stream().findFirst().ifPresent(alternatives::remove);
    }
    List<String> replacements =
        targets instanceof ExplicitTargetNodes
            ? List.of()
            : seed.child("instead").shuffle(alternatives).stream()
                .limit(ineligible.size())
                .toList();
    List<String> notes = new ArrayList<>(chosen.notes());
    notes.add(
        "not applicable to %s (%s); %s"
            .formatted(
                String.join(", ", ineligible),
                excluded.containsAll(ineligible) ? "already has such a fault" : "not running",
                replacements.isEmpty()
                    ? "no other node was chosen"
                    : String.join(", ", replacements) + " instead"));
    List<String> finalNodes =
        candidateNames().stream()
            .filter(name ->
                replacements.contains(name)
                    || (chosen.nodes().contains(name) && !ineligible.contains(name)))
            .toList();
    return new TargetNodes.Choice(finalNodes, notes);
  }

  /** The state that a node must be in to be a target. */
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

  public Grudge choose(PartitionShape shape, Seed seed) {
    List<String> partitionable = partitionableNodes(roles);
    if (shape instanceof ExplicitTargetNodes) {
      return shape.grudge(partitionable, leaders, seed);
    }
    if (role.isPresent() && !shape.canPartition(candidateNames().size())) {
      // The role is too small to split, so cut one of its nodes off from the whole cluster.
      String isolated = leaders.isEmpty() ? seed.pick(candidateNames()) : leaders.getFirst();
      return new ExplicitTargetNodes(List.of(isolated)).grudge(partitionable, leaders, seed);
    }
    return extendToCluster(shape.grudge(candidateNames(), leaders, seed), candidateNames(), roles);
  }

  private List<String> candidateNames() {
    return roles.nodes(it -> role.isPresent() ? it.name().equals(role.get()) : it.isFaultTarget());
  }

  /** Whether this shape can isolate a single node of a role that is too small to split. */
  public static boolean isolatesOneNode(PartitionShape shape) {
    return shape == NamedPartitionShape.ONE || shape == NamedPartitionShape.LEADER;
  }

  /** The nodes whose links partitions cut: all but helpers, which faults never hit. */
  public static List<String> partitionableNodes(Roles roles) {
    return roles.nodes(role -> role.use() != NodeRole.Use.HELPER);
  }

  /**
   * Puts all other roles on the side of the best-connected node. Example: a leader cut off from its
   * followers is also cut off from the coordinators.
   *
   * @param roleGrudge the partition within the role
   */
  private static Grudge extendToCluster(Grudge roleGrudge, List<String> roleNodes, Roles roles) {
    List<String> otherRoleNodes =
        partitionableNodes(roles).stream().filter(node -> !roleNodes.contains(node)).toList();
    ToLongFunction<String> cutLinkCount =
        node ->
            roleNodes.stream()
                .filter(other -> roleGrudge.cuts(node, other) || roleGrudge.cuts(other, node))
                .count();
    String bestConnected = Collections.min(roleNodes, Comparator.comparingLong(cutLinkCount));
    // For each node, the senders whose packets it drops.
    Map<String, Set<String>> drops = new HashMap<>();
    otherRoleNodes.forEach(
        node -> drops.put(node, roleGrudge.drops().getOrDefault(bestConnected, Set.of())));
    roleNodes.stream()
        .filter(node -> roleGrudge.cuts(bestConnected, node))
        .forEach(node -> drops.put(node, Set.copyOf(otherRoleNodes)));
    return roleGrudge.and(new Grudge(drops));
  }
}
