package minos.raft;

/**
 * Raft's rules on reads, outcomes of commands and client sessions, one per method; a part of {@link
 * RaftRules}. Each default is the correct rule, which a planted flaw (a deliberate bug) may
 * override. A parameter that the correct rule ignores is there for a flaw. Sections (§) refer to
 * the Raft paper, unless they name Ongaro's dissertation.
 */
public interface ClientRules {

  // Reading

  /**
   * Whether a server must involve the leader in a read. A non-leader must: it redirects the client
   * (§8), or sends "a request to the leader that just asked for a current readIndex" and then
   * answers the read itself (dissertation §6.4).
   */
  default boolean asksLeaderBeforeItReads(Role role) {
    return role != Role.LEADER;
  }

  /**
   * The heartbeat round that a reply confirms: only the round it echoes. For each read, the leader
   * "issues a new round of heartbeats and waits for their acknowledgments" (dissertation §6.4).
   *
   * @param replyRound the round in the reply
   * @param currentRound the leader's newest round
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
   * The lease duration, counted from sending heartbeats that a majority acknowledges: "start +
   * election timeout / clock drift bound" (dissertation §6.4.1).
   *
   * @param timeoutMinNanos minimum election timeout; a follower grants no votes for this long after
   *     a heartbeat
   * @param drift how much faster one server's clock may run than another's; 0.01 is 1%
   */
  default long leaseNanos(long timeoutMinNanos, double drift) {
    return (long) (timeoutMinNanos / (1 + drift));
  }

  /**
   * A lease starts when the heartbeats were <em>sent</em>, not acknowledged. Only the send time is
   * sure to precede each follower's timer reset (dissertation §6.4.1).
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
   * Whether a server that knows no leader queues requests until it learns of one. Rejecting them
   * would cause immediate retries.
   */
  default boolean waitsForLeader() {
    return true;
  }

  /**
   * Whether a deposed leader's pending commands can still commit. They can, so the server must
   * report their outcome as unknown, not as failed. The same holds "if the leader crashes after
   * committing the log entry but before responding to the client" (§8).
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
   * Whether a command with an unknown session runs in a new session. It does not: the command is
   * rejected, since it may already have run before its session expired (dissertation §6.3).
   */
  default boolean recreatesExpiredSessions() {
    return false;
  }

  /**
   * What a server executes when it applies a committed command: that very command, so that the
   * states of all servers agree (§2).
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
   * Whether the client gets the actual result, rather than one predicted at proposal time. The
   * leader "returns the result of that execution to the client" (§5.3).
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

  /** The limit of pending client requests that the server enforces: the configured one. */
  default int maxPendingRequests(int max) {
    return max;
  }

  /**
   * Whether a timed-out call is reported as unknown rather than failed (§8).
   *
   * @param inDoubt whether an attempt may have reached a server
   */
  default boolean isUnknownAtTheLimit(boolean inDoubt) {
    return inDoubt;
  }
}
