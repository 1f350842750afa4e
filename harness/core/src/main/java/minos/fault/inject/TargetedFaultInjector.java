package minos.fault.inject;

import java.util.List;
import minos.cluster.FaultNotInjected;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.generate.Seed;

/** Injects faults of some types into the nodes that are chosen for them. */
interface TargetedFaultInjector {
  /**
   * Draws a fault's parameters for the chosen nodes, and injects it.
   *
   * @param nodes at least one
   * @param active the other active faults
   */
  default FaultOutcome inject(FaultType type, List<String> nodes, ActiveFaults active, Seed seed)
      throws FaultNotInjected {
    return injectResolved(type, new FaultValue.Nodes(nodes), active);
  }

  /** Injects a fault whose nodes and amounts are already chosen, for example by an earlier run. */
  FaultOutcome injectResolved(FaultType type, FaultValue value, ActiveFaults active);
}
