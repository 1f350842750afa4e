package minos.fault.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.Roles;
import minos.cluster.StoreEvent;
import minos.fault.DenseUse;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.generate.Seed;

/**
 * Chooses the next round of the dense schedule. Steps wait for store events or multiples of the
 * election time, so a faster store gets more faults.
 *
 * @param selectedFaults all faults that may be drawn
 * @param triesByType the number of rounds that used each fault type
 * @param lag how long followers were isolated in the latest catch-up round
 */
record DenseRounds(
    List<Fault> selectedFaults,
    Roles roles,
    Seed seed,
    Map<FaultType, Integer> triesByType,
    Counts counts,
    Optional<FollowerLag> lag)
    implements Rounds {
  /** Long rounds take about 1/N of the run time. */
  private static final int LONG_ROUND_ONE_IN = 8;

  /** A solo round has a single fault, which needs a healthy cluster. */
  private static final int SOLO_ROUND_ONE_IN = 6;

  /** With a slow store, only 1 in N rounds may use faults that take a timeout to detect. */
  private static final int SILENT_FAULT_ONE_IN = 3;

  /** A fault kind still untested after this many rounds is no longer preferred. */
  private static final int TRIES_MAX = 5;

  /**
   * How many times a run tries its first durability test: a blackout, or power loss on all nodes.
   */
  private static final int BLACKOUTS_MAX = 2;

  /** After this time, untested faults that are required for a pass take priority. */
  private static final long OVERDUE_NANOS = 30_000_000_000L;

  private enum RoundKind {
    LONG,
    SUCCESSION,
    OTHER
  }

  /**
   * Counts of the rounds so far.
   *
   * @param successionFaults the faults in {@link SuccessionRound}s, and in the {@link OutageRound}s
   *     that replace them for slow stores
   * @param blackouts the rounds that cut the power of all nodes
   */
  record Counts(int faults, int successionFaults, int longRounds, int blackouts) {
    private Counts plus(RoundKind kind, int newFaults) {
      return new Counts(
          faults + newFaults,
          successionFaults + (kind == RoundKind.SUCCESSION ? newFaults : 0),
          longRounds + (kind == RoundKind.LONG ? 1 : 0),
          blackouts);
    }

    private Counts plusBlackout() {
      return new Counts(faults + 1, successionFaults, longRounds, blackouts + 1);
    }
  }

  /**
   * How long followers are isolated. The time grows each round until catching up needs a snapshot.
   *
   * @param level the index in {@code DURATIONS}; it wraps around
   * @param roundStartNanos when the round with this lag began
   */
  record FollowerLag(int level, long roundStartNanos) {
    private static final List<Duration> DURATIONS =
        List.of(Duration.ofMillis(500), Duration.ofSeconds(2), Duration.ofSeconds(8));

    FollowerLag next(StoreView view, long nanos) {
      boolean causedSnapshot = view.hasSeen(StoreEvent.Kind.SNAPSHOT_INSTALL, roundStartNanos);
      return new FollowerLag(causedSnapshot ? level : level + 1, nanos);
    }

    long nanos() {
      return DURATIONS.get(level % DURATIONS.size()).toNanos();
    }
  }

  /**
   * Creates the dense schedule.
   *
   * @param interval the mean time between faults; empty to adapt to the store
   */
  static FaultSchedule schedule(
      List<NamedFaults> kinds, Roles roles, Optional<Duration> interval, Seed seed) {
    return RoundSchedule.of(
        of(kinds, roles, seed),
        ElectionTime.of(interval),
        List.of(new RoundStep.Await(StoreEvent.Kind.WRITE, RoundStep.Purpose.START)));
  }

  private static DenseRounds of(List<NamedFaults> kinds, Roles roles, Seed seed) {
    return new DenseRounds(
        kinds.stream().flatMap(kind -> kind.faults().stream()).toList(),
        roles,
        seed,
        /* triesByType= */ Map.of(),
        new Counts(0, 0, 0, 0),
        /* lag= */ Optional.empty());
  }

  private static List<FaultType> typesOf(List<NamedFaults> kinds) {
    return kinds.stream()
        .flatMap(kind -> kind.faults().stream())
        .map(Fault::type)
        .distinct()
        .toList();
  }

  /** Why these faults cannot be combined in rounds, in one line; empty if they can. */
  static Optional<String> findConflict(List<NamedFaults> kinds) {
    return kinds.stream()
        .filter(kind -> kind.specifiesTarget() || kind.name().contains("@"))
        .findFirst()
        .map(kind ->
            "it chooses the nodes itself; name %s instead of %s"
                .formatted(kind.faults().getFirst().type().label(), kind.name()));
  }

  /** The selected fault types that are still untested, except those that this run avoids. */
  private List<FaultType> untestedTypes(StoreView view) {
    List<NamedFaults> kinds =
        view.coverage().untestedKinds().stream().filter(this::hasTriesLeft).toList();
    return withoutAvoided(typesOf(kinds), view);
  }

  private static List<FaultType> withoutAvoided(List<FaultType> types, StoreView view) {
    return types.stream().filter(type -> !view.coverage().avoidedTypes().contains(type)).toList();
  }

  private boolean hasTriesLeft(NamedFaults kind) {
    int tries =
        typesOf(List.of(kind)).stream().mapToInt(type -> triesByType.getOrDefault(type, 0)).sum();
    return tries < TRIES_MAX;
  }

  @Override
  public boolean reactsToStore() {
    return true;
  }

  @Override
  public boolean hasPendingFaults(StoreView view, RoundPosition position) {
    return !untestedTypes(view).isEmpty();
  }

  @Override
  public Optional<DrawnRound> draw(StoreView view, RoundPosition position, long nanos) {
    DrawnRound round = drawRound(view, nanos);
    List<RoundStep> steps = new ArrayList<>(retryFailedRestarts(view));
    steps.addAll(round.steps());
    return Optional.of(new DrawnRound(steps, round.laterRounds()));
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
                new RoundStep.Perform(
                    new FaultAction.Heal(family), /* awaited= */ true, /* deferrable= */ false),
                new RoundStep.Await(StoreEvent.Kind.WRITE, RoundStep.Purpose.RECOVERY)))
        .toList();
  }

  private DrawnRound drawRound(StoreView view, long nanos) {
    List<FaultType> overdue =
        nanos < OVERDUE_NANOS ? List.of() : typesOfUntestedRequiredFamilies(untestedTypes(view));
    List<FaultType> untested = overdue.isEmpty() ? untestedTypes(view) : overdue;
    List<FaultType> types = typesToDraw(view);
    DenseFaults faults = new DenseFaults(types, untested, seed.child("types"));
    if (view.isSlow() && !chanceOneIn(SILENT_FAULT_ONE_IN, "silent")) {
      faults.avoidSilentOutages();
    }
    DenseTargets targets = new DenseTargets(roles, selectedFaults, view, seed);
    RoundBuilder steps = new RoundBuilder(targets, counts.faults(), seed);
    DenseRound round = new DenseRound(faults, targets, steps, seed);
    Optional<FaultType> powerLoss = types.stream().filter(FaultType::losesPower).findFirst();
    if (powerLoss.isPresent()
        && !view.coverage().opening().hasBlackout()
        && counts.blackouts() < BLACKOUTS_MAX) {
      return new DrawnRound(round.totalPowerLoss(powerLoss.get()), afterBlackout());
    }
    // Custom faults are short, and must be tested alone before other rounds use them.
    boolean customUntested =
        untested.stream().anyMatch(type -> type.family() == Fault.Family.CUSTOM);
    // Only random walks have background faults, and the run is extended until those are tested.
    boolean isWalkOverdue =
        nanos >= OVERDUE_NANOS
            && untested.stream().anyMatch(DenseRound.hasDenseRole(DenseUse.BACKGROUND));
    boolean hasUrgentFaults = customUntested || !overdue.isEmpty() || isWalkOverdue;
    Optional<DrawnRound> targeted =
        hasUrgentFaults ? Optional.empty() : drawTargetedRound(faults, targets, steps, nanos);
    if (targeted.isPresent()) {
      return targeted.get();
    }

    if (round.canIsolate() && isLongRoundDue(view, nanos)) {
      return new DrawnRound(round.longIsolation(), afterRound(steps, RoundKind.LONG, lag));
    }
    boolean isSolo =
        types.stream().anyMatch(DenseRound.hasDenseRole(DenseUse.ALONE))
            && (customUntested || isSoloRoundDue(types, untested, overdue));
    return new DrawnRound(
        isSolo ? round.singleFault() : round.randomWalk(), afterRound(steps, RoundKind.OTHER, lag));
  }

  private boolean isSoloRoundDue(
      List<FaultType> types, List<FaultType> untested, List<FaultType> overdue) {
    List<FaultType> solo = types.stream().filter(DenseRound.hasDenseRole(DenseUse.ALONE)).toList();
    boolean isOverdue = !Collections.disjoint(solo, overdue);
    boolean isUntested = !Collections.disjoint(solo, untested);
    boolean isOnlyChoice =
        types.stream().allMatch(type -> solo.contains(type) || type.denseUse() == DenseUse.AT_CALL);
    return isOverdue || isOnlyChoice || chanceOneIn(isUntested ? 2 : SOLO_ROUND_ONE_IN, "alone");
  }

  private List<FaultType> typesToDraw(StoreView view) {
    List<FaultType> all = selectedFaults.stream().map(Fault::type).distinct().toList();
    List<FaultType> allowedTypes = withoutAvoided(all, view);
    return allowedTypes.stream().anyMatch(DenseRound.hasDenseRole(DenseUse.SEPARATE))
        ? allowedTypes
        : all;
  }

  private boolean isLongRoundDue(StoreView view, long nanos) {
    boolean isTestedInSuite = view.coverage().opening().leaderOutageNanos() > view.failoverNanos();
    int longRounds = counts.longRounds() + (isTestedInSuite ? 1 : 0);
    if (longRounds == 0) {
      return true;
    }
    long nanosInLongRounds = longRounds * view.failoverNanos();
    return untestedTypes(view).isEmpty() && nanosInLongRounds * LONG_ROUND_ONE_IN <= nanos;
  }

  /** The types of required families in which nothing is tested yet. */
  private List<FaultType> typesOfUntestedRequiredFamilies(List<FaultType> untested) {
    List<Fault.Family> testedFamilies =
        selectedFaults.stream()
            .filter(it -> !untested.contains(it.type()))
            .map(Fault::family)
            .toList();
    return untested.stream()
        .filter(type ->
            type.family().has(FamilyTrait.REQUIRED) && !testedFamilies.contains(type.family()))
        .toList();
  }

  /**
   * Succession rounds (planned leader changes) are long, so their quota counts faults, not rounds.
   */
  private boolean isSuccessionDue(StoreView view) {
    int quotaPercent = (view.isSlow() ? 55 : 20) + (view.hasBallast() ? 15 : 0);
    boolean isBelowQuota = 100 * counts.successionFaults() < quotaPercent * counts.faults();
    return isBelowQuota && !chanceOneIn(4, "succession");
  }

  private DrawnRound drawSuccession(
      SuccessionRound round, RoundBuilder steps, StoreView view, long nanos) {
    SuccessionPlan plan =
        SuccessionPlan.draw(view.coverage().situations(), view.hasBallast(), seed.child("plan"));
    FollowerLag nextLag =
        lag.map(last -> last.next(view, nanos))
            .orElseGet(() -> new FollowerLag(seed.child("absence").below(2), nanos));
    return new DrawnRound(
        round.draw(plan, nextLag.nanos()),
        afterRound(steps, RoundKind.SUCCESSION, plan.needsSnapshot() ? Optional.of(nextLag) : lag));
  }

  /** Draws a succession, outage or maintenance round; empty if another kind of round is due. */
  private Optional<DrawnRound> drawTargetedRound(
      DenseFaults faults, DenseTargets targets, RoundBuilder steps, long nanos) {
    StoreView view = targets.view();
    boolean hasBallast = view.hasBallast();
    MaintenanceRound maintenance = new MaintenanceRound(faults, targets, steps);
    SuccessionRound succession = new SuccessionRound(faults, targets, steps);
    OutageRound outage = new OutageRound(faults, targets, steps);
    if (outage.isPossible() && isOutageDue(view)) {
      return Optional.of(
          new DrawnRound(outage.draw(), afterRound(steps, RoundKind.SUCCESSION, lag)));
    }
    if (succession.isPossible() && isSuccessionDue(view)) {
      return Optional.of(drawSuccession(succession, steps, view, nanos));
    }
    if (hasBallast && maintenance.canInterrupt() && chanceOneIn(2, "action")) {
      return Optional.of(
          new DrawnRound(
              maintenance.drawInterruptedCustomFault(), afterRound(steps, RoundKind.OTHER, lag)));
    }
    if (maintenance.hasSyscallFaults() && isSyscallRoundDue(view)) {
      List<RoundStep> drawn =
          outage.isPossible() && chanceOneIn(3, "outage for calls")
              ? outage.draw()
              : maintenance.drawSyscallFaults(succession);
      return Optional.of(new DrawnRound(drawn, afterRound(steps, RoundKind.OTHER, lag)));
    }
    return Optional.empty();
  }

  /**
   * Once the required faults are tested, half of a slow store's rounds are outages, since outages
   * are short. They count toward the quota of succession rounds.
   */
  private boolean isOutageDue(StoreView view) {
    return view.isSlow()
        && typesOfUntestedRequiredFamilies(untestedTypes(view)).isEmpty()
        && chanceOneIn(2, "outage");
  }

  /** Whether the next round injects faults at system calls. */
  private boolean isSyscallRoundDue(StoreView view) {
    if (selectedFaults.stream().allMatch(fault -> fault.type().denseUse() == DenseUse.AT_CALL)) {
      return true;
    }
    List<FaultType> untested = untestedTypes(view);
    boolean othersTested = untested.stream().allMatch(DenseRound.hasDenseRole(DenseUse.AT_CALL));
    if (roles.nodeCount() == 1) {
      // Most bugs of a single server are in its file handling.
      return othersTested ? !chanceOneIn(4, "calls") : chanceOneIn(4, "calls");
    }
    boolean onlyCallsUntested = othersTested && !untested.isEmpty();
    return onlyCallsUntested || chanceOneIn(view.hasBallast() ? 2 : 8, "calls");
  }

  /**
   * True with a probability of 1/n. Each label gives an independent draw from this round's seed.
   */
  private boolean chanceOneIn(int n, String label) {
    return seed.child(label).below(n) == 0;
  }

  private DenseRounds afterBlackout() {
    return new DenseRounds(selectedFaults, roles, seed, triesByType, counts.plusBlackout(), lag);
  }

  private DenseRounds afterRound(RoundBuilder steps, RoundKind kind, Optional<FollowerLag> newLag) {
    Map<FaultType, Integer> tried = new HashMap<>(triesByType);
    steps.injectedTypes().stream().distinct().forEach(type -> tried.merge(type, 1, Integer::sum));
    return new DenseRounds(
        selectedFaults,
        roles,
        seed.next(),
        tried,
        counts.plus(kind, steps.injectedTypes().size()),
        newLag);
  }
}
