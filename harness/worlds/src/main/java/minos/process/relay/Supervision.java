package minos.process.relay;

/** How closely the servers are supervised. Some servers do not start under {@link #FULL}. */
public enum Supervision {
  FULL,
  /** Servers may use io_uring and AIO, whose syncs no supervisor sees. */
  WITH_ASYNCHRONOUS_IO,
  /**
   * No supervision, for servers that need set-uid programs such as snap-confine or sudo, which only
   * root may run under a filter.
   */
  NONE
}
