package minos.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalDouble;

/**
 * The time during which a leader may answer reads without asking a majority (dissertation §6.4.1).
 * Whoever has answered a heartbeat votes for no other server for the minimum election timeout. So
 * there is no other leader for that time, shortened by the bound on clock drift, after the leader
 * <em>sent</em> a round that a majority answered.
 *
 * <p>A lease is safe under three conditions. The monotonic clocks of any two servers differ in
 * speed by no more than the bound, and do not stop with the machine (moving or suspending a virtual
 * machine may break this). Voters ignore candidates for a whole timeout, also after a restart.
 * Nobody campaigns earlier; since a leadership transfer makes its target do so, it ends the lease.
 */
final class LeaderLease {
  private record SentRound(long round, long atNanos) {}

  private final ClientRules rules;
  private final long lengthNanos; // on the leader's own clock
  private final Deque<SentRound> unconfirmed = new ArrayDeque<>();
  private long startNanos;
  private boolean isConfirmed;
  private boolean isEnded;

  /** Creates the lease for these settings; its length is 0 if they set no limit on clock drift. */
  LeaderLease(RaftRules rules, RaftConfig config) {
    long timeoutMin = config.timeouts().electionMin().toNanos();
    OptionalDouble drift = config.leaseDrift();
    this.rules = rules;
    this.lengthNanos = drift.isPresent() ? rules.leaseNanos(timeoutMin, drift.getAsDouble()) : 0;
  }

  boolean isEnabled() {
    return lengthNanos > 0 && !isEnded;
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
      startNanos = rules.leaseBeginsAt(unconfirmed.removeFirst().atNanos(), nowNanos);
      isConfirmed = true;
    }
  }

  boolean holdsAt(long nowNanos) {
    return isEnabled() && isConfirmed && nowNanos - startNanos < lengthNanos;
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
