package minos.run;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Time limits of a run.
 *
 * @param op for a client's operation; longer than the client's own timeout
 * @param faultCall for a fault to be applied or healed
 * @param recovery for every final read to succeed, after all faults are healed
 * @param promisesRecovery whether the user promised that the store recovers within that limit, so
 *     that it fails otherwise
 */
public record RunTimeouts(
    Duration op, Duration faultCall, Duration recovery, boolean promisesRecovery) {

  /**
   * A store with slow elections gets at least the time of this many takeovers to recover, unless
   * the user has set a limit.
   */
  private static final int TAKEOVERS = 3;

  public static final RunTimeouts DEFAULT =
      new RunTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(60), Duration.ofSeconds(30), false);

  /**
   * A copy for clients that give up after this time, but may need twice as long if they connect
   * first.
   */
  public RunTimeouts afterClients(Duration timeout) {
    return new RunTimeouts(
        Collections.max(List.of(op, timeout.multipliedBy(2))),
        faultCall,
        recovery,
        promisesRecovery);
  }

  /** A copy in which the store must recover within this time. */
  public RunTimeouts promising(Duration promised) {
    return new RunTimeouts(op, faultCall, promised, true);
  }

  /**
   * The time limit of the final reads. Without a promise, a slow store gets more time.
   *
   * @param takeover see {@link minos.cluster.Cluster#takeover()}
   */
  public Duration recovery(Duration takeover) {
    Duration elections = takeover.multipliedBy(TAKEOVERS);
    return promisesRecovery || elections.compareTo(recovery) < 0 ? recovery : elections;
  }
}
