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
 * @param heirLag how far the next leader falls behind
 * @param voterLag how far the nodes that elect it fall behind
 * @param isHeirNeeded whether the voters leave before the heir returns, so that its catch-up
 *     restores the majority
 * @param strikes what hits a node at each moment; no entry for an undisturbed moment
 * @param strikesRecovery whether the heir is restarted after its catch-up, and struck while it
 *     recovers
 */
record SuccessionPlan(
    Lag heirLag,
    Lag voterLag,
    boolean isHeirNeeded,
    Map<Moment, Strike> strikes,
    boolean strikesRecovery) {
  /** What a node needs to catch up. */
  enum Lag {
    DIFF,
    SNAPSHOT
  }

  /** When nodes return. */
  enum Moment {
    /** The heir catches up. */
    CATCH_UP,
    /** The voters elect the heir, and catch up from it. */
    ELECTION,
    /** The former leader gives up its last entries, and catches up. */
    LEADER_RETURN
  }

  /** What hits the returning node. */
  enum Strike {
    /** A crash or a failing write that is armed before the return. */
    AT_CALL,
    /** It is killed, stopped or cut off again, soon after its return. */
    INTERRUPT,
    /** The same happens to the node that it catches up from. */
    INTERRUPT_LEADER,
    /** All nodes of the majority are ended at once, as soon as they serve clients. */
    RESTART_MAJORITY,
    /** An action of the description, such as a compaction. */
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
   * Draws a plan. Every second plan aims at the rarest situation; not all, since a store may never
   * get there.
   *
   * @param hasBallast whether the load is enough to make a node need a snapshot
   */
  static SuccessionPlan draw(Map<Situation, Integer> reached, boolean hasBallast, Seed seed) {
    Map<Moment, Strike> strikes = new EnumMap<>(Moment.class);
    for (Moment moment : Moment.values()) {
      Seed lot = seed.child(moment.name());
      if (lot.below(100) < STRIKE_PERCENT) {
        strikes.put(moment, lot.child("strike").pick(STRIKES));
      }
    }
    boolean heirNeedsSnapshot = seed.child("heir").flip();
    boolean strikesRecovery = seed.child("recovery").below(8) == 0;
    if (seed.child("aims").flip()) {
      switch (rarest(reached, hasBallast, seed)) {
        case LED_AFTER_DIFF -> heirNeedsSnapshot = false;
        case LED_AFTER_SNAPSHOT -> heirNeedsSnapshot = true;
        case SERVED_LAGGING_NODE -> strikes.remove(Moment.ELECTION);
        case STRUCK_IN_CATCH_UP -> strikes.put(Moment.CATCH_UP, Strike.AT_CALL);
        case STRUCK_IN_ELECTION -> strikes.put(Moment.ELECTION, Strike.AT_CALL);
        case STRUCK_IN_RECOVERY -> strikesRecovery = true;
      }
    }
    return new SuccessionPlan(
        hasBallast && heirNeedsSnapshot ? Lag.SNAPSHOT : Lag.DIFF,
        hasBallast && seed.child("voters").below(4) == 0 ? Lag.SNAPSHOT : Lag.DIFF,
        seed.child("needed").flip(),
        strikes,
        strikesRecovery);
  }

  private static Situation rarest(Map<Situation, Integer> reached, boolean hasBallast, Seed seed) {
    return seed.shuffle(List.of(Situation.values())).stream()
        .filter(it -> hasBallast || it != Situation.LED_AFTER_SNAPSHOT)
        .min(Comparator.comparingInt(it -> reached.getOrDefault(it, 0)))
        .orElseThrow();
  }

  boolean needsSnapshot() {
    return heirLag == Lag.SNAPSHOT || voterLag == Lag.SNAPSHOT;
  }
}
