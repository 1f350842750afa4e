package minos.process.relay;

/** How closely the servers are watched. Some start only with less than {@link #FULL}. */
public enum Supervision {
  FULL,
  /** They may use io_uring and AIO, whose syncs no supervisor sees. */
  WITH_ASYNCHRONOUS_IO,
  /**
   * They need set-uid programs, such as snap-confine or sudo, which only root may run under a
   * filter.
   */
  NONE
}
