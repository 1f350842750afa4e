package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.DELAY;
import static minos.fault.schedule.DenseFaults.KILL;
import static minos.fault.schedule.TwoLeadersRound.REMOVAL;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import minos.fault.BuiltInFaultType;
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
  BLACKOUT(
      it -> it.powerLoss().isPresent(),
      it -> it.moves.totalPowerLoss(it.powerLoss().orElseThrow())),
  LONG_ISOLATION(it -> it.moves.canIsolate(), it -> it.moves.longIsolation()),
  RANDOM_MOVES(it -> it.moves.canMove(), it -> it.moves.randomMoves()),
  /** A single fault, which needs a healthy cluster. */
  SOLO(it -> it.moves.hasSingleFault(), it -> it.moves.singleFault()),
  SUCCESSION(it -> it.succession.isPossible(), DenseRoundChooser::drawSuccession),
  FORMER_LEADER(it -> it.formerLeader.isPossible(), it -> it.formerLeader.draw()),
  CATCH_UP(it -> it.catchUp.isPossible(), DenseRoundChooser::drawCatchUp),
  OUTAGE(it -> it.outage.isPossible(), it -> it.outage.draw()),
  SYSTEM_CALLS(it -> it.maintenance.hasSyscallFaults(), it -> it.maintenance.drawSyscallFaults()),
  INTERRUPTED_ACTION(
      it -> it.maintenance.canInterruptCustomFault(),
      it -> it.maintenance.drawInterruptedCustomFault()),
  TAKE_AWAY_COPIES(
      it -> it.aimed.canStrikeHolder(FaultType::losesPowerImmediately),
      it -> it.aimed.takeAwayCopies()),
  SKIPPED_SYNC(
      it -> it.aimed.canStrikeHolder(BuiltInFaultType.POWER_LOSS_AT_CALL::equals),
      it -> it.aimed.losePowerAfterSkippedSync()),
  FAILED_WRITE(
      it -> it.aimed.canStrikeHolder(BuiltInFaultType.ERROR_AT_CALL::equals),
      it -> it.aimed.failWrite()),
  DAMAGE_HOLDER(it -> it.aimed.canDamageHolder(), it -> it.aimed.damageHolder()),
  LOCAL_READER(it -> it.aimed.canPartition(), it -> it.aimed.cutOffLocalReader()),
  LATE_APPENDS(it -> it.twoLeaders.canUse(DELAY), it -> it.twoLeaders.lateAppends()),
  LATE_REPLIES(it -> it.twoLeaders.canUse(DELAY), it -> it.twoLeaders.lateReplies()),
  RIVAL_CANDIDATES(
      it -> it.twoLeaders.canUse(DELAY) && it.twoLeaders.canUse(KILL),
      it -> it.twoLeaders.rivalCandidates()),
  EVEN_SPLIT(it -> it.twoLeaders.canUse(REMOVAL), it -> it.twoLeaders.evenSplit());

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
          new Row(LONG_ISOLATION, RoundConditions::lacksLongIsolation, FIRST, FIRST),
          new Row(SOLO, RoundConditions::hasUrgentSoloFault, FIRST, FIRST),
          new Row(RANDOM_MOVES, RoundConditions::hasOverdueFault, FIRST, FIRST),
          new Row(SYSTEM_CALLS, RoundConditions::lacksOnlySyscallFaults, FIRST, FIRST),
          new Row(SYSTEM_CALLS, RoundConditions::lacksSyscallFaults, 20, FIRST),
          new Row(SOLO, RoundConditions::lacksSoloFault, 20, 6),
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
          new Row(SKIPPED_SYNC, RoundConditions::hasBallast, 40, 6),
          new Row(FAILED_WRITE, always -> true, 15, 6),
          new Row(FORMER_LEADER, always -> true, 25, 0),
          new Row(SUCCESSION, always -> true, 15, 20),
          new Row(CATCH_UP, RoundConditions::hasTestedRequiredFaults, 0, 30),
          new Row(OUTAGE, RoundConditions::hasTestedRequiredFaults, 6, 30),
          new Row(SYSTEM_CALLS, always -> true, 5, 2),
          new Row(SYSTEM_CALLS, RoundConditions::hasBallast, 20, 5),
          new Row(SYSTEM_CALLS, RoundConditions::isSingleServer, 100, 50),
          new Row(INTERRUPTED_ACTION, RoundConditions::hasBallast, 40, 12));

  /** Whether the store and the selected faults allow such a round. */
  final Predicate<DenseRoundChooser> isPossible;

  final Function<DenseRoundChooser, List<RoundStep>> steps;

  RoundKind(
      Predicate<DenseRoundChooser> isPossible, Function<DenseRoundChooser, List<RoundStep>> steps) {
    this.isPossible = isPossible;
    this.steps = steps;
  }

  /** Draws one of the kinds that the store and the selected faults allow. */
  static RoundKind draw(RoundConditions now, DenseRoundChooser chooser, Seed seed) {
    List<RoundKind> lots = new ArrayList<>();
    for (Row row : TABLE) {
      if (row.condition().test(now) && row.kind().isPossible.test(chooser)) {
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
