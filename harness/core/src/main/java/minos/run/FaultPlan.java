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
 * Which faults are injected during a run and when, and what has to be true after they are healed.
 *
 * @param kinds names as {@code --faults} takes them; empty for no faults
 * @param script exact faults with times and targets; empty for random faults of {@code kinds}
 * @param timing of random faults
 * @param recovery the time in which the store has to serve clients again once all faults are
 *     healed; empty if that was not promised
 * @param checksNodes whether failures of nodes that clients may not notice make the run invalid
 */
public record FaultPlan(
    List<String> kinds,
    Optional<FaultScript> script,
    FaultTiming timing,
    Optional<Duration> recovery,
    boolean checksNodes) {

  /** Creates a plan without a promise that the store recovers. */
  public FaultPlan(List<String> kinds, Optional<FaultScript> script, FaultTiming timing) {
    this(kinds, script, timing, Optional.empty(), false);
  }

  /**
   * Refuses to go on if these faults cannot be injected. Without a fault that the user selected by
   * its name, a run would not be what the user asked for.
   */
  public void require(FaultSupport support) throws ClusterFailed {
    try {
      Optional<String> conflict =
          timing.pattern().conflict(NamedFaults.of(kinds, support), support.nodes());
      if (conflict.isPresent()) {
        throw new ClusterFailed(conflict.get());
      }
    } catch (IllegalArgumentException e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  /** As {@code --faults} takes them. */
  public String label() {
    return kinds.isEmpty() ? "none" : String.join(",", kinds);
  }

  /** A copy that injects exactly the faults of a script; no faults without one. */
  public FaultPlan scripted(Optional<FaultScript> other) {
    return new FaultPlan(
        other.map(FaultScript::labels).orElse(List.of()), other, timing, recovery, checksNodes);
  }

  /** A copy with other faults and the same timing. */
  public FaultPlan of(List<String> others) {
    return new FaultPlan(others, script, timing, recovery, checksNodes);
  }

  /** A copy that also checks the nodes, if that is wanted. */
  public FaultPlan checkingNodes(boolean wanted) {
    return new FaultPlan(kinds, script, timing, recovery, checksNodes || wanted);
  }
}
