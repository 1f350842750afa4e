package minos.fault.schedule;

import static minos.fault.schedule.RoundKind.BLACKOUT;
import static minos.fault.schedule.RoundKind.CATCH_UP;
import static minos.fault.schedule.RoundKind.DAMAGE_HOLDER;
import static minos.fault.schedule.RoundKind.FAILED_WRITE;
import static minos.fault.schedule.RoundKind.FORMER_LEADER;
import static minos.fault.schedule.RoundKind.INTERRUPTED_ACTION;
import static minos.fault.schedule.RoundKind.LOCAL_READER;
import static minos.fault.schedule.RoundKind.LONG_ISOLATION;
import static minos.fault.schedule.RoundKind.OUTAGE;
import static minos.fault.schedule.RoundKind.RANDOM_MOVES;
import static minos.fault.schedule.RoundKind.SKIPPED_SYNC;
import static minos.fault.schedule.RoundKind.SOLO;
import static minos.fault.schedule.RoundKind.SUCCESSION;
import static minos.fault.schedule.RoundKind.SYSTEM_CALLS;
import static minos.fault.schedule.RoundKind.TAKE_AWAY_COPIES;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import minos.generate.Seed;

/**
 * The policy of the dense schedule: which kind of round is drawn when, and how often. A store is
 * "slow" if its failover may take 5 s or more. A row stays only if the score of the search, or a
 * real bug, needs it; see docs/reference/benchmarks.md.
 */
final class RoundTable {
  /** In place of a weight: the topmost such row whose condition holds is taken. */
  private static final int FIRST = Integer.MAX_VALUE;

  private record Row(
      RoundKind kind, Predicate<RoundConditions> condition, int fastWeight, int slowWeight) {}

  private static final List<Row> ROWS =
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
          new Row(SOLO, always(), 6, 2),
          new Row(RANDOM_MOVES, always(), 25, 12),
          // What the score needs.

          new Row(TAKE_AWAY_COPIES, RoundConditions::hasSeenUnsyncedWrite, 60, 30),
          new Row(DAMAGE_HOLDER, always(), 20, 12),
          new Row(LOCAL_READER, RoundConditions::hasSeenLocalRead, 20, 12),
          // What bugs in real servers need.
          new Row(SKIPPED_SYNC, RoundConditions::hasBallast, 40, 6),
          new Row(FAILED_WRITE, always(), 15, 6),
          new Row(FORMER_LEADER, always(), 25, 0),
          new Row(SUCCESSION, always(), 15, 20),
          new Row(CATCH_UP, RoundConditions::hasTestedRequiredFaults, 0, 30),
          new Row(OUTAGE, RoundConditions::hasTestedRequiredFaults, 6, 30),
          new Row(SYSTEM_CALLS, always(), 5, 2),
          new Row(SYSTEM_CALLS, RoundConditions::hasBallast, 20, 5),
          new Row(SYSTEM_CALLS, RoundConditions::isSingleServer, 100, 50),
          new Row(INTERRUPTED_ACTION, RoundConditions::hasBallast, 40, 12));

  private RoundTable() {}

  private static Predicate<RoundConditions> always() {
    return any -> true;
  }

  /** Draws one of the kinds that the store and the selected faults allow. */
  static RoundKind draw(RoundConditions now, Predicate<RoundKind> isPossible, Seed seed) {
    List<RoundKind> lots = new ArrayList<>();
    for (Row row : ROWS) {
      if (row.condition().test(now) && isPossible.test(row.kind())) {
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
