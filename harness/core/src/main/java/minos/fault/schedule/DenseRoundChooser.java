package minos.fault.schedule;

import static minos.fault.schedule.DenseRound.hasDenseUse;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.fault.DenseUse;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.schedule.PastRounds.RoundKind;
import minos.generate.Seed;

/**
 * Chooses the next round of the dense schedule (short, overlapping faults). Each round needs a new
 * instance.
 *
 * <p>A store is "slow" if its failover may take 5 s or more. A "succession" is a round in which a
 * follower lags, catches up and becomes the leader. In an "outage", one node is cut off and
 * returns, while some node gets a fault at a system call. The "opening" is the blackout and the
 * long isolation of the leader with which a run begins, unless an earlier run of its suite has
 * passed them. "Ballast" is bulk data written in the background.
 */
final class DenseRoundChooser {

  /** Long isolations take about 1/N of the run time. */
  private static final int LONG_ISOLATION_ONE_IN = 8;

  /** A solo round has a single fault, which needs a healthy cluster. */
  private static final int SOLO_ROUND_ONE_IN = 6;

  /** With a slow store, only 1 in N rounds may use faults that take a timeout to detect. */
  private static final int SILENT_FAULT_ONE_IN = 3;

  /** A slow store gets one {@link CatchUpRound} for this many other rounds. */
  private static final int ROUNDS_PER_CATCH_UP = 2;

  /**
   * The most attempts at a blackout (a power loss of all nodes), a run's first test of durability.
   */
  private static final int BLACKOUTS_MAX = 2;

  /** After this time, untested faults that are required for a pass take priority. */
  private static final long OVERDUE_NANOS = 30_000_000_000L;

  private final DenseTargets targets;
  private final StoreView view;
  private final Seed seed;
  private final PastRounds past;
  private final long elapsedNanos;
  private final List<FaultType> allowedTypes;
  private final List<FaultType> untestedTypes;
  private final DenseFaults faults;
  private final RoundBuilder steps;

  /**
   * The chosen round.
   *
   * @param past includes this round
   */
  record Choice(RoundKind kind, List<RoundStep> steps, PastRounds past) {

    private Choice withLag(FollowerLag lag) {
      return new Choice(kind, steps, past.withLag(lag));
    }
  }

  DenseRoundChooser(DenseTargets targets, PastRounds past, long elapsedNanos) {
    this.targets = targets;
    this.view = targets.view();
    this.seed = targets.seed();
    this.past = past;
    this.elapsedNanos = elapsedNanos;
    this.allowedTypes = targets.selectedFaults().stream().map(Fault::type).distinct().toList();
    this.untestedTypes = past.typesLeftToTry(view.coverage());
    this.faults = new DenseFaults(allowedTypes, preferredTypes(), seed.child("types"));
    this.steps = new RoundBuilder(targets, past.faultCount(), seed);
  }

  Choice choose() {
    // Prefer the types that the suite has not tested, but only in half of the rounds: a type that
    // never takes effect stays untested, and would crowd out all other types.
    if (chanceOneIn(2, "missed types")) {
      faults.preferUntilDrawn(typesMissedBySuite());
    }
    if (view.hasSlowFailover() && !chanceOneIn(SILENT_FAULT_ONE_IN, "silent")) {
      faults.avoidSilentOutages();
    }
    DenseRound round = new DenseRound(faults, targets, steps, seed);
    Optional<FaultType> powerLoss =
        allowedTypes.stream().filter(FaultType::losesPowerImmediately).findFirst();
    if (powerLoss.isPresent() && isBlackoutDue()) {
      return choice(RoundKind.BLACKOUT, round.totalPowerLoss(powerLoss.get()));
    }
    // A slow store has so few rounds that the long isolation might never get its turn.
    boolean isIsolationUrgent =
        view.hasSlowFailover() && round.canIsolate() && longIsolationCount() == 0;
    Optional<Choice> targeted =
        isIsolationUrgent || hasUrgentFaults() ? Optional.empty() : chooseTargetedRound();
    if (targeted.isPresent()) {
      return targeted.get();
    }
    if (round.canIsolate() && isLongIsolationDue()) {
      return choice(RoundKind.LONG_ISOLATION, round.longIsolation());
    }
    return choice(RoundKind.OTHER, isSoloRoundDue() ? round.singleFault() : round.randomMoves());
  }

  /** Chooses a round that aims at one part of the store; empty if none is due. */
  private Optional<Choice> chooseTargetedRound() {
    MaintenanceRound maintenance = new MaintenanceRound(faults, targets, steps);
    SuccessionRound succession = new SuccessionRound(faults, targets, steps);
    OutageRound outage = new OutageRound(faults, targets, steps);
    CatchUpRound catchUp = new CatchUpRound(faults, targets, steps);
    FormerLeaderRound formerLeader = new FormerLeaderRound(faults, targets, steps);
    // Outages and catch-ups test system call faults only in passing, so their own round is first.
    boolean areSyscallFaultsUrgent =
        view.hasSlowFailover() && faults.hasUntested(hasDenseUse(DenseUse.AT_CALL));
    if (areSyscallFaultsUrgent && maintenance.hasSyscallFaults()) {
      return Optional.of(choice(RoundKind.OTHER, maintenance.drawSyscallFaults(succession)));
    }
    if (catchUp.isPossible() && isCatchUpDue()) {
      return Optional.of(drawCatchUp(catchUp));
    }
    if (outage.isPossible() && isOutageDue()) {
      // Outages count toward the quota of successions.
      return Optional.of(choice(RoundKind.SUCCESSION, outage.draw()));
    }
    if (succession.isPossible() && isSuccessionDue()) {
      return Optional.of(drawSuccession(succession));
    }
    if (formerLeader.isPossible() && isFormerLeaderDue()) {
      return Optional.of(choice(RoundKind.OTHER, formerLeader.draw()));
    }
    if (view.hasBallast() && maintenance.canInterruptCustomFault() && chanceOneIn(2, "action")) {
      return Optional.of(choice(RoundKind.OTHER, maintenance.drawInterruptedCustomFault()));
    }
    if (maintenance.hasSyscallFaults() && isSyscallRoundDue()) {
      boolean usesOutage = outage.isPossible() && chanceOneIn(3, "outage for calls");
      List<RoundStep> drawn =
          usesOutage ? outage.draw() : maintenance.drawSyscallFaults(succession);
      return Optional.of(choice(RoundKind.OTHER, drawn));
    }
    return Optional.empty();
  }

  private Choice drawSuccession(SuccessionRound round) {
    SuccessionPlan plan =
        SuccessionPlan.draw(view.coverage().situations(), view.hasBallast(), seed.child("plan"));
    FollowerLag lag = snapshotLag();
    Choice choice = choice(RoundKind.SUCCESSION, round.draw(plan, lag.durationNanos()));
    return plan.needsSnapshot() ? choice.withLag(lag) : choice;
  }

  private Choice drawCatchUp(CatchUpRound round) {
    if (view.hasBallast() && chanceOneIn(2, "snapshot")) {
      FollowerLag lag = snapshotLag();
      return choice(RoundKind.CATCH_UP, round.draw(lag.durationNanos())).withLag(lag);
    }
    return choice(RoundKind.CATCH_UP, round.draw(/* lagNanos= */ 0));
  }

  /** How long to isolate a follower so that it needs a snapshot; adapts to earlier rounds. */
  private FollowerLag snapshotLag() {
    return past.lag()
        .map(last -> last.next(view, elapsedNanos))
        .orElseGet(
            () -> new FollowerLag(/* level= */ seed.child("absence").below(2), elapsedNanos));
  }

  private Choice choice(RoundKind kind, List<RoundStep> drawnSteps) {
    return new Choice(kind, drawnSteps, past.withRound(kind, steps.injectedTypes()));
  }

  private boolean isBlackoutDue() {
    return !view.coverage().openingCoverage().hasBlackout()
        && past.roundCount(RoundKind.BLACKOUT) < BLACKOUTS_MAX;
  }

  private int longIsolationCount() {
    boolean isTestedInSuite =
        view.coverage().openingCoverage().leaderOutageNanos() > view.failoverNanos();
    return past.roundCount(RoundKind.LONG_ISOLATION) + (isTestedInSuite ? 1 : 0);
  }

  private boolean isLongIsolationDue() {
    int isolations = longIsolationCount();
    if (isolations == 0) {
      return true;
    }
    long isolatedNanos = isolations * view.failoverNanos();
    return untestedTypes.isEmpty() && isolatedNanos * LONG_ISOLATION_ONE_IN <= elapsedNanos;
  }

  private boolean isSoloRoundDue() {
    List<FaultType> solo = allowedTypes.stream().filter(hasDenseUse(DenseUse.OWN_ROUND)).toList();
    if (solo.isEmpty()) {
      return false;
    }
    boolean isUrgent = isCustomFaultDue() || !Collections.disjoint(solo, overdueTypes());
    boolean isPreferred = !Collections.disjoint(solo, preferredTypes());
    boolean isOnlyChoice =
        allowedTypes.stream().allMatch(hasDenseUse(DenseUse.AT_CALL).or(solo::contains));
    return isUrgent || isOnlyChoice || chanceOneIn(isPreferred ? 2 : SOLO_ROUND_ONE_IN, "alone");
  }

  /** A fast store gets enough interrupted catch-ups from its many successions. */
  private boolean isCatchUpDue() {
    int otherRounds = past.roundCount(RoundKind.SUCCESSION) + past.roundCount(RoundKind.OTHER);
    boolean isBelowQuota = past.roundCount(RoundKind.CATCH_UP) * ROUNDS_PER_CATCH_UP <= otherRounds;
    return view.hasSlowFailover() && untestedRequiredTypes().isEmpty() && isBelowQuota;
  }

  /**
   * Successions are long, so their quota counts faults, not rounds. The many short faults of
   * catch-up rounds do not count, or successions would crowd out all other rounds.
   */
  private boolean isSuccessionDue() {
    int quotaPercent = (view.hasSlowFailover() ? 55 : 20) + (view.hasBallast() ? 15 : 0);
    int faultCount = past.faultCount() - past.faultCount(RoundKind.CATCH_UP);
    boolean isBelowQuota = 100 * past.faultCount(RoundKind.SUCCESSION) < quotaPercent * faultCount;
    return isBelowQuota && !chanceOneIn(4, "succession");
  }

  /** Outages are short, so a slow store gets many, once the required faults are tested. */
  private boolean isOutageDue() {
    return view.hasSlowFailover() && untestedRequiredTypes().isEmpty() && chanceOneIn(2, "outage");
  }

  /**
   * A {@link FormerLeaderRound} depends on quick restarts and elections, so a slow store does not
   * get it.
   */
  private boolean isFormerLeaderDue() {
    return !view.hasSlowFailover() && longIsolationCount() > 0 && chanceOneIn(3, "former leader");
  }

  private boolean isSyscallRoundDue() {
    if (targets.selectedFaults().stream()
        .map(Fault::type)
        .allMatch(hasDenseUse(DenseUse.AT_CALL))) {
      return true;
    }
    boolean areNonSyscallTypesTested =
        untestedTypes.stream().allMatch(hasDenseUse(DenseUse.AT_CALL));
    if (targets.roles().nodeCount() == 1) {
      // Most bugs of a single server are in its file handling.
      return areNonSyscallTypesTested ? !chanceOneIn(4, "calls") : chanceOneIn(4, "calls");
    }
    boolean areOnlySyscallFaultsUntested = areNonSyscallTypesTested && !untestedTypes.isEmpty();
    return areOnlySyscallFaultsUntested || chanceOneIn(view.hasBallast() ? 2 : 8, "calls");
  }

  private boolean hasUrgentFaults() {
    // Background faults, which last a whole round, occur only in rounds of random moves. The run
    // is extended until they are tested.
    boolean isBackgroundFaultOverdue =
        elapsedNanos >= OVERDUE_NANOS
            && preferredTypes().stream().anyMatch(hasDenseUse(DenseUse.BACKGROUND));
    return isCustomFaultDue() || !overdueTypes().isEmpty() || isBackgroundFaultOverdue;
  }

  /** Custom faults are short, and must be tested alone before other rounds use them. */
  private boolean isCustomFaultDue() {
    return preferredTypes().stream().anyMatch(type -> type.family() == Fault.Family.CUSTOM);
  }

  private List<FaultType> preferredTypes() {
    return overdueTypes().isEmpty() ? untestedTypes : overdueTypes();
  }

  /**
   * The types that no earlier run has tested, and that this run has not tried. A run needs only one
   * type of each family, so a whole suite could otherwise damage snapshots, but never a log.
   */
  private List<FaultType> typesMissedBySuite() {
    Set<FaultType> tested = view.coverage().typesTestedInSuite();
    if (tested.isEmpty()) {
      return List.of();
    }
    return allowedTypes.stream()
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
            .filter(fault -> !untestedTypes.contains(fault.type()))
            .map(Fault::family)
            .toList();
    return untestedTypes.stream()
        .filter(type -> type.family().has(FamilyTrait.MUST_BE_TESTED))
        .filter(type -> !testedFamilies.contains(type.family()))
        .toList();
  }

  /** True with a probability of 1/n. Each label gives an independent draw. */
  private boolean chanceOneIn(int n, String label) {
    return seed.child(label).below(n) == 0;
  }
}
