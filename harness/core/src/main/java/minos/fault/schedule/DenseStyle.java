package minos.fault.schedule;

import java.util.List;
import minos.generate.Seed;

/**
 * What a {@link DenseRound} does most. Deep bugs need the same kind of move several times in a row,
 * which moves that are drawn independently would hardly ever give. All numbers are percentages.
 *
 * @param leaderMoves of the moves, those that take the leader away
 * @param partitions of the moves, those that use a partition, instead of a kill or a pause
 * @param restarts of the moves, those that also restart other nodes
 * @param pauses of the moves, those after which the store is left alone for a while
 * @param freezes of the moves, those that both pause the leader and cut it off
 * @param packets how likely the round is to have a packet fault
 */
record DenseStyle(
    int leaderMoves,
    int partitions,
    int restarts,
    int pauses,
    int freezes,
    int packets,
    int movesMax) {
  /**
   * Each leader is cut off as soon as it is elected, or has acknowledged a write: logs differ in
   * many terms.
   */
  private static final DenseStyle CHASE = new DenseStyle(90, 100, 0, 0, 0, 80, 9);

  /** Nodes have to remember what they have promised. */
  private static final DenseStyle CRASHES = new DenseStyle(65, 55, 50, 15, 8, 60, 4);

  /** Nodes fall behind and catch up. */
  private static final DenseStyle MIXED = new DenseStyle(50, 80, 12, 45, 10, 45, 6);

  static DenseStyle draw(Seed seed) {
    return seed.pick(List.of(CHASE, CHASE, CRASHES, MIXED, MIXED));
  }
}
