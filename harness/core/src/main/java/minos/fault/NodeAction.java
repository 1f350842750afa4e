package minos.fault;

import minos.cluster.FaultNotInjected;
import minos.cluster.Node;

/** An action on one node's process. */
public interface NodeAction {
  void applyTo(Node node) throws FaultNotInjected;
}
