package minos.fault.target;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import minos.cluster.Grudge;
import minos.generate.Seed;

/**
 * How a partition splits the network: a pure function from nodes and a seed to a {@link Grudge}.
 */
public sealed interface PartitionShape extends FaultTarget
    permits NamedPartitionShape, ExplicitTargetNodes {
  /** Whether the shape has an effect on this number of nodes. */
  boolean canPartition(int nodeCount);

  /**
   * Returns which nodes drop whose packets.
   *
   * @param nodes all nodes of the cluster; their number must satisfy {@link #canPartition}
   * @param primaries nodes that claim to be leader, the newest first; empty unless {@link
   *     #needsLeader()}
   */
  Grudge grudge(List<String> nodes, List<String> primaries, Seed seed);

  /** Separates the nodes into two groups without a connection between them. */
  static Grudge separateGroups(List<String> left, List<String> right) {
    Map<String, Set<String>> drops = new HashMap<>();
    left.forEach(node -> drops.put(node, new TreeSet<>(right)));
    right.forEach(node -> drops.put(node, new TreeSet<>(left)));
    return new Grudge(drops);
  }
}
