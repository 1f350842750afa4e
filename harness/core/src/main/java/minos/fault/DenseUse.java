package minos.fault;

/** What a round of the dense schedule does with a type of fault. */
public enum DenseUse {
  /** Takes nodes away from the others for a while. */
  SEPARATE,
  /** Damages a file of a node, and restarts it. */
  DAMAGE,
  /** Lasts for a whole round, whose other faults it makes harder to bear. */
  BACKGROUND,
  /** Waits for a system call of a node, in rounds that are aimed at its files. */
  AT_CALL,
  /** Needs a healthy cluster, and gets a round of its own. */
  ALONE
}
