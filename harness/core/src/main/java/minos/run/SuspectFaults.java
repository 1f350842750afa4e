package minos.run;

import java.util.HashMap;
import java.util.HashSet;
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
  private final Set<FaultType> injectedTypes = new HashSet<>();
  private final Map<String, Integer> runsByGroup = new HashMap<>();
  private final Map<String, Integer> failedRunsByGroup = new HashMap<>();

  synchronized void addRun(Set<FaultType> injected, boolean hasFailed) {
    injectedTypes.addAll(injected);
    for (String group : injected.stream().map(SuspectFaults::group).distinct().toList()) {
      runsByGroup.merge(group, 1, Integer::sum);
      failedRunsByGroup.merge(group, hasFailed ? 1 : 0, Integer::sum);
    }
  }

  /**
   * Draws the types to skip, each with probability {@code failures / (runs + 1)}, so no type is
   * ruled out.
   */
  synchronized Set<FaultType> drawSkippedTypes(Seed seed) {
    return injectedTypes.stream()
        .filter(SuspectFaults::isSkippable)
        .filter(type -> isSkipped(group(type), seed))
        .collect(Collectors.toSet());
  }

  private boolean isSkipped(String group, Seed seed) {
    double failures = failedRunsByGroup.getOrDefault(group, 0);
    return seed.child(group).uniform() < failures / (runsByGroup.getOrDefault(group, 0) + 1);
  }

  /** All types of power loss are skipped together, since they reveal the same bugs. */
  private static String group(FaultType type) {
    return discardsUnsyncedData(type) ? "power loss" : type.label();
  }

  /** The dense schedule is built from partitions, kills and pauses, so those are never skipped. */
  private static boolean isSkippable(FaultType type) {
    return type.denseUse() == DenseUse.ALONE
        || type.denseUse() == DenseUse.DAMAGE
        || type == BuiltInFaultType.ERROR_AT_CALL
        || type == BuiltInFaultType.STALL_AT_CALL
        || discardsUnsyncedData(type);
  }

  private static boolean discardsUnsyncedData(FaultType type) {
    return type.losesPower() || type == BuiltInFaultType.POWER_LOSS_AT_CALL;
  }
}
