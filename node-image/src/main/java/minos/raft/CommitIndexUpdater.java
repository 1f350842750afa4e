package minos.raft;

/**
 * Advances the commit index, on leaders and on followers (Raft paper, §5.3, §5.4.2). Decisions go
 * through {@code rules}, which a planted flaw (a deliberate bug) may override.
 */
record CommitIndexUpdater(ServerState server, RaftRules rules) {

  /**
   * "If there exists an N such that N > commitIndex, a majority of matchIndex[i] >= N, and
   * log[N].term == currentTerm: set commitIndex = N" (figure 2). Terms never decrease along the
   * log, so only the highest N has to be checked.
   */
  void advanceOnLeader(LeaderState leadership) {
    if (server.commitIndex() == server.log().lastIndex()) {
      return; // nothing new to commit
    }
    long leaderMatchIndex =
        rules.ownMatch(server.unsyncedWrites().durableIndex(), server.log().lastIndex());
    // The leader is the only voter without a FollowerProgress, so only it gets leaderMatchIndex.
    long majorityIndex =
        server
            .quorum()
            .majorityValue(
                rules.timesLeaderCounts(),
                voter ->
                    leadership
                        .progressOf(voter)
                        .map(this::replicatedIndex)
                        .orElse(leaderMatchIndex));
    if (majorityIndex > server.commitIndex()
        && rules.mayCommitUpTo(majorityIndex, server.log().lastIndex())
        && rules.mayCommitByCounting(server.log().idAt(majorityIndex).term(), leadership.term())) {
      server.commitUpTo(majorityIndex);
    }
  }

  private long replicatedIndex(FollowerProgress follower) {
    long lastSentIndex = follower.nextIndex() - 1;
    return rules.replicatedUpTo(follower.matchIndex(), lastSentIndex);
  }

  /** Adopts the leader's commit index on a follower, capped at the last entry known to match. */
  void onLeaderCommit(long leaderCommit, long lastNewIndex) {
    long lastIndex = server.log().lastIndex();
    long newCommitIndex =
        rules.followerCommit(server.commitIndex(), leaderCommit, lastNewIndex, lastIndex);
    // A planted flaw may have truncated committed entries. Such a server skips an index past the
    // end of its log; a correct one would halt in commitUpTo.
    boolean hasPlantedFlaw = !rules.stopsOnViolation();
    if (!hasPlantedFlaw || newCommitIndex <= lastIndex) {
      server.commitUpTo(newCommitIndex);
    }
  }
}
