package minos.shrink;

import java.util.List;
import java.util.Optional;
import minos.cluster.Client;
import minos.cluster.Mishap;
import minos.fault.schedule.FaultScript;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.NodeSwitchingGenerator;
import minos.run.OpScript;

/** Removes nodes from a schedule, and renumbers the remaining nodes. */
final class NodeRemoval {
  private final List<String> originalNodes;
  private final List<String> remainingNodes;

  NodeRemoval(List<String> nodes, List<String> removedNodes) {
    this.originalNodes = nodes;
    this.remainingNodes =
        originalNodes.stream().filter(node -> !removedNodes.contains(node)).toList();
  }

  /** Returns a copy of the schedule without the removed nodes. */
  RunSchedule applyTo(RunSchedule schedule) {
    RunSchedule reduced =
        schedule
            .withNodes(remainingNodes.size(), applyTo(schedule.faults()))
            .withOps(redirected(schedule.ops()))
            .withFinalReads(redirected(schedule.finalReads()));
    return schedule
        .messageFaults()
        .map(messageFaults -> reduced.withMessageFaults(remainingMessageFaults(messageFaults)))
        .orElse(reduced);
  }

  /** Updates the target node of each operation. If that node was removed, any node will do. */
  private List<Op> redirected(List<Op> ops) {
    return ops.stream().map(this::redirected).toList();
  }

  private Op redirected(Op op) {
    if (!(op.extra().get(Client.CONTINUE_AT) instanceof String node)) {
      return op;
    }
    Invocation unrouted = NodeSwitchingGenerator.routeAnywhere(OpScript.invocation(op));
    return newName(node)
        .map(name -> NodeSwitchingGenerator.routeTo(name, unrouted))
        .orElse(unrouted)
        .op(op.index(), op.time(), op.process());
  }

  /** Renames the targets of the faults, and drops faults with no target left. */
  List<FaultScript.Entry> applyTo(List<FaultScript.Entry> faults) {
    return faults.stream().flatMap(fault -> fault.renameNodes(this::newName).stream()).toList();
  }

  /** Returns the lost and delayed messages between the remaining nodes. */
  List<Mishap> remainingMessageFaults(List<Mishap> messageFaults) {
    return messageFaults.stream()
        .filter(fault ->
            remainingNodes.contains(fault.source()) && remainingNodes.contains(fault.target()))
        .map(fault ->
            new Mishap(
                newName(fault.source()).orElseThrow(),
                newName(fault.target()).orElseThrow(),
                fault.number(),
                fault.lateMicros()))
        .toList();
  }

  /**
   * The new name of a node; empty if it is removed. For example, without n2, n3 becomes n2. Clients
   * keep their names.
   */
  private Optional<String> newName(String name) {
    int index = remainingNodes.indexOf(name);
    if (index >= 0) {
      return Optional.of(originalNodes.get(index));
    }
    return originalNodes.contains(name) ? Optional.empty() : Optional.of(name);
  }
}
