package minos.process.relay;

/**
 * How much of the servers' system calls Minos intercepts. Some servers do not start under {@link
 * #FULL}.
 */
public enum Supervision {
  /** Denies the servers io_uring and AIO, so that Minos sees their syncs. */
  FULL,
  /** Servers may use io_uring and AIO, whose syncs Minos cannot see. */
  WITH_ASYNCHRONOUS_IO,
  /**
   * No supervision. For servers that need setuid programs (snap-confine, sudo), which fail under
   * seccomp unless Minos is root.
   */
  NONE
}
