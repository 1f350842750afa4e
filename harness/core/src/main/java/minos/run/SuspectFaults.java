package minos.run;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
import minos.fault.FaultType;
import minos.generate.Seed;

/**
 * Counts failed runs per fault type, so that later runs can skip the likely trigger. Otherwise one
 * easy bug, such as a snapshot lost after a purge, would end most runs of the first nightly suite.
 * Thread-safe.
 */
final class SuspectFaults {
  private final Map<FaultType, Integer> runs = new HashMap<>();
  private final Map<FaultType, Integer> failedRuns = new HashMap<>();

  synchronized void addRun(Set<FaultType> injected, boolean hasFailed) {
    for (FaultType type : injected) {
      runs.merge(type, 1, Integer::sum);
      failedRuns.merge(type, hasFailed ? 1 : 0, Integer::sum);
    }
  }

  /**
   * Draws the types to skip, each with probability {@code failures / (runs + 1)}, so no type is
   * ruled out.
   */
  synchronized Set<FaultType> drawSkippedTypes(Seed seed) {
    return runs.keySet().stream()
        .filter(SuspectFaults::isSkippable)
        .filter(type -> {
          // All power loss types share one draw, since they reveal the same bugs.
          double drawn =
              seed.child(discardsUnsyncedData(type) ? "power loss" : type.label()).uniform();
          return drawn * (runs.getOrDefault(type, 0) + 1) < failedRuns.getOrDefault(type, 0);
        })
        .collect(Collectors.toSet());
  }

  /** Rounds are built from partitions, kills and pauses, so those are never left out. */
  private static boolean isSkippable(FaultType type) {
    return type.denseRole() == DenseUse.ALONE
        || type.denseRole() == DenseUse.DAMAGE
        || discardsUnsyncedData(type);
  }

  private static boolean discardsUnsyncedData(FaultType type) {
    return type.losesPower() || type == BuiltInFaultType.POWER_LOSS_AT_CALL;
  }
}
