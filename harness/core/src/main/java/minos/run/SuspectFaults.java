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
  /** Each type is credited with this many clean runs, so that none is ever ruled out. */
  private static final double CREDITED_RUNS = 1;

  /**
   * A type is fatal if a server did not restart after it, or the store did not recover. It gets
   * less credit, since it is unlikely to be blamed by chance.
   */
  private static final double CREDITED_RUNS_IF_FATAL = 0.2;

  private final Map<String, Integer> runsByGroup = new HashMap<>();
  private final Map<String, Integer> failedRunsByGroup = new HashMap<>();
  private final Set<String> fatalGroups = new HashSet<>();

  synchronized void addCleanRun(Set<FaultType> injected) {
    addRun(injected, /* blamed= */ Set.of());
  }

  /**
   * Blames the fatal types, or all types of the run if no fatal type can be skipped.
   *
   * @param fatal the types after which a server did not restart, or the store did not recover
   */
  synchronized void addFailedRun(Set<FaultType> injected, Set<FaultType> fatal) {
    boolean hasCulprit = fatal.stream().anyMatch(SuspectFaults::isSkippable);
    fatalGroups.addAll(groups(fatal));
    addRun(injected, hasCulprit ? fatal : injected);
  }

  private void addRun(Set<FaultType> injected, Set<FaultType> blamed) {
    groups(injected).forEach(group -> runsByGroup.merge(group, 1, Integer::sum));
    groups(blamed).forEach(group -> failedRunsByGroup.merge(group, 1, Integer::sum));
  }

  /**
   * Draws the types to skip, each with a probability near the share of its runs in which it was
   * blamed. Example: after two failures in two runs, a type is skipped with probability 2 / (2 +
   * 1), and a fatal type with 2 / (2 + 0.2).
   *
   * @param tested a type is skipped only if it, or another type of its group, is among these
   */
  synchronized Set<FaultType> drawSkippedTypes(
      Set<FaultType> selected, Set<FaultType> tested, Seed seed) {
    Set<String> testedGroups = groups(tested);
    return selected.stream()
        .filter(type -> isSkippable(type) && testedGroups.contains(group(type)))
        .filter(type -> isSkipped(group(type), seed))
        .collect(Collectors.toSet());
  }

  private boolean isSkipped(String group, Seed seed) {
    double failures = failedRunsByGroup.getOrDefault(group, 0);
    double credit = fatalGroups.contains(group) ? CREDITED_RUNS_IF_FATAL : CREDITED_RUNS;
    return seed.child(group).uniform() < failures / (runsByGroup.getOrDefault(group, 0) + credit);
  }

  private static Set<String> groups(Set<FaultType> types) {
    return types.stream().map(SuspectFaults::group).collect(Collectors.toSet());
  }

  /**
   * Names the group of types that are counted and skipped together. All power losses form one
   * group, since they reveal the same bugs; any other type is its own group.
   */
  private static String group(FaultType type) {
    return discardsUnsyncedData(type) ? "power loss" : type.label();
  }

  /**
   * {@code --fault-schedule dense} is built from partitions, kills and pauses, so those are never
   * skipped.
   */
  private static boolean isSkippable(FaultType type) {
    return type.denseUse() == DenseUse.OWN_ROUND
        || type.denseUse() == DenseUse.DAMAGE
        || type.denseUse() == DenseUse.BACKGROUND
        || type == BuiltInFaultType.ERROR_AT_CALL
        || type == BuiltInFaultType.STALL_AT_CALL
        || discardsUnsyncedData(type);
  }

  private static boolean discardsUnsyncedData(FaultType type) {
    return type.losesPowerImmediately() || type == BuiltInFaultType.POWER_LOSS_AT_CALL;
  }
}
