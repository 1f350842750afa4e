package minos.fault;

/** A fault type's role in the rounds (short fault sequences) of {@code --fault-schedule dense}. */
public enum DenseUse {
  /** Cuts nodes off from their peers for a while. */
  CUTS_OFF_NODES,
  /** Damages a node's file, and restarts the node. */
  DAMAGE,
  /** Lasts for a whole round, and aggravates the other faults of that round. */
  BACKGROUND,
  /** Waits for a system call; used in rounds that target file access. */
  AT_CALL,
  /** Needs a healthy cluster, and gets a round of its own. */
  OWN_ROUND
}
