package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.DELAY;
import static minos.fault.schedule.DenseFaults.KILL;
import static minos.fault.schedule.TwoLeadersRound.REMOVAL;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import minos.fault.FaultType;
import minos.generate.Seed;

/**
 * The kinds of rounds of the dense schedule, and the table of which is drawn when, and how often. A
 * store is "slow" if its failover may take 5 s or more. A row stays only if the score of the
 * search, or a real bug, needs it; see docs/reference/benchmarks.md.
 */
@SuppressWarnings("ImmutableEnumChecker") // the functions have no state
enum RoundKind {
  /** A power loss of all nodes. */
  BLACKOUT(DenseRound::new, DenseRound::canCutPower, DenseRound::totalPowerLoss),
  FIRST_KILL(DenseRound::new, DenseRound::canKillButNotCutPower, DenseRound::killLeader),
  LONG_ISOLATION(DenseRound::new, DenseRound::canIsolate, DenseRound::longIsolation),
  RANDOM_MOVES(DenseRound::new, DenseRound::canMove, DenseRound::randomMoves),
  /** A single fault, which needs a healthy cluster. */
  SOLO(DenseRound::new, DenseRound::hasSingleFault, DenseRound::singleFault),
  SUCCESSION(SuccessionRound::new, SuccessionRound::isPossible, SuccessionRound::draw),
  FORMER_LEADER(FormerLeaderRound::new, FormerLeaderRound::isPossible, FormerLeaderRound::draw),
  CATCH_UP(CatchUpRound::new, CatchUpRound::isPossible, CatchUpRound::draw),
  OUTAGE(OutageRound::new, OutageRound::isPossible, OutageRound::draw),
  SWEEP(SweepRound::new, SweepRound::isPossible, SweepRound::draw),
  STALL(MaintenanceRound::new, MaintenanceRound::canStall, MaintenanceRound::drawStall),
  INTERRUPTED_ACTION(
      MaintenanceRound::new,
      MaintenanceRound::canInterruptCustomFault,
      MaintenanceRound::drawInterruptedCustomFault),
  TAKE_AWAY_COPIES(
      AimedRound::new,
      it -> it.canStrikeHolder(FaultType::losesPowerImmediately),
      AimedRound::takeAwayCopies),
  RESTART_IN_THE_PAST(
      AimedRound::new, AimedRound::canRestartInThePast, AimedRound::restartInThePast),
  DAMAGE_HOLDER(AimedRound::new, AimedRound::canDamageHolder, AimedRound::damageHolder),
  LOCAL_READER(AimedRound::new, AimedRound::canPartition, AimedRound::cutOffLocalReader),
  LATE_APPENDS(TwoLeadersRound::new, it -> it.canUse(DELAY), TwoLeadersRound::lateAppends),
  LATE_REPLIES(TwoLeadersRound::new, it -> it.canUse(DELAY), TwoLeadersRound::lateReplies),
  RIVAL_CANDIDATES(
      TwoLeadersRound::new,
      it -> it.canUse(DELAY) && it.canUse(KILL),
      TwoLeadersRound::rivalCandidates),
  EVEN_SPLIT(TwoLeadersRound::new, it -> it.canUse(REMOVAL), TwoLeadersRound::evenSplit);

  /** In place of a weight: the topmost such row whose condition holds is taken. */
  private static final int FIRST = Integer.MAX_VALUE;

  private record Row(
      RoundKind kind, Predicate<RoundConditions> condition, int fastWeight, int slowWeight) {}

  private static final List<Row> TABLE =
      List.of(
          // The surest way to a contradiction.
          new Row(TAKE_AWAY_COPIES, RoundConditions::hasFreshUnsyncedWrite, FIRST, FIRST),
          // What a run needs in order to pass.
          new Row(BLACKOUT, RoundConditions::lacksBlackout, FIRST, FIRST),
          new Row(FIRST_KILL, RoundConditions::lacksKill, FIRST, FIRST),
          new Row(LONG_ISOLATION, RoundConditions::lacksLongIsolation, FIRST, FIRST),
          new Row(SOLO, RoundConditions::hasUrgentSoloFault, FIRST, FIRST),
          new Row(DAMAGE_HOLDER, RoundConditions::hasOverdueDamage, FIRST, FIRST),
          new Row(RANDOM_MOVES, RoundConditions::hasOverdueFault, FIRST, FIRST),
          new Row(SWEEP, RoundConditions::lacksAnswerOfSingleServer, FIRST, FIRST),
          new Row(RESTART_IN_THE_PAST, RoundConditions::lacksPastOfSingleServer, FIRST, FIRST),
          new Row(STALL, RoundConditions::lacksOnlyStall, FIRST, FIRST),
          new Row(SWEEP, RoundConditions::lacksOnlySyscallFaults, FIRST, FIRST),
          new Row(SWEEP, RoundConditions::lacksSweptFault, 20, FIRST),
          new Row(STALL, RoundConditions::lacksStall, 10, 6),
          new Row(SOLO, RoundConditions::lacksSoloFault, 20, 6),
          new Row(DAMAGE_HOLDER, RoundConditions::lacksDamage, 10, 12),
          new Row(SOLO, always -> true, 2, 1),
          new Row(RANDOM_MOVES, always -> true, 15, 6),
          // What the score needs.
          new Row(TAKE_AWAY_COPIES, RoundConditions::hasSeenUnsyncedWrite, 60, 30),
          new Row(DAMAGE_HOLDER, always -> true, 20, 12),
          new Row(LOCAL_READER, RoundConditions::hasSeenLocalRead, 35, 15),
          new Row(LATE_APPENDS, always -> true, 25, 15),
          new Row(LATE_REPLIES, always -> true, 15, 6),
          new Row(RIVAL_CANDIDATES, always -> true, 15, 0),
          new Row(EVEN_SPLIT, it -> it.past().roundCount(EVEN_SPLIT) == 0, 20, 6),
          // What bugs in real servers need.
          new Row(SWEEP, always -> true, 20, 8),
          new Row(SWEEP, RoundConditions::hasBallast, 60, 11),
          new Row(SWEEP, RoundConditions::isSingleServer, 400, 200),
          new Row(STALL, always -> true, 3, 1),
          new Row(RESTART_IN_THE_PAST, RoundConditions::lacksRestartInThePast, 10, 3),
          new Row(FORMER_LEADER, always -> true, 25, 0),
          new Row(SUCCESSION, always -> true, 15, 20),
          new Row(CATCH_UP, RoundConditions::hasTestedRequiredFaults, 0, 30),
          new Row(OUTAGE, RoundConditions::hasTestedRequiredFaults, 6, 30),
          new Row(INTERRUPTED_ACTION, RoundConditions::hasBallast, 40, 12));

  /** Whether the store and the selected faults allow such a round. */
  private final BiPredicate<DenseTargets, RoundBuilder> isPossible;

  final BiFunction<DenseTargets, RoundBuilder, List<RoundStep>> steps;

  <R> RoundKind(
      BiFunction<DenseTargets, RoundBuilder, R> round,
      Predicate<R> isPossible,
      Function<R, List<RoundStep>> draw) {
    this.isPossible = (targets, builder) -> isPossible.test(round.apply(targets, builder));
    this.steps = round.andThen(draw);
  }

  /** Draws one of the kinds that the store and the selected faults allow. */
  static RoundKind draw(RoundConditions now, RoundBuilder builder, Seed seed) {
    List<RoundKind> lots = new ArrayList<>();
    for (Row row : TABLE) {
      if (row.condition().test(now) && row.kind().isPossible.test(now.targets(), builder)) {
        int weight = now.targets().view().hasSlowFailover() ? row.slowWeight() : row.fastWeight();
        if (weight == FIRST) {
          return row.kind();
        }
        lots.addAll(Collections.nCopies(weight, row.kind()));
      }
    }
    return lots.isEmpty() ? RANDOM_MOVES : seed.pick(lots);
  }
}
