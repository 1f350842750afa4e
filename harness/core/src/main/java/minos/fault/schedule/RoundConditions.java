package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.hasDenseUse;

import java.util.List;
import java.util.Set;
import minos.cluster.ErrorPath;
import minos.cluster.StoreEvent;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.FaultType;

/**
 * The conditions of the table in {@link RoundKind}: what a run has seen so far, and what it has yet
 * to test.
 */
record RoundConditions(DenseTargets targets, PastRounds past, long elapsedNanos) {
  private static final int BLACKOUTS_MAX = 2;
  private static final int URGENT_STRIKES = 3;

  /** After this time, untested faults that are required for a pass take priority. */
  private static final long OVERDUE_NANOS = 30_000_000_000L;

  boolean lacksBlackout() {
    return !opening().hasBlackout() && past.roundCount(RoundKind.BLACKOUT) < BLACKOUTS_MAX;
  }

  boolean lacksKill() {
    return past.roundCount(RoundKind.FIRST_KILL) == 0
        && untestedTypes().contains(BuiltInFaultType.KILL);
  }

  boolean lacksLongIsolation() {
    return past.roundCount(RoundKind.LONG_ISOLATION) == 0
        && opening().leaderOutageNanos() <= targets.view().failoverNanos();
  }

  private OpeningCoverage opening() {
    return targets.view().coverage().openingCoverage();
  }

  boolean hasUrgentSoloFault() {
    return isCustomFaultDue() || overdueTypes().stream().anyMatch(hasDenseUse(DenseUse.OWN_ROUND));
  }

  boolean hasOverdueDamage() {
    return overdueTypes().stream().anyMatch(DenseFaults.DAMAGE);
  }

  /**
   * Background faults occur mostly in rounds of random moves, and the run is extended until they
   * are tested.
   */
  boolean hasOverdueFault() {
    return !overdueTypes().isEmpty()
        || (elapsedNanos >= OVERDUE_NANOS && lacks(DenseUse.BACKGROUND));
  }

  boolean lacksSoloFault() {
    return lacks(DenseUse.OWN_ROUND);
  }

  boolean lacksDamage() {
    return lacks(DenseUse.DAMAGE);
  }

  boolean lacksSweptFault() {
    return untestedTypes().stream()
        .anyMatch(hasDenseUse(DenseUse.AT_CALL).and(it -> it != BuiltInFaultType.STALL_AT_CALL));
  }

  boolean lacksStall() {
    return untestedTypes().contains(BuiltInFaultType.STALL_AT_CALL);
  }

  boolean lacksOnlyStall() {
    return lacksOnlySyscallFaults() && !lacksSweptFault();
  }

  /** A single server needs no elections, so each of its runs has time for every answer. */
  boolean lacksAnswerOfSingleServer() {
    return isSingleServer() && past.roundCount(RoundKind.SWEEP) < ErrorPath.Answer.values().length;
  }

  boolean lacksRestartInThePast() {
    return past.roundCount(RoundKind.RESTART_IN_THE_PAST) == 0 && hasBallast();
  }

  boolean lacksPastOfSingleServer() {
    return isSingleServer() && past.roundCount(RoundKind.RESTART_IN_THE_PAST) == 0;
  }

  boolean lacksOnlySyscallFaults() {
    return lacks(DenseUse.AT_CALL)
        && untestedTypes().stream().allMatch(hasDenseUse(DenseUse.AT_CALL));
  }

  private boolean lacks(DenseUse use) {
    return untestedTypes().stream().anyMatch(hasDenseUse(use));
  }

  boolean hasTestedRequiredFaults() {
    return untestedRequiredTypes().isEmpty();
  }

  boolean hasSeenUnsyncedWrite() {
    return targets.view().hasSeen(StoreEvent.Kind.UNSYNCED_WRITE);
  }

  boolean hasFreshUnsyncedWrite() {
    return hasSeenUnsyncedWrite() && past.roundCount(RoundKind.TAKE_AWAY_COPIES) < URGENT_STRIKES;
  }

  boolean hasSeenLocalRead() {
    return targets.view().hasSeen(StoreEvent.Kind.LOCAL_READ);
  }

  boolean hasBallast() {
    return targets.view().hasBallast();
  }

  boolean isSingleServer() {
    return targets.roles().nodeCount() == 1;
  }

  List<FaultType> allowedTypes() {
    return targets.selectedFaults().stream().map(Fault::type).distinct().toList();
  }

  private List<FaultType> untestedTypes() {
    return past.typesLeftToTry(targets.view().coverage());
  }

  /** Custom faults are short, and must be tested alone before other rounds use them. */
  private boolean isCustomFaultDue() {
    return preferredTypes().stream().anyMatch(type -> type.family() == Fault.Family.CUSTOM);
  }

  List<FaultType> preferredTypes() {
    return overdueTypes().isEmpty() ? untestedTypes() : overdueTypes();
  }

  /**
   * The types that no earlier run has tested, and that this run has not tried. A run needs only one
   * type of each family, so a whole suite could otherwise damage snapshots, but never a log.
   */
  List<FaultType> typesMissedBySuite() {
    Set<FaultType> tested = targets.view().coverage().typesTestedInSuite();
    if (tested.isEmpty()) {
      return List.of();
    }
    return allowedTypes().stream()
        .filter(type -> !tested.contains(type) && !past.triesByType().containsKey(type))
        .toList();
  }

  private List<FaultType> overdueTypes() {
    return elapsedNanos < OVERDUE_NANOS ? List.of() : untestedRequiredTypes();
  }

  /** The types of required families in which nothing is tested yet. */
  private List<FaultType> untestedRequiredTypes() {
    List<Fault.Family> testedFamilies =
        targets.selectedFaults().stream()
            .filter(fault -> !untestedTypes().contains(fault.type()))
            .map(Fault::family)
            .toList();
    return untestedTypes().stream()
        .filter(type -> type.family().has(FamilyTrait.MUST_BE_TESTED))
        .filter(type -> !testedFamilies.contains(type.family()))
        .toList();
  }
}
