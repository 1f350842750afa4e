package minos.host.syscall;

/**
 * Which system calls on files Minos intercepts in a server. Each intercepted call blocks the
 * server, so a run watches only what its faults need.
 */
public enum WatchedCalls {
  NONE,
  /**
   * Like {@link #ALL_WRITES}, but spares sockets: a call that also works on them, such as write, is
   * watched only on the file descriptors that {@link HighDescriptors} gives to data files.
   */
  DATA_WRITES,
  /** Watches every write, as the full-disk fault requires. */
  ALL_WRITES
}
