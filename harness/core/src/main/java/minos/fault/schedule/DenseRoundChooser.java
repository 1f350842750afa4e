package minos.fault.schedule;

import static minos.fault.schedule.DenseRound.hasDenseUse;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
import minos.fault.FaultType;
import minos.generate.Seed;

/**
 * Draws the next round of the dense schedule, of the kind that the {@link RoundTable} picks. Each
 * round needs a new instance.
 */
final class DenseRoundChooser {
  /** With a slow store, only 1 in N rounds may use faults that take a timeout to detect. */
  private static final int SILENT_FAULT_ONE_IN = 3;

  private final RoundConditions now;
  private final DenseTargets targets;
  private final Seed seed;
  private final DenseFaults faults;
  private final RoundBuilder steps;
  private PastRounds past;

  /**
   * The chosen round.
   *
   * @param past includes this round
   */
  record Choice(RoundKind kind, List<RoundStep> steps, PastRounds past) {}

  /** How to draw a kind of round, if the store and the selected faults allow it. */
  private record Recipe(boolean isPossible, Supplier<List<RoundStep>> draw) {}

  DenseRoundChooser(DenseTargets targets, PastRounds past, long elapsedNanos) {
    this.now = new RoundConditions(targets, past, elapsedNanos);
    this.targets = targets;
    this.seed = targets.seed();
    this.past = past;
    this.faults = new DenseFaults(now.allowedTypes(), now.preferredTypes(), seed.child("types"));
    this.steps = new RoundBuilder(targets, past.faultCount(), seed);
  }

  Choice choose() {
    // Prefer the types that the suite has not tested, but only in half of the rounds: a type that
    // never takes effect stays untested, and would crowd out all other types.
    if (seed.child("missed types").flip()) {
      faults.preferUntilDrawn(now.typesMissedBySuite());
    }
    if (targets.view().hasSlowFailover() && seed.child("silent").below(SILENT_FAULT_ONE_IN) > 0) {
      faults.avoidSilentOutages();
    }
    RoundKind kind = RoundTable.draw(now, it -> recipe(it).isPossible(), seed.child("kind"));
    List<RoundStep> drawn = recipe(kind).draw().get();
    return new Choice(kind, drawn, past.withRound(kind, steps.injectedTypes()));
  }

  private Recipe recipe(RoundKind kind) {
    DenseRound round = new DenseRound(faults, targets, steps, seed);
    AimedRound aimed = new AimedRound(faults, targets, steps);
    MaintenanceRound maintenance = new MaintenanceRound(faults, targets, steps);
    SuccessionRound succession = new SuccessionRound(faults, targets, steps);
    OutageRound outage = new OutageRound(faults, targets, steps);
    CatchUpRound catchUp = new CatchUpRound(faults, targets, steps);
    FormerLeaderRound formerLeader = new FormerLeaderRound(faults, targets, steps);
    Optional<FaultType> powerLoss =
        now.allowedTypes().stream().filter(FaultType::losesPowerImmediately).findFirst();
    Predicate<FaultType> isSolo = hasDenseUse(DenseUse.OWN_ROUND);
    return switch (kind) {
      case BLACKOUT ->
          new Recipe(powerLoss.isPresent(), () -> round.totalPowerLoss(powerLoss.orElseThrow()));
      case LONG_ISOLATION -> new Recipe(round.canIsolate(), round::longIsolation);
      case RANDOM_MOVES ->
          new Recipe(
              faults.hasTypeMatching(isSolo.or(hasDenseUse(DenseUse.AT_CALL)).negate()),
              round::randomMoves);
      case SOLO -> new Recipe(faults.hasTypeMatching(isSolo), round::singleFault);
      case SUCCESSION -> new Recipe(succession.isPossible(), () -> drawSuccession(succession));
      case FORMER_LEADER -> new Recipe(formerLeader.isPossible(), formerLeader::draw);
      case CATCH_UP ->
          new Recipe(
              catchUp.isPossible(),
              () ->
                  catchUp.draw(
                      now.hasBallast() && seed.child("snapshot").flip() ? takeSnapshotLag() : 0));
      case OUTAGE -> new Recipe(outage.isPossible(), outage::draw);
      case SYSTEM_CALLS ->
          new Recipe(
              maintenance.hasSyscallFaults(), () -> maintenance.drawSyscallFaults(succession));
      case INTERRUPTED_ACTION ->
          new Recipe(
              maintenance.canInterruptCustomFault(), maintenance::drawInterruptedCustomFault);
      case TAKE_AWAY_COPIES ->
          new Recipe(
              aimed.canStrikeHolder(FaultType::losesPowerImmediately), aimed::takeAwayCopies);
      case SKIPPED_SYNC ->
          new Recipe(
              aimed.canStrikeHolder(BuiltInFaultType.POWER_LOSS_AT_CALL::equals),
              aimed::losePowerAfterSkippedSync);
      case FAILED_WRITE ->
          new Recipe(
              aimed.canStrikeHolder(BuiltInFaultType.ERROR_AT_CALL::equals), aimed::failWrite);
      case DAMAGE_HOLDER -> new Recipe(aimed.canDamageHolder(), aimed::damageHolder);
      case LOCAL_READER -> new Recipe(aimed.canPartition(), aimed::cutOffLocalReader);
    };
  }

  private List<RoundStep> drawSuccession(SuccessionRound round) {
    SuccessionPlan plan =
        SuccessionPlan.draw(
            targets.view().coverage().situations(), now.hasBallast(), seed.child("plan"));
    return round.draw(plan, plan.needsSnapshot() ? takeSnapshotLag() : 0);
  }

  /**
   * How many nanoseconds to isolate a follower so that it needs a snapshot; adapts to earlier
   * rounds.
   */
  private long takeSnapshotLag() {
    FollowerLag lag =
        past.lag()
            .map(last -> last.next(targets.view(), now.elapsedNanos()))
            .orElseGet(() ->
                new FollowerLag(/* level= */ seed.child("absence").below(2), now.elapsedNanos()));
    past = past.withLag(lag);
    return lag.durationNanos();
  }
}
