package minos.run;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.cluster.ClusterFailed;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.FaultTiming;

/**
 * The faults that the user selected, and the requirements for recovery. The selection is stored
 * with a run, and can be loaded without the store. {@link FaultPlan} resolves the names for a
 * cluster.
 *
 * @param names as in {@code --faults}; empty for no faults
 * @param script exact faults with times and targets; empty for random faults from {@code names}
 * @param timing the timing of random faults
 * @param recoveryLimit how soon after healing the store must serve clients again; empty if not
 *     promised
 * @param checksNodes whether node failures make the run invalid, even if clients do not notice them
 */
public record FaultSelection(
    List<String> names,
    Optional<FaultScript> script,
    FaultTiming timing,
    Optional<Duration> recoveryLimit,
    boolean checksNodes) {

  /** Creates a selection without a recovery limit. */
  public FaultSelection(List<String> names, Optional<FaultScript> script, FaultTiming timing) {
    this(names, script, timing, /* recoveryLimit= */ Optional.empty(), /* checksNodes= */ false);
  }

  /** Builds the selection from options alone, without a script or system defaults. */
  public static FaultSelection from(RunDescription options) {
    return new FaultSelection(
        NamedFaults.splitNames(options.get(RunOptions.FAULTS)),
        /* script= */ Optional.empty(),
        options.faultTiming(),
        options.find(RunOptions.RECOVERY),
        options.get(RunOptions.CHECK_NODES));
  }

  /**
   * Resolves the names for a cluster.
   *
   * @throws IllegalArgumentException if a fault is unknown, unavailable or ineffective there
   */
  public List<NamedFaults> resolve(FaultSupport support) {
    return NamedFaults.resolveNames(names, support);
  }

  /** Why the schedule cannot use these faults; empty if it can. Throws like {@link #resolve}. */
  public Optional<String> findConflict(FaultSupport support) {
    return timing.pattern().findConflict(resolve(support), support.nodeCount());
  }

  /** The selected faults that the script or the schedule uses. */
  public List<NamedFaults> scheduledKinds(FaultSupport support) {
    return script
        .map(FaultScript::distinctFaults)
        .orElseGet(() -> timing.pattern().coveredKinds(resolve(support), support.nodeCount()));
  }

  /**
   * The explicitly named faults that the schedule does not use. Ignores faults that only the names
   * {@code all} or {@code available} select.
   */
  List<NamedFaults> unscheduledKinds(FaultSupport support) {
    if (script.isPresent()) {
      return List.of();
    }
    List<String> scheduledNames = scheduledKinds(support).stream().map(NamedFaults::name).toList();
    return resolve(support).stream()
        .filter(kind -> names.contains(kind.name()) && !scheduledNames.contains(kind.name()))
        .toList();
  }

  /**
   * Throws if these faults cannot be injected: a run must not silently drop a fault that the user
   * named.
   */
  public void requireInjectable(FaultSupport support) throws ClusterFailed {
    try {
      Optional<String> conflict = findConflict(support);
      if (conflict.isPresent()) {
        throw new ClusterFailed(conflict.get());
      }
    } catch (IllegalArgumentException e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  /** The names as a value of {@code --faults}. */
  public String label() {
    return names.isEmpty() ? "none" : String.join(",", names);
  }

  /** A copy that injects exactly the script's faults; none if the script is absent. */
  public FaultSelection withScript(Optional<FaultScript> newScript) {
    return new FaultSelection(
        newScript.map(FaultScript::labels).orElse(List.of()),
        newScript,
        timing,
        recoveryLimit,
        checksNodes);
  }

  /** A copy with other faults and the same timing. */
  public FaultSelection withNames(List<String> newNames) {
    return new FaultSelection(newNames, script, timing, recoveryLimit, checksNodes);
  }

  /** A copy with {@link #checksNodes} turned on if {@code isEnabled}; never turns it off. */
  public FaultSelection withNodeChecks(boolean isEnabled) {
    return new FaultSelection(names, script, timing, recoveryLimit, checksNodes || isEnabled);
  }
}
