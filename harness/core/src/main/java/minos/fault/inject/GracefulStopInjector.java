package minos.fault.inject;

import java.util.List;
import java.util.Optional;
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
    if (failure.isEmpty()) {
      FaultOutcome stopped = processes.injectResolved(type, value, active);
      if (stopped.isSuccess()) {
        return stopped;
      }
      failure = Optional.of(stopped.errors().getFirst());
    }
    String why = "Minos sent SIGKILL, since a stop has failed: " + failure.orElseThrow();
    return processes
        .injectResolved(BuiltInFaultType.KILL, value, active)
        .withNotes(List.of(why))
        .with(FaultExposure.ineffective(why));
  }
}
