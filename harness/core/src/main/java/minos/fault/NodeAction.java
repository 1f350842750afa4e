package minos.fault;

import minos.cluster.FaultNotInjected;
import minos.cluster.Node;

/** A change of the process of one node. */
public interface NodeAction {
  void applyTo(Node node) throws FaultNotInjected;
}
