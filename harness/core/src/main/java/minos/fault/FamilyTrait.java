package minos.fault;

/** Properties of a {@link Fault.Family} that schedules, injectors and checks use. */
public enum FamilyTrait {
  /**
   * A run passes only if it tests this family. Applies to partitions and to faults enabled by the
   * store description.
   */
  MUST_BE_TESTED,
  /** The faults change the links between nodes, not the nodes. */
  AFFECTS_LINKS,
  /** The faults end or pause processes, and change nothing else. */
  KILLS_OR_PAUSES,
  /** A fault can hit a node that already has a fault of this family. */
  STACKS_ON_NODE,
  /** The faults make no sense for a single node. */
  NEEDS_PEERS,
  /** The family has variants that hit a majority or all nodes. */
  HITS_MANY,
  /** Neither injection nor healing restarts a process. */
  KEEPS_PROCESSES,
  /** The target nodes are down until the fault is healed. */
  TAKES_NODES_DOWN,
  /** Healing may restart the targets, even if another fault killed them. */
  HEALED_BY_RESTART,
  /** A fault changes only a process, so a restart ends it. */
  INSIDE_PROCESS,
  /** A fault runs user commands on one node at a time, so more nodes take longer. */
  NODE_BY_NODE
}
