package minos.fault.schedule;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import minos.fault.Situation;
import minos.generate.Seed;

/**
 * The choices of one {@link SuccessionRound}.
 *
 * @param successorLag how far the successor (the next leader) falls behind
 * @param voterLag how far the nodes that elect it fall behind
 * @param isSuccessorNeeded whether the voters leave before the successor returns, so that its
 *     catch-up restores the majority
 * @param strikes the extra fault at each moment, if any
 * @param crashesInRecovery whether the successor is restarted after its catch-up, and crashed
 *     during recovery
 */
record SuccessionPlan(
    Lag successorLag,
    Lag voterLag,
    boolean isSuccessorNeeded,
    Map<Moment, Strike> strikes,
    boolean crashesInRecovery) {
  /** What a node needs to catch up. */
  enum Lag {
    DIFF,
    SNAPSHOT
  }

  /** The moments at which nodes rejoin. */
  enum Moment {
    /** The successor catches up. */
    CATCH_UP,
    /** The voters elect the successor, and catch up from it. */
    ELECTION,
    /** The former leader discards its last entries, and catches up. */
    LEADER_RETURN
  }

  /** An extra fault as a node rejoins. */
  enum Strike {
    /** A crash or a failing write that is armed before the return. */
    AT_CALL,
    /** The node is killed, stopped or partitioned again soon after rejoining. */
    INTERRUPT,
    /** Like INTERRUPT, but hits the leader that serves the catch-up. */
    INTERRUPT_LEADER,
    /** The whole majority is killed as soon as it serves clients. */
    RESTART_MAJORITY,
    /** A custom fault, such as a compaction. */
    ACTION
  }

  /** A strike that is listed several times is drawn more often. */
  private static final List<Strike> STRIKES =
      List.of(
          Strike.AT_CALL,
          Strike.AT_CALL,
          Strike.AT_CALL,
          Strike.AT_CALL,
          Strike.AT_CALL,
          Strike.AT_CALL,
          Strike.INTERRUPT,
          Strike.INTERRUPT_LEADER,
          Strike.RESTART_MAJORITY,
          Strike.ACTION);

  private static final int STRIKE_PERCENT = 70;

  /**
   * Draws a plan. Only half of the plans aim for the rarest situation, since a store may never
   * reach it.
   *
   * @param hasBallast whether the load is enough to make a node need a snapshot
   */
  static SuccessionPlan draw(Map<Situation, Integer> timesReached, boolean hasBallast, Seed seed) {
    Map<Moment, Strike> strikes = new EnumMap<>(Moment.class);
    for (Moment moment : Moment.values()) {
      Seed momentSeed = seed.child(moment.name());
      if (momentSeed.below(100) < STRIKE_PERCENT) {
        strikes.put(moment, momentSeed.child("strike").pick(STRIKES));
      }
    }
    boolean successorNeedsSnapshot = seed.child("successor").flip();
    boolean crashesInRecovery = seed.child("recovery").below(8) == 0;
    if (seed.child("aims").flip()) {
      switch (rarest(timesReached, hasBallast, seed)) {
        case LED_AFTER_DIFF -> successorNeedsSnapshot = false;
        case LED_AFTER_SNAPSHOT -> successorNeedsSnapshot = true;
        case SERVED_LAGGING_NODE -> strikes.remove(Moment.ELECTION);
        case STRUCK_IN_CATCH_UP -> strikes.put(Moment.CATCH_UP, Strike.AT_CALL);
        case STRUCK_IN_ELECTION -> strikes.put(Moment.ELECTION, Strike.AT_CALL);
        case STRUCK_IN_RECOVERY -> crashesInRecovery = true;
      }
    }
    return new SuccessionPlan(
        hasBallast && successorNeedsSnapshot ? Lag.SNAPSHOT : Lag.DIFF,
        hasBallast && seed.child("voters").below(4) == 0 ? Lag.SNAPSHOT : Lag.DIFF,
        seed.child("needed").flip(),
        strikes,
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
