package minos.fault.schedule;

import java.util.List;
import minos.generate.Seed;

/**
 * The mix of moves in a {@link DenseRound}, a short sequence of overlapping faults, in percent. A
 * move isolates some nodes, and then heals the previous move. Deep bugs need streaks of the same
 * move, which uniform choice rarely produces.
 *
 * @param leaderPercent moves that isolate the leader
 * @param partitionPercent moves that use a partition instead of a kill or pause
 * @param restartPercent moves that also restart other nodes
 * @param quietPercent moves followed by a quiet period
 * @param pauseIsolatePercent moves that both pause and partition the leader
 * @param packetPercent the chance of a packet fault in the round
 */
record DenseStyle(
    int leaderPercent,
    int partitionPercent,
    int restartPercent,
    int quietPercent,
    int pauseIsolatePercent,
    int packetPercent,
    int movesMax) {
  /**
   * Isolates each leader once it is elected or has acknowledged a write, so logs diverge over many
   * terms.
   */
  private static final DenseStyle LEADER_CHURN = new DenseStyle(90, 100, 0, 0, 0, 80, 9);

  /** Tests that nodes remember their votes and acknowledged writes across restarts. */
  private static final DenseStyle CRASHES = new DenseStyle(65, 55, 50, 15, 8, 60, 4);

  /** Nodes fall behind and catch up. */
  private static final DenseStyle MIXED = new DenseStyle(50, 80, 12, 45, 10, 45, 6);

  static DenseStyle draw(Seed seed) {
    // A style that is listed twice is twice as likely.
    return seed.pick(List.of(LEADER_CHURN, LEADER_CHURN, CRASHES, MIXED, MIXED));
  }
}
