package minos.shrink;

import java.util.List;
import java.util.Optional;
import minos.cluster.Client;
import minos.cluster.Mishap;
import minos.fault.schedule.FaultScript;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.NodeSwitches;
import minos.run.OpScript;

/** Removes nodes from a schedule, and renumbers the remaining nodes. */
final class NodeRemoval {
  private final List<String> originalNodes;
  private final List<String> remainingNodes;

  /**
   * Creates a removal.
   *
   * @param nodes the names of all original nodes
   * @param removedNodes the names of the nodes to remove
   */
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
        .map(mishaps -> reduced.withMessageFaults(remainingMessageFaults(mishaps)))
        .orElse(reduced);
  }

  /**
   * Operations follow their node to its new name; operations for a removed node may go to any node.
   */
  private List<Op> redirected(List<Op> ops) {
    return ops.stream().map(this::redirected).toList();
  }

  private Op redirected(Op op) {
    if (!(op.extra().get(Client.CONTINUE_AT) instanceof String node)) {
      return op;
    }
    Invocation unrouted = NodeSwitches.routeAnywhere(OpScript.invocation(op));
    return newName(node)
        .map(name -> NodeSwitches.routeTo(name, unrouted))
        .orElse(unrouted)
        .op(op.index(), op.time(), op.process());
  }

  /** The faults that still have a target. */
  List<FaultScript.Entry> applyTo(List<FaultScript.Entry> faults) {
    return faults.stream().flatMap(fault -> fault.renamed(this::newName).stream()).toList();
  }

  /** Returns the lost and delayed messages between the remaining nodes. */
  List<Mishap> remainingMessageFaults(List<Mishap> mishaps) {
    return mishaps.stream()
        .filter(mishap ->
            remainingNodes.contains(mishap.source()) && remainingNodes.contains(mishap.target()))
        .map(mishap ->
            new Mishap(
                newName(mishap.source()).orElseThrow(),
                newName(mishap.target()).orElseThrow(),
                mishap.number(),
                mishap.lateMicros()))
        .toList();
  }

  /** The new name of a node; empty if it is removed. Clients keep their names. */
  private Optional<String> newName(String name) {
    int number = remainingNodes.indexOf(name);
    return number >= 0
        ? Optional.of(originalNodes.get(number))
        : originalNodes.contains(name) ? Optional.empty() : Optional.of(name);
  }
}
