package minos.fault;

/** What a round of the dense schedule does with a type of fault. */
public enum DenseUse {
  /** Makes nodes unreachable for the others for a while. */
  SEPARATE,
  /** Damages a file of a node, and restarts it. */
  DAMAGE,
  /** Lasts for a whole round, and aggravates the other faults of that round. */
  BACKGROUND,
  /** Waits for a system call of a node, in rounds that are aimed at its files. */
  AT_CALL,
  /** Needs a healthy cluster, and gets a round of its own. */
  ALONE
}
