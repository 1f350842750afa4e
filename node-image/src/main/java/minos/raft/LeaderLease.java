package minos.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalDouble;

/**
 * The period in which a leader may serve reads without contacting a majority (Raft dissertation
 * §6.4.1). After acknowledging a heartbeat, a follower grants no votes for the minimum election
 * timeout. So once a majority acknowledges, no new leader can exist before sendTime + timeout / (1
 * + drift).
 *
 * <p>A lease is safe under three conditions. (1) Monotonic clock rates differ by at most the drift
 * bound, and no clock stops. Migrating or suspending a VM may stop a clock. (2) Voters ignore
 * candidates for a whole timeout, even after a restart. (3) No server campaigns early. The target
 * of a leadership transfer does campaign early, so a transfer ends the lease.
 */
final class LeaderLease {
  private record SentRound(long round, long sentNanos) {}

  private final ClientRules rules;
  private final long durationNanos; // on the leader's own clock
  private final Deque<SentRound> unconfirmedRounds = new ArrayDeque<>();
  private long startNanos;
  private boolean hasStarted;
  private boolean isEnded;

  /** Creates the lease. It is disabled unless the config has a clock drift bound. */
  LeaderLease(RaftRules rules, RaftConfig config) {
    long electionTimeoutMinNanos = config.timeouts().electionMin().toNanos();
    OptionalDouble drift = config.leaseDrift();
    this.rules = rules;
    this.durationNanos =
        drift.isPresent() ? rules.leaseNanos(electionTimeoutMinNanos, drift.getAsDouble()) : 0;
  }

  boolean isEnabled() {
    return durationNanos > 0 && !isEnded;
  }

  /** Records that the leader sends the first message of this heartbeat round. */
  void onRoundSent(long round, long nowNanos) {
    if (isEnabled()) {
      unconfirmedRounds.addLast(new SentRound(round, nowNanos));
    }
  }

  /** Records that a majority has answered this round, and thereby all earlier ones. */
  void onRoundConfirmed(long round, long nowNanos) {
    while (!unconfirmedRounds.isEmpty() && unconfirmedRounds.getFirst().round() <= round) {
      startNanos = rules.leaseBeginsAt(unconfirmedRounds.removeFirst().sentNanos(), nowNanos);
      hasStarted = true;
    }
  }

  boolean isValidAt(long nowNanos) {
    return isEnabled() && hasStarted && nowNanos - startNanos < durationNanos;
  }

  /**
   * Ends the lease for the rest of the term, because another server may start an election from now
   * on.
   */
  void end() {
    isEnded = true;
    unconfirmedRounds.clear();
  }
}
