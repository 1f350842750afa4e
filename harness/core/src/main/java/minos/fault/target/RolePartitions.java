package minos.fault.target;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import minos.cluster.Grudge;
import minos.cluster.NodeRole;
import minos.cluster.Roles;

/** Extends a partition among the nodes of one role to the whole cluster. */
public final class RolePartitions {
  private RolePartitions() {}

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
  public static Grudge extendToCluster(Grudge roleGrudge, List<String> roleNodes, Roles roles) {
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
