package minos.fault.schedule;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Roles;
import minos.cluster.StoreEvent;
import minos.fault.DenseUse;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.generate.Seed;

/**
 * Decides what kind of dense round comes next. Its steps have no times: they wait for events of the
 * store, or for a multiple of its election time. So a fast store gets many faults, and a slow one
 * few.
 *
 * @param selected all faults that may be drawn
 * @param tries for each of their types, the number of rounds that have had it
 * @param absence that of followers in the latest round in which they had to catch up
 */
record DenseRounds(
    List<Fault> selected,
    Roles roles,
    Seed seed,
    Map<FaultType, Integer> tries,
    Counts counts,
    Optional<Absence> absence)
    implements Rounds {
  /** Long rounds take about one part in this many of a run. */
  private static final int LONG_ONE_IN = 8;

  private static final int ALONE_ONE_IN = 6;

  /** A kind of fault that has tested nothing in this many rounds is no longer preferred. */
  private static final int TRIES_MAX = 5;

  /** A run begins with blackouts until one has tested durability, but with no more than these. */
  private static final int BLACKOUTS_MAX = 2;

  /** From then on, the faults without which the run cannot pass come before all others. */
  private static final long OVERDUE_NANOS = 30_000_000_000L;

  private enum RoundKind {
    LONG,
    SUCCESSION,
    OTHER
  }

  /**
   * Counts of the rounds so far.
   *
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
   * How long followers are kept away. Nobody knows when a store needs a snapshot, so that time
   * grows from round to round until one is installed.
   *
   * @param roundNanos when its round began
   */
  record Absence(int level, long roundNanos) {
    private static final List<Duration> LENGTHS =
        List.of(Duration.ofMillis(500), Duration.ofSeconds(2), Duration.ofSeconds(8));

    Absence next(StoreView view, long nanos) {
      boolean wasEnough = view.hasSeen(StoreEvent.Kind.SNAPSHOT_INSTALL, roundNanos);
      return new Absence(wasEnough ? level : level + 1, nanos);
    }

    long nanos() {
      return LENGTHS.get(level % LENGTHS.size()).toNanos();
    }
  }

  /**
   * Creates the dense schedule.
   *
   * @param interval the mean time between two faults; empty to follow the store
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
        Map.of(),
        new Counts(0, 0, 0, 0),
        Optional.empty());
  }

  private static List<FaultType> types(List<NamedFaults> kinds) {
    return kinds.stream()
        .flatMap(kind -> kind.faults().stream())
        .map(Fault::type)
        .distinct()
        .toList();
  }

  /** Why these faults cannot be combined in rounds, in one line; empty if they can. */
  static Optional<String> conflict(List<NamedFaults> kinds) {
    return kinds.stream()
        .filter(kind -> kind.namesTarget() || kind.name().contains("@"))
        .findFirst()
        .map(kind ->
            "it chooses the nodes itself; name %s instead of %s"
                .formatted(kind.faults().getFirst().type().label(), kind.name()));
  }

  /** The types of the selected faults that still need a turn. */
  private List<FaultType> missing(StoreView view) {
    return types(
        view.tested().missingKinds().stream()
            .filter(kind ->
                types(List.of(kind)).stream().mapToInt(type -> tries.getOrDefault(type, 0)).sum()
                    < TRIES_MAX)
            .toList());
  }

  @Override
  public boolean isReactive() {
    return true;
  }

  @Override
  public boolean hasFaultsToCome(StoreView view, RoundPosition position) {
    return !missing(view).isEmpty();
  }

  @Override
  public Optional<Drawn> draw(StoreView view, RoundPosition position, long nanos) {
    return Optional.of(drawRound(view, nanos));
  }

  private Drawn drawRound(StoreView view, long nanos) {
    List<FaultType> overdue = nanos < OVERDUE_NANOS ? List.of() : required(missing(view));
    List<FaultType> missing = overdue.isEmpty() ? missing(view) : overdue;
    List<FaultType> types = selected.stream().map(Fault::type).distinct().toList();
    DenseFaults drawn = new DenseFaults(types, missing, seed.child("types"));
    DenseTargets targets = new DenseTargets(roles, selected, view, seed);
    RoundBuilder steps = new RoundBuilder(targets, counts.faults(), seed);
    DenseRound round = new DenseRound(drawn, targets, steps, seed);
    Optional<FaultType> powerLoss = types.stream().filter(FaultType::losesPower).findFirst();
    if (powerLoss.isPresent()
        && !view.tested().durability()
        && counts.blackouts() < BLACKOUTS_MAX) {
      return new Drawn(round.blackout(powerLoss.get()), afterBlackout());
    }
    // Actions are short, and only one that has had its turn can be part of other rounds.
    boolean lacksAction = missing.stream().anyMatch(type -> type.family() == Fault.Family.CUSTOM);
    Optional<Drawn> aimed =
        lacksAction || !overdue.isEmpty()
            ? Optional.empty()
            : drawAimedRound(drawn, targets, steps, nanos);
    if (aimed.isPresent()) {
      return aimed.get();
    }

    boolean isLong = round.canSeparate() && isLongRoundDue(view, nanos);
    List<FaultType> alone =
        types.stream().filter(type -> type.denseUse() == DenseUse.ALONE).toList();
    boolean isAlone =
        !alone.isEmpty()
            && (lacksAction
                || !Collections.disjoint(alone, overdue)
                || types.stream()
                    .allMatch(type -> alone.contains(type) || type.denseUse() == DenseUse.AT_CALL)
                || seed.child("alone")
                        .below(Collections.disjoint(alone, missing) ? ALONE_ONE_IN : 2)
                    == 0);
    return new Drawn(
        isLong ? round.longSeparation() : isAlone ? round.singleFault() : round.walk(),
        after(steps, isLong ? RoundKind.LONG : RoundKind.OTHER, absence));
  }

  private boolean isLongRoundDue(StoreView view, long nanos) {
    if (counts.longRounds() == 0 && !view.tested().longOutage()) {
      return true;
    }
    return missing(view).isEmpty()
        && (counts.longRounds() + 1) * view.takeoverNanos() * LONG_ONE_IN <= nanos;
  }

  /** The missing types of families that a run must have, and of which no type has had its turn. */
  private List<FaultType> required(List<FaultType> missing) {
    List<Fault.Family> tested =
        selected.stream().filter(it -> !missing.contains(it.type())).map(Fault::family).toList();
    return missing.stream()
        .filter(type -> type.family().has(FamilyTrait.REQUIRED) && !tested.contains(type.family()))
        .toList();
  }

  /**
   * Successions are longer than other rounds, so they get a share of the faults and not of the
   * rounds.
   */
  private boolean isSuccessionDue(StoreView view) {
    int percent =
        (view.takeoverNanos() >= StoreView.SLOW_TAKEOVER_NANOS ? 55 : 20)
            + (view.hasBallast() ? 15 : 0);
    return 100 * counts.successionFaults() < percent * counts.faults() && !oneIn(4, "succession");
  }

  private Drawn drawSuccession(
      SuccessionRound round, RoundBuilder steps, StoreView view, long nanos) {
    SuccessionPlan plan =
        SuccessionPlan.draw(view.tested().situations(), view.hasBallast(), seed.child("plan"));
    Absence away =
        absence
            .map(last -> last.next(view, nanos))
            .orElseGet(() -> new Absence(seed.child("absence").below(2), nanos));
    return new Drawn(
        round.draw(plan, away.nanos()),
        after(steps, RoundKind.SUCCESSION, plan.needsSnapshot() ? Optional.of(away) : absence));
  }

  /** Draws a round that aims at a succession or at files; empty if another kind of round is due. */
  private Optional<Drawn> drawAimedRound(
      DenseFaults types, DenseTargets targets, RoundBuilder steps, long nanos) {
    StoreView view = targets.view();
    boolean hasBallast = view.hasBallast();
    MaintenanceRound round = new MaintenanceRound(types, targets, steps);
    SuccessionRound succession = new SuccessionRound(types, targets, steps);
    if (succession.isPossible() && isSuccessionDue(view)) {
      return Optional.of(drawSuccession(succession, steps, view, nanos));
    }
    if (hasBallast && round.canInterrupt() && oneIn(2, "action")) {
      return Optional.of(
          new Drawn(round.interruptedAction(), after(steps, RoundKind.OTHER, absence)));
    }
    boolean hasOthers =
        selected.stream().anyMatch(fault -> fault.type().denseUse() != DenseUse.AT_CALL);
    // A single server has few bugs but those of its files.
    boolean lacksOthers =
        missing(view).stream().anyMatch(type -> type.denseUse() != DenseUse.AT_CALL);
    boolean lacksOnlyCalls = !lacksOthers && !missing(view).isEmpty();
    boolean isDue =
        roles.nodeCount() == 1
            ? oneIn(4, "calls") == lacksOthers
            : lacksOnlyCalls || oneIn(hasBallast ? 2 : 8, "calls");
    return round.canStrikeCalls() && (isDue || !hasOthers)
        ? Optional.of(
            new Drawn(round.strikesAtCalls(succession), after(steps, RoundKind.OTHER, absence)))
        : Optional.empty();
  }

  private boolean oneIn(int draws, String name) {
    return seed.child(name).below(draws) == 0;
  }

  private DenseRounds afterBlackout() {
    return new DenseRounds(selected, roles, seed, tries, counts.plusBlackout(), absence);
  }

  private DenseRounds after(RoundBuilder round, RoundKind kind, Optional<Absence> latest) {
    Map<FaultType, Integer> tried = new HashMap<>(tries);
    round.used().stream().distinct().forEach(type -> tried.merge(type, 1, Integer::sum));
    return new DenseRounds(
        selected, roles, seed.next(), tried, counts.plus(kind, round.used().size()), latest);
  }
}
