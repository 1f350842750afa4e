package minos.cluster.capability;

import java.util.OptionalInt;

/** How many nodes a system can have. */
public interface NodeCounts {
  /**
   * Whether the nodes form a cluster. If not, each node is a store of its own, and only one is
   * started by default.
   */
  default boolean hasPeers() {
    return true;
  }

  /**
   * Whether the store is known to need a majority of its nodes, so that an even number of them
   * tolerates no more failures than one node fewer.
   */
  default boolean needsMajority() {
    return false;
  }

  /** The number in the name of the first node: 1 for {@code n1}. */
  default int firstNode() {
    return 1;
  }

  /** The smallest number of nodes with which the store starts. */
  default int minNodes() {
    return 1;
  }

  /** The number of nodes if the program of the user defines them; empty if any number works. */
  default OptionalInt definedNodes() {
    return OptionalInt.empty();
  }
}
