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
  private final List<String> before;
  private final List<String> left;

  /**
   * @param nodes names of the nodes before
   * @param gone names of the removed nodes
   */
  NodeRemoval(List<String> nodes, List<String> gone) {
    this.before = nodes;
    this.left = before.stream().filter(node -> !gone.contains(node)).toList();
  }

  /** Returns a copy of the schedule without the removed nodes. */
  RunSchedule of(RunSchedule from) {
    RunSchedule fewer =
        from.withNodes(left.size(), of(from.faults()))
            .withOps(redirected(from.ops()))
            .withFinalReads(redirected(from.finalReads()));
    return from.mishaps().map(mishaps -> fewer.withMishaps(left(mishaps))).orElse(fewer);
  }

  /** Operations follow their node to its new name; those of a removed node may go anywhere. */
  private List<Op> redirected(List<Op> ops) {
    return ops.stream().map(this::redirected).toList();
  }

  private Op redirected(Op op) {
    if (!(op.extra().get(Client.CONTINUE_AT) instanceof String node)) {
      return op;
    }
    Invocation anywhere = NodeSwitches.anywhere(OpScript.invocation(op));
    return newName(node)
        .map(name -> NodeSwitches.at(name, anywhere))
        .orElse(anywhere)
        .op(op.index(), op.time(), op.process());
  }

  /** The faults that still have a target. */
  List<FaultScript.Entry> of(List<FaultScript.Entry> faults) {
    return faults.stream().flatMap(fault -> fault.renamed(this::newName).stream()).toList();
  }

  /** Returns the lost and delayed messages between the remaining nodes. */
  List<Mishap> left(List<Mishap> mishaps) {
    return mishaps.stream()
        .filter(mishap -> left.contains(mishap.source()) && left.contains(mishap.target()))
        .map(mishap ->
            new Mishap(
                newName(mishap.source()).orElseThrow(),
                newName(mishap.target()).orElseThrow(),
                mishap.number(),
                mishap.lateMicros()))
        .toList();
  }

  /** The new name of a node; empty if it is removed. Clients keep theirs. */
  private Optional<String> newName(String name) {
    int number = left.indexOf(name);
    return number >= 0
        ? Optional.of(before.get(number))
        : before.contains(name) ? Optional.empty() : Optional.of(name);
  }
}
