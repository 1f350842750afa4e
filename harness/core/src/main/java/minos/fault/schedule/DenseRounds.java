package minos.fault.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.Roles;
import minos.cluster.SeenErrorPath;
import minos.cluster.StoreEvent;
import minos.fault.BuiltInFaultType;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.generate.Seed;

/**
 * The rounds (short sequences of faults) of {@code --fault-schedule dense}; {@link RoundKind} picks
 * each one. Between faults, a round waits for events in the store, or for a multiple of the time
 * that an election takes, so a faster store gets more faults.
 *
 * @param selectedFaults all faults that may be drawn
 */
record DenseRounds(List<Fault> selectedFaults, Roles roles, Seed seed, PastRounds past)
    implements Rounds {
  /** With a slow store, only 1 in N rounds may use faults that take a timeout to detect. */
  private static final int SILENT_FAULT_ONE_IN = 3;

  /** More error paths would make every run of a gate longer, so they are left to the nights. */
  private static final int PATHS_OF_ONE_SUITE_MAX = 100;

  /**
   * Creates the dense schedule.
   *
   * @param interval the mean time between faults; empty to adapt to the store
   */
  static FaultSchedule schedule(
      List<NamedFaults> kinds, Roles roles, Optional<Duration> interval, Seed seed) {
    List<Fault> faults = kinds.stream().flatMap(kind -> kind.faults().stream()).toList();
    return RoundSchedule.of(
        new DenseRounds(faults, roles, seed, PastRounds.NONE),
        ElectionTime.of(interval),
        List.of(new RoundStep.Await(StoreEvent.Kind.WRITE, RoundStep.Purpose.START)));
  }

  /** Why these faults cannot be combined in rounds, in one line; empty if they can. */
  static Optional<String> findConflict(List<NamedFaults> kinds) {
    return kinds.stream()
        .filter(kind -> kind.specifiesTarget() || specifiesRole(kind))
        .findFirst()
        .map(kind ->
            "it chooses the nodes itself; name %s instead of %s"
                .formatted(kind.faults().getFirst().type().label(), kind.name()));
  }

  private static boolean specifiesRole(NamedFaults kind) {
    return kind.name().contains("@");
  }

  @Override
  public boolean reactsToStore() {
    return true;
  }

  @Override
  public boolean hasPendingFaults(StoreView view, RoundPosition position) {
    return view.coverage().untestedKinds().stream().anyMatch(past::hasTriesLeft)
        || hasUntriedErrorPaths(view.coverage());
  }

  /** In a suite, a single server finishes the sweep: a cluster takes several times as long. */
  private boolean hasUntriedErrorPaths(StoreView.TestCoverage coverage) {
    if (roles.nodeCount() > 1 || coverage.typesTestedInSuite().isEmpty()) {
      return false;
    }
    List<FaultType> types = selectedFaults.stream().map(Fault::type).toList();
    List<SeenErrorPath> paths =
        coverage.errorPaths().values().stream()
            .flatMap(List::stream)
            .filter(it -> it.occasion() != SeenErrorPath.Occasion.FIRST_START)
            .filter(
                it -> types.contains(BuiltInFaultType.ofCallAction(it.path().answer().action())))
            .toList();
    return paths.size() <= PATHS_OF_ONE_SUITE_MAX
        && paths.stream().anyMatch(it -> it.hits() == 0 && !it.isOutOfReach());
  }

  @Override
  public Optional<DrawnRound> draw(StoreView view, RoundPosition position, long nanos) {
    DenseTargets targets = new DenseTargets(roles, selectedFaults, view, seed);
    RoundConditions now = new RoundConditions(targets, past, nanos);
    RoundBuilder builder = new RoundBuilder(faultsOfRound(now), targets, past.faultCount(), seed);
    RoundKind kind = RoundKind.draw(now, builder, seed.child("kind"));
    List<RoundStep> steps = new ArrayList<>(retryFailedRestarts(view));
    steps.addAll(kind.steps.apply(targets, builder));
    // A blackout (a power loss of all nodes) may be skipped or repeated. It does not advance the
    // seed, so the later rounds get the same seeds either way.
    Seed nextSeed = kind == RoundKind.BLACKOUT ? seed : seed.next();
    PastRounds withThis = past.withRound(kind, builder.injectedTypes());
    return Optional.of(
        new DrawnRound(steps, new DenseRounds(selectedFaults, roles, nextSeed, withThis)));
  }

  private DenseFaults faultsOfRound(RoundConditions now) {
    DenseFaults faults =
        new DenseFaults(now.allowedTypes(), now.preferredTypes(), seed.child("types"));
    // Prefer the types that the suite has not tested, but only in half of the rounds: a type that
    // never takes effect stays untested, and would crowd out all other types.
    if (seed.child("missed types").flip()) {
      faults.preferUntilDrawn(now.typesMissedBySuite());
    }
    if (now.targets().view().hasSlowFailover()
        && seed.child("silent").below(SILENT_FAULT_ONE_IN) > 0) {
      faults.avoidSilentOutages();
    }
    return faults;
  }

  /**
   * A restart can fail temporarily, for example because the peers have not yet noticed that the
   * server was gone. Without a retry, later rounds would treat the node as down.
   */
  private static List<RoundStep> retryFailedRestarts(StoreView view) {
    return view.activeFaults().stream()
        .filter(fault -> !fault.errors().isEmpty())
        .map(fault -> fault.fault().family())
        .filter(family -> family.has(FamilyTrait.TAKES_NODES_DOWN))
        .distinct()
        .<RoundStep>flatMap(family ->
            Stream.of(
                new RoundStep.Perform(new FaultAction.Heal(family)),
                new RoundStep.Await(StoreEvent.Kind.WRITE, RoundStep.Purpose.RECOVERY)))
        .toList();
  }
}
