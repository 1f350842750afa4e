package minos.fault.target;

import java.util.List;
import minos.generate.Seed;

/** A rule for choosing the nodes that a fault hits. */
public sealed interface TargetNodes extends FaultTarget
    permits AutomaticTargetNodes, ExplicitTargetNodes {
  /**
   * The chosen nodes.
   *
   * @param nodes in cluster order
   * @param notes remarks on the choice, for the fault's evidence
   */
  record Choice(List<String> nodes, List<String> notes) {}

  /** Whether the rule selects any node in a cluster of this size. */
  boolean appliesToClusterSize(int nodeCount);

  /** The largest number of nodes that the rule selects. */
  int targetCountMax(int nodeCount);

  /**
   * Chooses nodes.
   *
   * @param primaries nodes that claim to be leader, the newest first; empty unless {@link
   *     #needsLeader()}
   */
  Choice choose(List<String> nodes, List<String> primaries, Seed seed);
}
