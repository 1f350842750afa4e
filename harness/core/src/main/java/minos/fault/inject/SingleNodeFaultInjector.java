package minos.fault.inject;

import java.util.List;
import java.util.Set;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.fault.FaultExposure;
import minos.fault.NodeChange;

/** Injects one kind of fault into a node, and heals it. */
interface SingleNodeFaultInjector {
  /**
   * Injects the fault.
   *
   * @param change what to do to the node, newly drawn at random or replayed from an earlier run
   * @throws FaultNotInjected if the fault provably did not take effect
   */
  Injected inject(Node node, NodeChange change) throws FaultNotInjected;

  /**
   * Heals the fault. Idempotent.
   *
   * @param stillFaulty other nodes on which this kind of fault stays active, or that must stay down
   * @return evidence that it is healed
   */
  List<String> heal(Node node, Set<String> stillFaulty) throws FaultNotInjected;

  /**
   * What was done to a node.
   *
   * @param change the change, precise enough to repeat it
   * @param evidence what was observed
   */
  record Injected(NodeChange change, List<String> evidence, FaultExposure exposure) {
    Injected(NodeChange change, List<String> evidence) {
      this(change, evidence, FaultExposure.FULL);
    }
  }

  /** The lines of evidence, each beginning with the name of its node. */
  static List<String> prefixWithNode(Node node, Evidence evidence) {
    return evidence.observations().stream()
        .map(line -> line.startsWith(node.name()) ? line : node.name() + ": " + line)
        .toList();
  }
}
