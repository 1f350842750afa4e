package minos.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalDouble;

/**
 * The time during which a leader may answer reads without asking a majority (dissertation §6.4.1).
 * A server that acknowledges a heartbeat votes for no other server for the minimum election
 * timeout. So if a majority acknowledges a round, no other leader exists until its <em>send</em>
 * time + timeout / (1 + drift).
 *
 * <p>A lease is safe under three conditions. (1) The rates of any two servers' monotonic clocks
 * differ by at most the drift bound, and no clock stops (migrating or suspending a VM may break
 * this). (2) Voters ignore candidates for a whole timeout, even after a restart. (3) No server
 * campaigns earlier; the target of a leadership transfer does, so a transfer ends the lease.
 */
final class LeaderLease {
  private record SentRound(long round, long sentNanos) {}

  private final ClientRules rules;
  private final long durationNanos; // on the leader's own clock
  private final Deque<SentRound> unconfirmed = new ArrayDeque<>();
  private long startNanos;
  private boolean isConfirmed;
  private boolean isEnded;

  /** Creates the lease for these settings; its length is 0 if they set no limit on clock drift. */
  LeaderLease(RaftRules rules, RaftConfig config) {
    long timeoutMin = config.timeouts().electionMin().toNanos();
    OptionalDouble drift = config.leaseDrift();
    this.rules = rules;
    this.durationNanos = drift.isPresent() ? rules.leaseNanos(timeoutMin, drift.getAsDouble()) : 0;
  }

  boolean isEnabled() {
    return durationNanos > 0 && !isEnded;
  }

  /** Records that the leader sends the first message of this round. */
  void onRoundSent(long round, long nowNanos) {
    if (isEnabled()) {
      unconfirmed.addLast(new SentRound(round, nowNanos));
    }
  }

  /** Records that a majority has answered this round, and thereby all earlier ones. */
  void onRoundConfirmed(long round, long nowNanos) {
    while (!unconfirmed.isEmpty() && unconfirmed.getFirst().round() <= round) {
      startNanos = rules.leaseBeginsAt(unconfirmed.removeFirst().sentNanos(), nowNanos);
      isConfirmed = true;
    }
  }

  boolean isValidAt(long nowNanos) {
    return isEnabled() && isConfirmed && nowNanos - startNanos < durationNanos;
  }

  /**
   * Ends the lease for the rest of the term, because another server may start an election from now
   * on.
   */
  void end() {
    isEnded = true;
    unconfirmed.clear();
  }
}
