package minos.raft;

/**
 * Raft's rules on reads, outcomes of commands and client sessions, one per method; a part of {@link
 * RaftRules}.
 */
public interface ClientRules {

  // Reading

  /**
   * Whether a server asks the leader before it answers a read. Every non-leader does: it redirects
   * the client to the leader (§8), or "the follower could issue a request to the leader that just
   * asked for a current readIndex" and then answers itself (dissertation §6.4).
   */
  default boolean asksLeaderBeforeItReads(Role role) {
    return role != Role.LEADER;
  }

  /**
   * The read round that a reply confirms. The leader "issues a new round of heartbeats and waits
   * for their acknowledgments" (dissertation §6.4), so a late reply to an older heartbeat does not
   * confirm a newer round.
   *
   * @param replyRound the round in the reply
   * @param currentRound the current round
   */
  default long roundConfirmed(long replyRound, long currentRound) {
    return replyRound;
  }

  /**
   * Whether a leader may serve reads: only after the no-op of its term is committed, since "a
   * leader must have the latest information on which entries are committed" (§8).
   */
  default boolean mayStartRead(long commitIndex, long firstIndexOfTerm) {
    return commitIndex >= firstIndexOfTerm;
  }

  /**
   * The index that the state machine must have applied before a read is answered: "the leader waits
   * for its state machine to advance at least as far as the readIndex" (dissertation §6.4).
   */
  default long servesReadAt(long readIndex) {
    return readIndex;
  }

  /**
   * How long a leader may serve reads after sending heartbeats that a majority acknowledges: "start
   * + election timeout / clock drift bound" (dissertation §6.4.1).
   *
   * @param timeoutMinNanos minimum election timeout; for this long after a heartbeat, a follower
   *     grants no votes
   * @param drift how much faster one server's clock may run than another's; 0.01 is 1 %
   */
  default long leaseNanos(long timeoutMinNanos, double drift) {
    return (long) (timeoutMinNanos / (1 + drift));
  }

  /**
   * A lease begins when the leader <em>sent</em> the heartbeats that a majority acknowledges, since
   * each follower restarted its election timer later (dissertation §6.4.1).
   *
   * @param answeredNanos arrival time of the reply that completed the majority
   */
  default long leaseBeginsAt(long sentNanos, long answeredNanos) {
    return sentNanos;
  }

  /**
   * Whether a leader ends its lease before a leadership transfer. It must, because the target skips
   * the election timeout that the lease relies on (dissertation §6.4.1, §3.10).
   */
  default boolean endsLeaseAtTransfer() {
    return true;
  }

  // Clients

  /**
   * Whether a server without a leader holds requests until one is known, instead of rejecting them:
   * a rejected client would retry at once.
   */
  default boolean waitsForLeader() {
    return true;
  }

  /**
   * Whether a later leader may still commit a deposed leader's commands. It may, so their outcome
   * must be reported as unknown, not failed. The same holds "if the leader crashes after committing
   * the log entry but before responding to the client" (§8).
   */
  default boolean mayStillCommit() {
    return true;
  }

  /**
   * Whether a server may execute a command; a duplicate gets the cached reply "without re-executing
   * the request" (§8).
   */
  default boolean mayExecute(boolean executedBefore, Nature nature) {
    return !executedBefore;
  }

  /** The kind of a command, which decides what a second execution would do. */
  enum Nature {
    /** The command is a conditional update, such as compare-and-set. */
    COMPARES,
    /** The command removes the value that it returns. */
    TAKES,
    OTHER
  }

  /**
   * The time used for session expiry: the leader's timestamp in the log, since all servers must
   * expire a session at the same entry (dissertation §6.3).
   *
   * @param localNanos clock of the applying server
   */
  default long sessionTime(long logNanos, long localNanos) {
    return logNanos;
  }

  /**
   * Whether a command with an unknown session runs in a new session. It must be rejected instead,
   * since it may have run before its session expired (dissertation §6.3).
   */
  default boolean recreatesExpiredSessions() {
    return false;
  }

  /**
   * The command that a server executes: the same on all servers, so that all reach the same state
   * (§2).
   */
  default Payload executedAs(Payload command, NodeId server) {
    return command;
  }

  /**
   * Whether a server stops at a committed command that it cannot decode. Skipping the command would
   * violate State Machine Safety (§5.4.3).
   */
  default boolean stopsAtUndecodable() {
    return true;
  }

  /**
   * Whether the client gets the result of the execution: the leader "returns the result of that
   * execution to the client" (§5.3), not a result that it predicted when the command was proposed.
   */
  default boolean answersWhatWasExecuted() {
    return true;
  }

  /**
   * Whether a deposed leader reports pending commands as successful. It must not: a command is
   * answered after its entry was committed and applied (§5.3).
   */
  default boolean reportsSuccessWhenDeposed() {
    return false;
  }

  /** Limit of pending client requests. */
  default int maxPendingRequests(int max) {
    return max;
  }

  /**
   * Whether a client that times out reports an unknown outcome, rather than a failure. It must if
   * an attempt may have arrived (§8).
   *
   * @param inDoubt whether an attempt was sent whose result is unknown
   */
  default boolean isUnknownAtTheLimit(boolean inDoubt) {
    return inDoubt;
  }
}
