package minos.fault;

/** What schedules, injectors and checks need to know of a {@link Fault.Family}. */
public enum FamilyTrait {
  /** A run cannot pass without it: partitions, and what a store has only if it is described. */
  REQUIRED,
  /** It changes the links between nodes, not the nodes. */
  OF_LINKS,
  /** It ends or pauses the processes of its nodes, and changes nothing else. */
  OF_PROCESSES,
  /** It can hit a node that already has such a fault. */
  ADDS_UP,
  /** It means nothing for a single node. */
  NEEDS_PEERS,
  /** It has named faults for a majority and for all nodes, too. */
  HITS_MANY,
  /** No process is restarted, neither by the fault nor by its healing. */
  KEEPS_PROCESSES,
  /** Its nodes are down until it is healed. */
  TAKES_NODES_DOWN,
  /** Healing may restart its nodes, which also ends a kill of them. */
  HEALED_BY_RESTART,
  /** It changes only a process, so that it ends when the process is restarted. */
  INSIDE_PROCESS,
  /**
   * It changes one node after the other with programs of the user, so that it takes longer with
   * more nodes.
   */
  NODE_BY_NODE
}
