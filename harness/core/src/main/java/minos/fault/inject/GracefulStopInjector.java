package minos.fault.inject;

import java.util.List;
import java.util.Optional;
import minos.cluster.Node;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultExposure;
import minos.fault.FaultType;
import minos.fault.FaultValue;

/**
 * Stops nodes with SIGTERM. Like a service manager, kills nodes that do not exit; the fault then
 * counts as ineffective.
 */
final class GracefulStopInjector implements TargetedFaultInjector {
  private final ProcessFaultInjector processes;

  /** The error of the first failed stop; after it, all stops use SIGKILL. */
  private Optional<String> stopFailure = Optional.empty();

  GracefulStopInjector(ProcessFaultInjector processes) {
    this.processes = processes;
  }

  @Override
  public FaultOutcome injectResolved(FaultType type, FaultValue value, ActiveFaults active) {
    List<String> nodes =
        processes.cluster().nodes().stream()
            .map(Node::name)
            .filter(value.nodes()::contains)
            .toList();
    FaultOutcome outcome =
        new FaultOutcome(
            new FaultValue.Nodes(nodes), /* evidence= */ List.of(), /* errors= */ List.of());
    for (String node : nodes) {
      if (stopFailure.isEmpty()) {
        outcome =
            outcome.merge(
                processes.injectResolved(type, new FaultValue.Nodes(List.of(node)), active));
        stopFailure = outcome.errors().stream().findFirst();
      }
    }
    if (stopFailure.isEmpty()) {
      return outcome;
    }
    String why = "Minos sent SIGKILL, since a stop has failed: " + stopFailure.orElseThrow();
    return processes
        .injectResolved(BuiltInFaultType.KILL, value, active)
        .withNotes(List.of(why))
        .with(FaultExposure.ineffective(why));
  }
}
