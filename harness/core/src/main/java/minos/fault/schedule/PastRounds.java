package minos.fault.schedule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.NamedFaults;

/**
 * The rounds (short sequences of faults) that {@code --fault-schedule dense} has drawn so far in a
 * run.
 *
 * @param triesByType the number of rounds that used each fault type, not counting blackouts
 */
record PastRounds(
    Map<RoundKind, Integer> roundsByKind, int faultCount, Map<FaultType, Integer> triesByType) {

  static final PastRounds NONE = new PastRounds(Map.of(), /* faultCount= */ 0, Map.of());

  /** Rounds prefer an untested entry of {@code --faults} until it has had this many tries. */
  private static final int TRIES_MAX = 5;

  PastRounds withRound(RoundKind kind, List<FaultType> injectedTypes) {
    Map<RoundKind, Integer> rounds = new HashMap<>(roundsByKind);
    rounds.merge(kind, 1, Integer::sum);

    Map<FaultType, Integer> tries = new HashMap<>(triesByType);
    if (kind != RoundKind.BLACKOUT) {
      injectedTypes.stream().distinct().forEach(type -> tries.merge(type, 1, Integer::sum));
    }
    return new PastRounds(rounds, faultCount + injectedTypes.size(), tries);
  }

  int roundCount(RoundKind kind) {
    return roundsByKind.getOrDefault(kind, 0);
  }

  /** The untested fault types, except those that this run has given up on. */
  List<FaultType> typesLeftToTry(StoreView.TestCoverage coverage) {
    return coverage.untestedKinds().stream()
        .filter(this::hasTriesLeft)
        .flatMap(PastRounds::typesOf)
        .distinct()
        .toList();
  }

  boolean hasTriesLeft(NamedFaults named) {
    return typesOf(named).mapToInt(type -> triesByType.getOrDefault(type, 0)).sum() < TRIES_MAX;
  }

  private static Stream<FaultType> typesOf(NamedFaults named) {
    return named.faults().stream().map(Fault::type).distinct();
  }
}
