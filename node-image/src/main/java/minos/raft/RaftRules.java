package minos.raft;

import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Raft's rules, one per method, each quoting the Raft paper (§, figures) or Ongaro's dissertation.
 * The protocol calls the method where the rule applies. A flaw ({@code minos.raft.flaw}) is a
 * subclass that breaks exactly one rule, to prove that Minos detects it.
 *
 * <p>All methods are pure. A parameter that the correct rule ignores is there for a flaw. This
 * interface holds the rules on terms, majorities and elections; its superinterfaces hold the
 * others.
 */
public interface RaftRules
    extends ReplicationRules, MembershipRules, ClientRules, SnapshotRules, StorageRules {
  /** The rules of the paper, without any flaw. */
  RaftRules OF_THE_PAPER = new RaftRules() {};

  // Terms and quorums

  /**
   * The quorum size: "a majority of the servers in the full cluster" (§5.2), regardless of how many
   * are reachable.
   *
   * @param reachable the number of servers that a leader has heard from recently, itself included;
   *     on a non-leader, all servers
   */
  default int quorum(int servers, int reachable) {
    return servers / 2 + 1;
  }

  /**
   * "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to
   * follower" (§5.1).
   */
  default boolean stepsDown(boolean isResponse, long messageTerm, long currentTerm) {
    return messageTerm > currentTerm;
  }

  /** "If a server receives a request with a stale term number, it rejects the request" (§5.1). */
  default boolean isStale(long candidateTerm, long currentTerm) {
    return candidateTerm < currentTerm;
  }

  /**
   * "If the leader's term (included in its RPC) is at least as large as the candidate's current
   * term, then the candidate recognizes the leader as legitimate and returns to follower state"
   * (§5.2). Servers in other roles reject smaller terms, too (figure 2).
   */
  default boolean recognizesLeader(Role role, long leaderTerm, long currentTerm) {
    return leaderTerm >= currentTerm;
  }

  /**
   * The ballot (term and vote) after a server enters a term. Only a new term clears the vote: "Each
   * server will vote for at most one candidate in a given term" (§5.2).
   */
  default TermAndVote ballotIn(long term, TermAndVote current) {
    return term == current.term() ? current : new TermAndVote(term, Optional.empty());
  }

  // Voting

  /**
   * "Each server will vote for at most one candidate in a given term, on a first-come-first-served
   * basis" (§5.2).
   */
  default boolean mayVoteFor(NodeId candidate, TermAndVote ballot) {
    return ballot.votedFor().isEmpty() || ballot.votedFor().get().equals(candidate);
  }

  /**
   * "The voter denies its vote if its own log is more up-to-date than that of the candidate"
   * (§5.4.1).
   */
  default boolean isUpToDate(EntryId candidateLast, EntryId voterLast) {
    return candidateLast.compareTo(voterLast) >= 0;
  }

  /**
   * The number of the disk write to wait for before sending a vote: "Persistent state on all
   * servers (Updated on stable storage before responding to RPCs)" (figure 2).
   *
   * @param ballotWrite the number of the write that holds the vote; 0 if the vote is durable
   *     already
   */
  default long voteLeavesAfter(long ballotWrite) {
    return ballotWrite;
  }

  /**
   * Whether a vote is for the election of the current term: "A candidate wins an election if it
   * receives votes from a majority of the servers in the full cluster for the same term" (§5.2).
   */
  default boolean isVoteInTerm(long voteTerm, long currentTerm) {
    return voteTerm == currentTerm;
  }

  /**
   * Whether to count a vote. "A candidate wins an election if it receives votes from a majority of
   * the servers" (§5.2), so repeated replies of one server count once.
   */
  default boolean countsVote(boolean countedBefore) {
    return !countedBefore;
  }

  /**
   * Whether to restart the election timeout after a request for a vote. "If election timeout
   * elapses without receiving AppendEntries RPC from current leader or granting vote to candidate:
   * convert to candidate" (figure 2): a denied vote does not restart it.
   */
  default boolean restartsTimerAfterVote(boolean granted) {
    return granted;
  }

  /**
   * "If a server receives a RequestVote request within the minimum election timeout of hearing from
   * a current leader, it does not update its term or grant its vote" (dissertation §4.2.3).
   */
  default boolean ignoresCandidates(boolean heardFromLeaderLately) {
    return heardFromLeaderLately;
  }

  /**
   * "A candidate only increments its term if it first learns from a majority of the cluster that
   * they would be willing to grant the candidate their votes" (dissertation §9.6).
   */
  default boolean usesPreVote() {
    return true;
  }

  /**
   * "Election timeouts are chosen randomly from a fixed interval" (§5.2): from {@code minNanos} to
   * twice that.
   */
  default long electionTimeoutNanos(long minNanos, RandomGenerator random) {
    return minNanos + random.nextLong(minNanos);
  }

  /**
   * Whether enough servers have confirmed the leader. "A leader must check whether it has been
   * deposed", by "having the leader exchange heartbeat messages with a majority of the cluster"
   * (§8). Used for reads and for the periodic quorum check.
   *
   * @param ackCount the confirming servers, including the leader
   */
  default boolean isConfirmedLeader(int ackCount, int quorum) {
    return ackCount >= quorum;
  }

  /**
   * "A leader in Raft steps down if an election timeout elapses without a successful round of
   * heartbeats to a majority of its cluster" (dissertation §6.2).
   */
  default boolean stepsDownWhenUnconfirmed() {
    return true;
  }

  /**
   * Whether a server may act as leader in this term. It must have won the election of this very
   * term: "there can be at most one leader in a given term" (§5.2).
   */
  default boolean leadsIn(long term, long termWon) {
    return term == termWon;
  }

  /**
   * Whether the election timeout fired so late that the process or machine must have been paused.
   * The leader's AppendEntries may then still be queued, so campaigning (figure 2) would be
   * premature.
   *
   * @param overdueNanos how late the timeout was noticed
   */
  default boolean wasPaused(long overdueNanos, long timeoutMinNanos) {
    return overdueNanos >= timeoutMinNanos / 2;
  }

  /**
   * The time that timers and leases use: a monotonic clock, which cannot be set. The server's event
   * loop calls this, since the Raft core has no clock.
   *
   * @param wallNanos the wall-clock time since 1970
   */
  default long timeNanos(long monotonicNanos, long wallNanos) {
    return monotonicNanos;
  }

  /**
   * Whether a server halts rather than violate a Raft guarantee, such as by overwriting a committed
   * entry. Flawed servers continue, as most stores would, so that clients see the consequences.
   */
  default boolean stopsOnViolation() {
    return true;
  }
}
