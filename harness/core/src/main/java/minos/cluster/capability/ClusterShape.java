package minos.cluster.capability;

import java.util.OptionalInt;

/** How many nodes a store can have, and how they are named. */
public interface ClusterShape {
  /**
   * Whether the nodes form a cluster. If not, each node is a store of its own, and only one is
   * started by default.
   */
  default boolean hasPeers() {
    return true;
  }

  /**
   * Whether the store is known to need a majority quorum, so that 2n nodes tolerate no more
   * failures than 2n - 1.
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

  /** The node count, if the user's program fixes it; empty if any count works. */
  default OptionalInt definedNodes() {
    return OptionalInt.empty();
  }
}
