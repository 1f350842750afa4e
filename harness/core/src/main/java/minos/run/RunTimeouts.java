package minos.run;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Time limits of a run.
 *
 * @param opTimeout the limit for a client operation; longer than the client's own timeout
 * @param faultCall the limit for injecting or healing a fault
 * @param recovery the limit for all final reads to succeed, after all faults are healed
 * @param promisesRecovery whether the user promised that the store recovers within that limit, so
 *     that the run fails otherwise
 */
public record RunTimeouts(
    Duration opTimeout, Duration faultCall, Duration recovery, boolean promisesRecovery) {

  /** The default recovery limit is at least this multiple of the failover time. */
  private static final int RECOVERY_TAKEOVERS = 3;

  public static final RunTimeouts DEFAULT =
      new RunTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(60), Duration.ofSeconds(30), false);

  /**
   * A copy for clients with this timeout; an operation may take twice as long if its client has to
   * connect first.
   */
  public RunTimeouts withClientTimeout(Duration timeout) {
    return new RunTimeouts(
        Collections.max(List.of(opTimeout, timeout.multipliedBy(2))),
        faultCall,
        recovery,
        promisesRecovery);
  }

  /** A copy in which the store must recover within this time. */
  public RunTimeouts withPromisedRecovery(Duration promised) {
    return new RunTimeouts(opTimeout, faultCall, promised, true);
  }

  /**
   * The time limit of the final reads. Without a promise, a slow store gets more time.
   *
   * @param takeover see {@link minos.cluster.Cluster#takeover()}
   */
  public Duration recovery(Duration takeover) {
    Duration electionTime = takeover.multipliedBy(RECOVERY_TAKEOVERS);
    return promisesRecovery || electionTime.compareTo(recovery) < 0 ? recovery : electionTime;
  }
}
