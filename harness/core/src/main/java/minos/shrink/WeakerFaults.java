package minos.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.cluster.CallPoint;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.fault.schedule.FaultScript;

/**
 * Replaces faults by ones that do less. The weakest that still shows a bug tells its kind: a write
 * that a kill loses, too, lacks more than an fsync.
 */
final class WeakerFaults {
  /** The weakest replacement first. */
  private static final List<Replacement> ALL =
      List.of(
          new Replacement(BuiltInFaultType.POWER_LOSS, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.POWER_LOSS_TORN, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.POWER_LOSS_AT_CALL, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.CRASH_AT_CALL, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.POWER_LOSS_TORN, BuiltInFaultType.POWER_LOSS),
          new Replacement(BuiltInFaultType.POWER_LOSS_AT_CALL, BuiltInFaultType.POWER_LOSS),
          new Replacement(BuiltInFaultType.POWER_LOSS_AT_CALL, BuiltInFaultType.CRASH_AT_CALL),
          new Replacement(BuiltInFaultType.KILL, BuiltInFaultType.PAUSE));

  private record Replacement(FaultType strong, FaultType weak) {
    FaultScript.Entry in(FaultScript.Entry entry) {
      if (!entry.fault().type().equals(strong)
          || !(entry.fault() instanceof Fault.Resolved(Fault fault, FaultValue value))
          || value.nodes().isEmpty()) {
        return entry;
      }
      List<String> nodes = value.nodes().stream().sorted().toList();
      return entry.with(
          new Fault.Resolved(
              Fault.on(weak, nodes).unresolved(),
              weak == BuiltInFaultType.CRASH_AT_CALL
                  ? killsAt(value)
                  : new FaultValue.Nodes(nodes)));
    }
  }

  private WeakerFaults() {}

  private static FaultValue killsAt(FaultValue calls) {
    Map<String, NodeChange> changes = new TreeMap<>(calls.changes());
    changes.replaceAll((node, change) ->
        change instanceof NodeChange.AtCall(CallPoint at)
            ? new NodeChange.AtCall(
                new CallPoint(
                    at.kind(), at.isAfter(), at.holdMillis(), CallPoint.Then.KILL, at.atStart()))
            : change);
    return new FaultValue.Changes(changes);
  }

  /** The schedule once for each replacement that changes it. */
  static List<Reduction> of(RunSchedule schedule) {
    List<Reduction> weaker = new ArrayList<>();
    for (Replacement replacement : ALL) {
      List<FaultScript.Entry> faults = schedule.faults().stream().map(replacement::in).toList();
      if (!faults.equals(schedule.faults())) {
        weaker.add(
            new Reduction(
                replacement.weak().label() + " for " + replacement.strong().label(),
                schedule.withFaults(faults)));
      }
    }
    return weaker;
  }
}
