package minos.host.syscall;

/**
 * Which file calls a supervisor watches. Each watched call blocks the server, so a run watches only
 * what its faults need.
 */
public enum WatchedCalls {
  NONE,
  /** Write calls that also work on sockets are watched only on {@link HighDescriptors}. */
  DATA_WRITES,
  /** On a full disk, no write may pass unseen. */
  ALL_WRITES
}
