package minos.fault.schedule;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.fault.Situation;
import minos.generate.Seed;

/**
 * The parameters of one {@link SuccessionRound}: a round of faults that decides who leads next. One
 * follower, the successor, is isolated and catches up. Then the leader leaves. The other nodes that
 * are needed for a majority, the voters, lag behind by then, so they can elect only the successor.
 *
 * @param successorLag how far the successor falls behind
 * @param voterLag how far the voters fall behind
 * @param votersLeaveFirst whether the voters leave before the successor returns; there is then no
 *     majority until the successor catches up
 * @param struckRejoins the rejoins at which a node gets a fault at a system call
 * @param crashesInRecovery whether to restart the caught-up successor and crash it during recovery
 */
record SuccessionPlan(
    Lag successorLag,
    Lag voterLag,
    boolean votersLeaveFirst,
    Set<RejoinPoint> struckRejoins,
    boolean crashesInRecovery) {
  /** Whether a node needs only the missing log entries (DIFF) or a snapshot to catch up. */
  enum Lag {
    DIFF,
    SNAPSHOT
  }

  /** The moments in the round at which nodes rejoin. */
  enum RejoinPoint {
    /** The successor catches up. */
    CATCH_UP,
    /** The voters elect the successor, and catch up from it. */
    ELECTION,
    /** The former leader discards its last entries, and catches up. */
    LEADER_RETURN
  }

  private static final int STRIKE_PERCENT = 45;

  /**
   * Draws a plan. Only half of the plans aim for the {@link Situation} (a rare cluster state) that
   * was reached least often, since that state may be unreachable.
   *
   * @param hasBallast whether there is enough background load to force snapshots
   */
  static SuccessionPlan draw(Map<Situation, Integer> timesReached, boolean hasBallast, Seed seed) {
    Set<RejoinPoint> struckRejoins = EnumSet.allOf(RejoinPoint.class);
    struckRejoins.removeIf(point -> seed.child(point.name()).below(100) >= STRIKE_PERCENT);
    boolean successorNeedsSnapshot = seed.child("successor").flip();
    boolean crashesInRecovery = seed.child("recovery").below(8) == 0;
    boolean targetsRarestSituation = seed.child("aims").flip();
    if (targetsRarestSituation) {
      switch (rarest(timesReached, hasBallast, seed)) {
        case LED_AFTER_DIFF -> successorNeedsSnapshot = false;
        case LED_AFTER_SNAPSHOT -> successorNeedsSnapshot = true;
        case SERVED_LAGGING_NODE -> struckRejoins.remove(RejoinPoint.ELECTION);
        case STRUCK_IN_CATCH_UP -> struckRejoins.add(RejoinPoint.CATCH_UP);
        case STRUCK_IN_ELECTION -> struckRejoins.add(RejoinPoint.ELECTION);
        case STRUCK_IN_RECOVERY -> crashesInRecovery = true;
      }
    }
    boolean votersNeedSnapshot = seed.child("voters").below(4) == 0;
    return new SuccessionPlan(
        hasBallast && successorNeedsSnapshot ? Lag.SNAPSHOT : Lag.DIFF,
        hasBallast && votersNeedSnapshot ? Lag.SNAPSHOT : Lag.DIFF,
        /* votersLeaveFirst= */ seed.child("needed").flip(),
        struckRejoins,
        crashesInRecovery);
  }

  private static Situation rarest(
      Map<Situation, Integer> timesReached, boolean hasBallast, Seed seed) {
    return seed.shuffle(List.of(Situation.values())).stream()
        .filter(it -> hasBallast || it != Situation.LED_AFTER_SNAPSHOT)
        .min(Comparator.comparingInt(it -> timesReached.getOrDefault(it, 0)))
        .orElseThrow();
  }
}
