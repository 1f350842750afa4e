package minos.fault.target;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.Grudge;
import minos.cluster.NodeRole;
import minos.cluster.Roles;

/** Extends a partition among the nodes of one role to the whole cluster. */
public final class RolePartitions {
  private RolePartitions() {}

  /**
   * Whether a shape cuts off a single node of a role that is too small for it, such as one primary.
   */
  public static boolean isolatesOne(PartitionShape shape) {
    return shape == NamedPartitionShape.ONE || shape == NamedPartitionShape.LEADER;
  }

  /** The nodes whose links partitions cut: all but helpers. */
  public static List<String> linked(Roles roles) {
    return roles.nodes(role -> role.use() != NodeRole.Use.HELPER);
  }

  /**
   * Puts the nodes of all other roles beside the node that has lost the fewest links. So a leader
   * that is cut off from its followers does not reach the coordinators either.
   *
   * @param within the partition among these nodes
   */
  public static Grudge extended(Grudge within, List<String> nodes, Roles roles) {
    List<String> others = linked(roles).stream().filter(node -> !nodes.contains(node)).toList();
    String best =
        Collections.min(
            nodes,
            Comparator.comparingLong(node ->
                nodes.stream()
                    .filter(other -> within.cuts(node, other) || within.cuts(other, node))
                    .count()));
    Map<String, Set<String>> drops = new HashMap<>();
    others.forEach(node -> drops.put(node, within.drops().getOrDefault(best, Set.of())));
    nodes.stream()
        .filter(node -> within.cuts(best, node))
        .forEach(node -> drops.put(node, Set.copyOf(others)));
    return within.and(new Grudge(drops));
  }
}
