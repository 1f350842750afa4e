package minos.host.syscall;

/**
 * Which calls on files a supervisor sees. Each makes its server wait, so a run takes the fewest
 * that its faults need.
 */
public enum WatchedCalls {
  NONE,
  /** Of the writes that could also be to sockets, only those to {@link HighDescriptors}. */
  DATA_WRITES,
  /** On a full disk, no write may pass unseen. */
  ALL_WRITES
}
