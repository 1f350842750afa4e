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
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.generate.Seed;

/**
 * Decides what kind of {@link DenseRound} comes next.
 *
 * @param selected all faults that may be drawn
 * @param tries for each of their types, the number of rounds that have had it
 * @param faults how many all rounds so far have
 * @param longRounds how many of the rounds were long
 * @param absence that of followers in the latest round in which they had to catch up
 */
record DenseRounds(
    List<Fault> selected,
    Roles roles,
    Seed seed,
    Map<FaultType, Integer> tries,
    int faults,
    int longRounds,
    Optional<Absence> absence) {
  /** Long rounds take about one part in this many of a run. */
  private static final int LONG_ONE_IN = 8;

  private static final int ALONE_ONE_IN = 6;

  /** A kind of fault that has tested nothing in this many rounds is no longer preferred. */
  private static final int TRIES_MAX = 5;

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

  record Drawn(List<DenseStep> steps, DenseRounds rest) {}

  static DenseRounds of(List<NamedFaults> kinds, Roles roles, Seed seed) {
    return new DenseRounds(
        kinds.stream().flatMap(kind -> kind.faults().stream()).toList(),
        roles,
        seed,
        Map.of(),
        0,
        0,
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
  List<FaultType> missing(StoreView view) {
    return types(
        view.untested().stream()
            .filter(kind ->
                types(List.of(kind)).stream().mapToInt(type -> tries.getOrDefault(type, 0)).sum()
                    < TRIES_MAX)
            .toList());
  }

  /**
   * @param nanos since the run began
   */
  Drawn draw(StoreView view, long nanos) {
    List<FaultType> missing = missing(view);
    List<FaultType> types = selected.stream().map(Fault::type).distinct().toList();
    DenseFaults drawn = new DenseFaults(types, missing, seed.child("types"));
    DenseTargets targets = new DenseTargets(roles, selected, view, seed);
    RoundSteps steps = new RoundSteps(targets, faults, seed);
    // Actions are short, and only one that has had its turn can be part of other rounds.
    boolean lacksAction = missing.stream().anyMatch(type -> type.family() == Fault.Family.CUSTOM);
    if (!lacksAction
        && view.events().containsKey(StoreEvent.Kind.BALLAST)
        && ((absence.isEmpty() && roles.nodeCount() > 2) || seed.child("maintenance").flip())) {
      MaintenanceRound round = new MaintenanceRound(drawn, targets, steps);
      if (round.canInterrupt() && (!round.canCatchUp() || seed.child("action").below(3) == 0)) {
        return new Drawn(round.interruptedAction(), after(steps, false, absence));
      }
      if (round.canCatchUp()) {
        Absence away =
            absence
                .map(last -> last.next(view, nanos))
                .orElseGet(() -> new Absence(seed.child("absence").below(3), nanos));
        return new Drawn(round.catchUp(away.nanos()), after(steps, false, Optional.of(away)));
      }
    }
    DenseRound round = new DenseRound(drawn, targets, steps, seed);
    boolean isLong =
        round.canSeparate()
            && (longRounds == 0
                || (missing.isEmpty() && longRounds * view.takeoverNanos() * LONG_ONE_IN <= nanos));
    List<FaultType> alone =
        types.stream().filter(type -> type.denseUse() == DenseUse.ALONE).toList();
    boolean isAlone =
        !alone.isEmpty()
            && (lacksAction
                || alone.size() == types.size()
                || seed.child("alone")
                        .below(Collections.disjoint(alone, missing) ? ALONE_ONE_IN : 2)
                    == 0);
    return new Drawn(
        isLong ? round.longSeparation() : isAlone ? round.singleFault() : round.walk(),
        after(steps, isLong, absence));
  }

  private DenseRounds after(RoundSteps round, boolean wasLong, Optional<Absence> latest) {
    Map<FaultType, Integer> tried = new HashMap<>(tries);
    round.used().stream().distinct().forEach(type -> tried.merge(type, 1, Integer::sum));
    return new DenseRounds(
        selected,
        roles,
        seed.next(),
        tried,
        faults + round.used().size(),
        longRounds + (wasLong ? 1 : 0),
        latest);
  }
}
