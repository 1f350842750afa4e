package minos.fault.schedule;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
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
 * @param extraFaults the extra fault at each rejoin, if any
 * @param crashesInRecovery whether to restart the caught-up successor and crash it during recovery
 */
record SuccessionPlan(
    Lag successorLag,
    Lag voterLag,
    boolean votersLeaveFirst,
    Map<RejoinPoint, ExtraFault> extraFaults,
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

  /** An extra fault as a node rejoins. */
  enum ExtraFault {
    /** A crash or write error at a system call, set up before the node rejoins. */
    AT_SYSCALL,
    /** The node is killed, stopped or partitioned again soon after rejoining. */
    INTERRUPT,
    /** Like INTERRUPT, but hits the leader that serves the catch-up. */
    INTERRUPT_LEADER,
    /** The whole majority is killed as soon as it serves clients. */
    RESTART_MAJORITY,
    /** A custom fault, such as a compaction. */
    ACTION
  }

  /** The list to draw from; a fault that is repeated is more likely. */
  private static final List<ExtraFault> EXTRA_FAULTS =
      List.of(
          ExtraFault.AT_SYSCALL,
          ExtraFault.AT_SYSCALL,
          ExtraFault.AT_SYSCALL,
          ExtraFault.AT_SYSCALL,
          ExtraFault.AT_SYSCALL,
          ExtraFault.AT_SYSCALL,
          ExtraFault.INTERRUPT,
          ExtraFault.INTERRUPT_LEADER,
          ExtraFault.RESTART_MAJORITY,
          ExtraFault.ACTION);

  private static final int EXTRA_FAULT_PERCENT = 70;

  /**
   * Draws a plan. Only half of the plans aim for the {@link Situation} (a rare cluster state) that
   * was reached least often, since that state may be unreachable.
   *
   * @param hasBallast whether there is enough background load to force snapshots
   */
  static SuccessionPlan draw(Map<Situation, Integer> timesReached, boolean hasBallast, Seed seed) {
    Map<RejoinPoint, ExtraFault> extraFaults = new EnumMap<>(RejoinPoint.class);
    for (RejoinPoint point : RejoinPoint.values()) {
      Seed pointSeed = seed.child(point.name());
      if (pointSeed.below(100) < EXTRA_FAULT_PERCENT) {
        extraFaults.put(point, pointSeed.child("strike").pick(EXTRA_FAULTS));
      }
    }
    boolean successorNeedsSnapshot = seed.child("successor").flip();
    boolean crashesInRecovery = seed.child("recovery").below(8) == 0;
    boolean targetsRarestSituation = seed.child("aims").flip();
    if (targetsRarestSituation) {
      switch (rarest(timesReached, hasBallast, seed)) {
        case LED_AFTER_DIFF -> successorNeedsSnapshot = false;
        case LED_AFTER_SNAPSHOT -> successorNeedsSnapshot = true;
        case SERVED_LAGGING_NODE -> extraFaults.remove(RejoinPoint.ELECTION);
        case STRUCK_IN_CATCH_UP -> extraFaults.put(RejoinPoint.CATCH_UP, ExtraFault.AT_SYSCALL);
        case STRUCK_IN_ELECTION -> extraFaults.put(RejoinPoint.ELECTION, ExtraFault.AT_SYSCALL);
        case STRUCK_IN_RECOVERY -> crashesInRecovery = true;
      }
    }
    boolean votersNeedSnapshot = seed.child("voters").below(4) == 0;
    return new SuccessionPlan(
        hasBallast && successorNeedsSnapshot ? Lag.SNAPSHOT : Lag.DIFF,
        hasBallast && votersNeedSnapshot ? Lag.SNAPSHOT : Lag.DIFF,
        /* votersLeaveFirst= */ seed.child("needed").flip(),
        extraFaults,
        crashesInRecovery);
  }

  private static Situation rarest(
      Map<Situation, Integer> timesReached, boolean hasBallast, Seed seed) {
    return seed.shuffle(List.of(Situation.values())).stream()
        .filter(it -> hasBallast || it != Situation.LED_AFTER_SNAPSHOT)
        .min(Comparator.comparingInt(it -> timesReached.getOrDefault(it, 0)))
        .orElseThrow();
  }

  boolean needsSnapshot() {
    return successorLag == Lag.SNAPSHOT || voterLag == Lag.SNAPSHOT;
  }
}
