package minos.shrink;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import minos.cluster.Client;
import minos.cluster.Grudge;
import minos.cluster.Mishap;
import minos.fault.Fault;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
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
    return faults.stream().flatMap(fault -> of(fault).stream()).toList();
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

  private Optional<FaultScript.Entry> of(FaultScript.Entry fault) {
    return fault.fault() instanceof Fault.Resolved(Fault as, FaultValue was)
        ? Optional.of(renamed(was))
            .filter(value -> !value.nodes().isEmpty())
            .map(value -> fault.with(new Fault.Resolved(as, value)))
        : Optional.of(fault);
  }

  private FaultValue renamed(FaultValue value) {
    return switch (value) {
      case FaultValue.Nodes(List<String> names) -> new FaultValue.Nodes(renamed(names));
      case FaultValue.Amounts(Map<String, Long> amounts) ->
          new FaultValue.Amounts(renamed(amounts));
      case FaultValue.Changes(Map<String, NodeChange> changes) ->
          new FaultValue.Changes(renamed(changes));
      case FaultValue.CutLinks(Grudge grudge) -> {
        Map<String, Set<String>> drops = renamed(grudge.drops());
        drops.replaceAll((node, dropped) -> Set.copyOf(renamed(dropped)));
        yield new FaultValue.CutLinks(new Grudge(drops));
      }
    };
  }

  private List<String> renamed(Collection<String> names) {
    return names.stream().flatMap(name -> newName(name).stream()).toList();
  }

  private <T> Map<String, T> renamed(Map<String, T> byNode) {
    Map<String, T> kept = new TreeMap<>();
    byNode.forEach((node, value) -> newName(node).ifPresent(name -> kept.put(name, value)));
    return kept;
  }

  /** The new name of a node; empty if it is removed. Clients keep theirs. */
  private Optional<String> newName(String name) {
    int number = left.indexOf(name);
    return number >= 0
        ? Optional.of(before.get(number))
        : before.contains(name) ? Optional.empty() : Optional.of(name);
  }
}
