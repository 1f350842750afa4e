package minos.run;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Time limits of a run.
 *
 * @param opTimeout the limit for a client operation; longer than the client's own timeout
 * @param faultTimeout the limit for injecting or healing a fault, not counting the start of a
 *     server
 * @param recovery the limit for all final reads to succeed after healing
 * @param requiresRecovery whether exceeding the recovery limit fails the run
 */
public record RunTimeouts(
    Duration opTimeout, Duration faultTimeout, Duration recovery, boolean requiresRecovery) {

  /** The default recovery limit is at least this multiple of the failover time. */
  private static final int FAILOVER_MULTIPLE = 3;

  public static final RunTimeouts DEFAULT =
      new RunTimeouts(
          /* opTimeout= */ Duration.ofSeconds(5),
          /* faultTimeout= */ Duration.ofSeconds(60),
          /* recovery= */ Duration.ofSeconds(30),
          /* requiresRecovery= */ false);

  /**
   * Raises the operation limit to at least twice the client timeout, since a client may have to
   * connect first.
   */
  public RunTimeouts withClientTimeout(Duration timeout) {
    return new RunTimeouts(
        Collections.max(List.of(opTimeout, timeout.multipliedBy(2))),
        faultTimeout,
        recovery,
        requiresRecovery);
  }

  /** A copy in which the store must recover within this time. */
  public RunTimeouts withRequiredRecovery(Duration limit) {
    return new RunTimeouts(opTimeout, faultTimeout, limit, /* requiresRecovery= */ true);
  }

  /**
   * The time limit of the final reads. Unless the user set it, it grows with the failover time.
   *
   * @param takeover the failover time; see {@link minos.cluster.Cluster#takeover()}
   */
  public Duration recovery(Duration takeover) {
    Duration scaledLimit = takeover.multipliedBy(FAILOVER_MULTIPLE);
    return requiresRecovery ? recovery : Collections.max(List.of(recovery, scaledLimit));
  }
}
