package minos.fault.schedule;

import java.util.List;
import java.util.Optional;
import minos.fault.FaultType;
import minos.generate.Seed;

/**
 * Draws the next round of the dense schedule, of the kind that {@link RoundKind} picks. Each round
 * needs a new instance.
 */
final class DenseRoundChooser {
  /** With a slow store, only 1 in N rounds may use faults that take a timeout to detect. */
  private static final int SILENT_FAULT_ONE_IN = 3;

  final DenseRound moves;
  final AimedRound aimed;
  final TwoLeadersRound twoLeaders;
  final MaintenanceRound maintenance;
  final SuccessionRound succession;
  final OutageRound outage;
  final CatchUpRound catchUp;
  final FormerLeaderRound formerLeader;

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

  DenseRoundChooser(DenseTargets targets, PastRounds past, long elapsedNanos) {
    this.now = new RoundConditions(targets, past, elapsedNanos);
    this.targets = targets;
    this.seed = targets.seed();
    this.past = past;
    this.faults = new DenseFaults(now.allowedTypes(), now.preferredTypes(), seed.child("types"));
    this.steps = new RoundBuilder(faults, targets, past.faultCount(), seed);
    this.moves = new DenseRound(faults, targets, steps);
    this.aimed = new AimedRound(targets, steps);
    this.twoLeaders = new TwoLeadersRound(targets, steps);
    this.maintenance = new MaintenanceRound(targets, steps);
    this.succession = new SuccessionRound(targets, steps);
    this.outage = new OutageRound(targets, steps);
    this.catchUp = new CatchUpRound(targets, steps);
    this.formerLeader = new FormerLeaderRound(targets, steps);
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
    RoundKind kind = RoundKind.draw(now, this, seed.child("kind"));
    List<RoundStep> drawn = kind.steps.apply(this);
    return new Choice(kind, drawn, past.withRound(kind, steps.injectedTypes()));
  }

  Optional<FaultType> powerLoss() {
    return now.allowedTypes().stream().filter(FaultType::losesPowerImmediately).findFirst();
  }

  List<RoundStep> drawCatchUp() {
    return catchUp.draw(now.hasBallast() && seed.child("snapshot").flip() ? takeSnapshotLag() : 0);
  }

  List<RoundStep> drawSuccession() {
    SuccessionPlan plan =
        SuccessionPlan.draw(
            targets.view().coverage().situations(), now.hasBallast(), seed.child("plan"));
    return succession.draw(plan, plan.needsSnapshot() ? takeSnapshotLag() : 0);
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
