package minos.raft;

import java.util.List;
import java.util.SortedSet;

/**
 * Raft's rules on membership changes and leadership transfer (Raft paper §6; dissertation §3.10,
 * chapter 4), one per method; a part of {@link RaftRules}. Each default is the correct rule, which
 * a flaw (a deliberately planted bug) may override.
 */
public interface MembershipRules {

  /**
   * The voter groups that each need their own majority: "Agreement (for elections and entry
   * commitment) requires separate majorities from both the old and new configurations" (§6).
   *
   * @param outgoing the old configuration's voters; empty if no change is in progress
   */
  default List<SortedSet<NodeId>> voterGroups(
      SortedSet<NodeId> voters, SortedSet<NodeId> outgoing) {
    return outgoing.isEmpty() ? List.of(voters) : List.of(voters, outgoing);
  }

  /**
   * Whether learners count for majorities. They do not: new servers are "non-voting members (the
   * leader replicates log entries to them, but they are not considered for majorities)" (§6).
   */
  default boolean countsLearners() {
    return false;
  }

  /** Whether a server may start an election. A non-voting member may not (§6). */
  default boolean mayCampaign(boolean isLearner) {
    return !isLearner;
  }

  /**
   * "A server always uses the latest configuration in its log, regardless of whether the entry is
   * committed" (§6).
   *
   * @param index the index of the entry that holds the configuration
   */
  default boolean usesMembershipAt(long index, long commitIndex) {
    return true;
  }

  /**
   * Whether a leader may change the membership. It must first commit an entry of its own term.
   * Until then, an earlier leader's uncommitted change may compete with the new one (Ongaro, "bug
   * in single-server membership changes", raft-dev, 10 July 2015).
   */
  default boolean mayChangeMembership(long commitIndex, long firstIndexOfTerm) {
    return commitIndex >= firstIndexOfTerm;
  }

  /**
   * Whether a leader may begin a membership change. It first waits "until previous configuration in
   * log is committed" (dissertation, figure 4.1).
   */
  default boolean mayBeginChange(boolean isChangePending) {
    return !isChangePending;
  }

  /**
   * Whether a new server has caught up and may vote. Replication goes in rounds; each round covers
   * the entries that the log held when the round began. "If the last round lasts less than an
   * election timeout, then the leader adds the new server to the cluster" (dissertation §4.2.1).
   *
   * @param rounds the number of completed rounds
   */
  default boolean isCaughtUp(int rounds, long lastRoundNanos, long electionTimeoutNanos) {
    return rounds > 0 && lastRoundNanos < electionTimeoutNanos;
  }

  /**
   * Whether the sender's incarnation (disk id) matches the membership. Raft relies on persistent
   * state, so a wiped server counts as a different server. It must be removed and added again.
   *
   * @param recorded the incarnation in the membership, or {@link Member#UNKNOWN_INCARNATION}
   * @param claimed the sender's incarnation
   */
  default boolean isSameServer(long recorded, long claimed) {
    return recorded == Member.UNKNOWN_INCARNATION || recorded == claimed;
  }

  /**
   * Whether a majority can elect this candidate. A candidate with an empty log needs a unanimous
   * vote. Otherwise a majority with wiped disks could start a new log while the others still hold
   * the old log.
   *
   * @param hasLogEntries whether the candidate's log holds any entry
   */
  default boolean isMajorityEnough(boolean hasLogEntries) {
    return hasLogEntries;
  }

  /**
   * Whether a server starts an election on TimeoutNow: only if the sender leads the current term
   * (dissertation §3.10). A late request from an earlier leader would depose the current leader.
   *
   * @param requestTerm the sender's term
   * @param fromLeader whether the sender is the known leader of the current term
   */
  default boolean campaignsWhenAsked(long requestTerm, long currentTerm, boolean fromLeader) {
    return requestTerm == currentTerm && fromLeader;
  }

  /**
   * Whether stepping down ends a leadership transfer. It must, or the server would still refuse
   * requests when it is elected again. A transfer also ends if the leader has not stepped down
   * within about an election timeout: the leader "aborts the transfer and resumes accepting client
   * requests" (dissertation §3.10).
   */
  default boolean transferEndsOnStepDown() {
    return true;
  }
}
