package minos.fault;

/** Properties of a {@link Fault.Family} that schedules, injectors and checks use. */
public enum FamilyTrait {
  /**
   * A run must test this family to pass: partitions, and faults that exist only if the store
   * description defines them.
   */
  REQUIRED,
  /** The faults change the links between nodes, not the nodes. */
  OF_LINKS,
  /** The faults end or pause processes, and change nothing else. */
  OF_PROCESSES,
  /** A fault can hit a node that already has a fault of this family. */
  ADDS_UP,
  /** The faults make no sense for a single node. */
  NEEDS_PEERS,
  /** The family also has named faults that hit a majority or all nodes. */
  HITS_MANY,
  /** No process is restarted, neither by the fault nor by its healing. */
  KEEPS_PROCESSES,
  /** The target nodes are down until the fault is healed. */
  TAKES_NODES_DOWN,
  /** Healing may restart the target nodes, which also undoes a kill of these nodes. */
  HEALED_BY_RESTART,
  /** A fault changes only a process, so a restart ends it. */
  INSIDE_PROCESS,
  /**
   * A fault runs the user's programs on one node after the other, so it takes longer with more
   * nodes.
   */
  NODE_BY_NODE
}
