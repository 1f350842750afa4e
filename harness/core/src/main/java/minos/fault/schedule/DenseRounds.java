package minos.fault.schedule;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Roles;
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
 */
record DenseRounds(
    List<Fault> selected,
    Roles roles,
    Seed seed,
    Map<FaultType, Integer> tries,
    int faults,
    int longRounds) {
  /** Long rounds take about one part in this many of a run. */
  private static final int LONG_ONE_IN = 8;

  private static final int ALONE_ONE_IN = 6;

  /** A kind of fault that has tested nothing in this many rounds is no longer preferred. */
  private static final int TRIES_MAX = 5;

  record Drawn(List<DenseStep> steps, DenseRounds rest) {}

  static DenseRounds of(List<NamedFaults> kinds, Roles roles, Seed seed) {
    return new DenseRounds(
        kinds.stream().flatMap(kind -> kind.faults().stream()).toList(),
        roles,
        seed,
        Map.of(),
        0,
        0);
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
    DenseRound round =
        new DenseRound(
            new DenseFaults(types, missing, seed.child("types")),
            new DenseTargets(roles, selected, view, seed),
            faults,
            seed);
    boolean isLong =
        round.canSeparate()
            && (longRounds == 0
                || (missing.isEmpty() && longRounds * view.takeoverNanos() * LONG_ONE_IN <= nanos));
    List<FaultType> alone =
        types.stream().filter(type -> type.denseUse() == DenseUse.ALONE).toList();
    boolean isAlone =
        !alone.isEmpty()
            && (alone.size() == types.size()
                || seed.child("alone")
                        .below(Collections.disjoint(alone, missing) ? ALONE_ONE_IN : 2)
                    == 0);
    List<DenseStep> steps =
        isLong ? round.longSeparation() : isAlone ? round.singleFault() : round.walk();
    Map<FaultType, Integer> tried = new HashMap<>(tries);
    round.used().stream().distinct().forEach(type -> tried.merge(type, 1, Integer::sum));
    return new Drawn(
        steps,
        new DenseRounds(
            selected,
            roles,
            seed.next(),
            tried,
            faults + round.used().size(),
            longRounds + (isLong ? 1 : 0)));
  }
}
