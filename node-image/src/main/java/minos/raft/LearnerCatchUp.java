package minos.raft;

/**
 * Tracks a learner's catch-up rounds (dissertation §4.2.1). A round ends when the learner has all
 * entries that existed when the round began.
 */
final class LearnerCatchUp {
  /** The number of rounds after which the learner counts as too slow. */
  static final int ROUNDS_MAX = 10;

  private long targetIndex;
  private long roundStartNanos;
  private int completedRounds;
  private long lastRoundDurationNanos;

  LearnerCatchUp(long lastIndex, long nowNanos) {
    this.targetIndex = lastIndex;
    this.roundStartNanos = nowNanos;
  }

  /**
   * Ends the current round and starts the next if the learner has reached the round's target index.
   *
   * @param matchIndex the learner's matchIndex
   * @param lastIndex the leader's last index, which is the target of the next round
   */
  void onProgress(long matchIndex, long lastIndex, long nowNanos) {
    if (matchIndex >= targetIndex) {
      completedRounds++;
      lastRoundDurationNanos = nowNanos - roundStartNanos;
      targetIndex = lastIndex;
      roundStartNanos = nowNanos;
    }
  }

  /** The number of rounds that have ended. */
  int completedRounds() {
    return completedRounds;
  }

  long lastRoundDurationNanos() {
    return lastRoundDurationNanos;
  }
}
