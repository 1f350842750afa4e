package minos.fault;

/** How the dense schedule uses a fault type in its rounds. */
public enum DenseUse {
  /** Cuts nodes off from their peers for a while. */
  SEPARATE,
  /** Damages a node's file, and restarts the node. */
  DAMAGE,
  /** Lasts for a whole round, and aggravates the other faults of that round. */
  BACKGROUND,
  /** Waits for a node's system call, in rounds that target file access. */
  AT_CALL,
  /** Needs a healthy cluster, and gets a round of its own. */
  ALONE
}
