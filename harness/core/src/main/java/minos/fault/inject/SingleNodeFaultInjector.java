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
   * @param how as drawn, or as it was applied in an earlier run
   * @throws FaultNotInjected if it provably did not take effect
   */
  Injected inject(Node node, NodeChange how) throws FaultNotInjected;

  /**
   * Heals the fault. Idempotent.
   *
   * @param still other nodes that keep such a fault, or that must stay down
   * @return evidence that it is healed
   */
  List<String> heal(Node node, Set<String> still) throws FaultNotInjected;

  /**
   * What was done to a node.
   *
   * @param how exactly enough to repeat it
   * @param evidence what was seen
   */
  record Injected(NodeChange how, List<String> evidence, FaultExposure exposure) {
    Injected(NodeChange how, List<String> evidence) {
      this(how, evidence, FaultExposure.FULL);
    }
  }

  /** The lines of evidence, each beginning with the name of its node. */
  static List<String> named(Node node, Evidence evidence) {
    return evidence.observations().stream()
        .map(seen -> seen.startsWith(node.name()) ? seen : node.name() + ": " + seen)
        .toList();
  }
}
