package minos.raft;

/**
 * Raft's rules on log replication and commitment (§5.3, §5.4.2), one per method; a part of {@link
 * RaftRules}. Each default is the correct rule, which a flaw (a bug planted on purpose) may
 * override. A parameter that the correct rule ignores exists only for such an override. Sections
 * and figures are those of the Raft paper, unless the dissertation is named.
 */
public interface ReplicationRules {

  // Replication

  /**
   * The sequence number of the disk write that must be durable before AppendEntries is sent. Always
   * 0 (none): "the leader can write to its disk in parallel with replicating to the followers"
   * (dissertation §10.2.1).
   *
   * @param logWrite the write that holds the leader's last entry; 0 if already durable
   */
  default long appendLeavesAfter(long logWrite) {
    return 0;
  }

  /**
   * Whether a reply to AppendEntries acknowledges the entries: "If successful: update nextIndex and
   * matchIndex for follower"; "if AppendEntries fails because of log inconsistency: decrement
   * nextIndex and retry" (figure 2).
   */
  default boolean isAcknowledged(boolean success) {
    return success;
  }

  /**
   * The new matchIndex after an acknowledgement. Acknowledgements may arrive out of order:
   * "matchIndex[]: index of highest log entry known to be replicated on server (initialized to 0,
   * increases monotonically)" (figure 2).
   */
  default long matchAfter(long matchIndex, long ackedIndex) {
    return Math.max(matchIndex, ackedIndex);
  }

  /**
   * The highest index at which the two logs may still match after the follower rejected entries.
   * "The leader decrements nextIndex and retries" (§5.3), but never below matchIndex, since the
   * rejection may be stale.
   *
   * @param hint the highest index that may match according to the rejection
   */
  default long mayAgreeUpTo(long matchIndex, long hint) {
    return Math.max(matchIndex, hint);
  }

  /**
   * "If followers crash or run slowly, or if network packets are lost, the leader retries
   * AppendEntries RPCs indefinitely" (§5.3).
   */
  default boolean retries() {
    return true;
  }

  /**
   * "If the follower does not find an entry in its log with the same index and term, then it
   * refuses the new entries" (§5.3).
   *
   * @param localTerm the term of the follower's entry at the index of {@code previous}
   * @param lastTerm the term of the follower's last entry, whatever its index
   */
  default boolean isConsistent(EntryId previous, long localTerm, long lastTerm) {
    return previous.term() == localTerm;
  }

  /**
   * "If an existing entry conflicts with a new one (same index but different terms), delete the
   * existing entry and all that follow it" (figure 2).
   */
  default boolean conflicts(EntryId existing, EntryId sent) {
    return existing.term() != sent.term();
  }

  /**
   * The sequence number of the disk write that must be durable before an append is acknowledged:
   * "Persistent state on all servers (Updated on stable storage before responding to RPCs)" (figure
   * 2).
   *
   * @param logWrite the write that holds the acknowledged entries; 0 if they are durable already
   */
  default long acknowledgementLeavesAfter(long logWrite) {
    return logWrite;
  }

  /**
   * Index of the first entry of the next batch: "the leader maintains a nextIndex for each
   * follower, which is the index of the next log entry the leader will send to that follower"
   * (§5.3). No entry is skipped, however large it is.
   *
   * @param tooLarge whether that entry alone exceeds the size of a batch
   */
  default long sendsFrom(long nextIndex, boolean tooLarge) {
    return nextIndex;
  }

  // Commitment

  /**
   * The last index that counts as replicated on a follower: "matchIndex[]: index of highest log
   * entry known to be replicated on server" (figure 2).
   *
   * @param ackedIndex last index that the follower acknowledged
   * @param sentIndex last index that the leader sent
   */
  default long replicatedUpTo(long ackedIndex, long sentIndex) {
    return ackedIndex;
  }

  /**
   * The leader's own matchIndex: the last index that is durable on its disk. The leader writes "in
   * parallel with replicating to the followers" and may "commit an entry before it has been written
   * to its own disk, if a majority of followers have written it to their disks" (dissertation
   * §10.2.1).
   */
  default long ownMatch(long durableIndex, long lastIndex) {
    return durableIndex;
  }

  /** How many times the leader counts toward a majority: once, like any server (§5.3). */
  default int timesLeaderCounts() {
    return 1;
  }

  /**
   * Whether an index that a majority holds may be committed, even if it is not the leader's last
   * index. It may: "If there exists an N such that N > commitIndex, a majority of matchIndex[i] >=
   * N" (figure 2).
   */
  default boolean mayCommitUpTo(long majorityIndex, long lastIndex) {
    return true;
  }

  /**
   * "Only log entries from the leader's current term are committed by counting replicas" (§5.4.2).
   */
  default boolean mayCommitByCounting(long entryTerm, long leaderTerm) {
    return entryTerm == leaderTerm;
  }

  /**
   * "If leaderCommit &gt; commitIndex, set commitIndex = min(leaderCommit, index of last new
   * entry)" (figure 2).
   *
   * @param lastIndex the last index of the follower's own log, whose end may differ from the
   *     leader's
   */
  default long followerCommit(
      long commitIndex, long leaderCommit, long lastNewIndex, long lastIndex) {
    return Math.max(commitIndex, Math.min(leaderCommit, lastNewIndex));
  }

  /**
   * "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine"
   * (figure 2).
   */
  default long appliesUpTo(long commitIndex, long lastIndex) {
    return commitIndex;
  }
}
