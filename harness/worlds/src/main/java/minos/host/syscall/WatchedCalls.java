package minos.host.syscall;

/**
 * Which file system calls Minos intercepts in a server. Each intercepted call blocks the server, so
 * a run watches only what its faults need.
 */
public enum WatchedCalls {
  NONE,
  /**
   * Like ALL_WRITES, except that calls also used on sockets, such as write, are watched only on
   * {@link HighDescriptors}.
   */
  DATA_WRITES,
  /** Watches every write, as the full-disk fault requires. */
  ALL_WRITES
}
