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

  /** After one failed stop, later stops use SIGKILL at once. */
  private Optional<String> failure = Optional.empty();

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
    FaultOutcome stopped = new FaultOutcome(new FaultValue.Nodes(nodes), List.of(), List.of());
    for (String node : nodes) {
      if (failure.isEmpty()) {
        stopped =
            stopped.and(
                processes.injectResolved(type, new FaultValue.Nodes(List.of(node)), active));
        failure = stopped.errors().stream().findFirst();
      }
    }
    if (failure.isEmpty()) {
      return stopped;
    }
    String why = "Minos sent SIGKILL, since a stop has failed: " + failure.orElseThrow();
    return processes
        .injectResolved(BuiltInFaultType.KILL, value, active)
        .withNotes(List.of(why))
        .with(FaultExposure.ineffective(why));
  }
}
