package minos.fault.inject;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import minos.cluster.Cluster;
import minos.cluster.DiskUse;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultExposure;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NodeAction;

/**
 * Kills, stops or pauses the processes of nodes, and restarts or resumes them to heal the fault.
 *
 * @param broken the state in which its faults leave a process
 * @param undo what brings a process out of that state
 */
record ProcessFaultInjector(Cluster cluster, State broken, NodeAction undo)
    implements TargetedFaultInjector {
  /**
   * Changes the same nodes again; continues after a failure, so that the state of all other nodes
   * is known.
   */
  @Override
  public FaultOutcome repeat(FaultType type, FaultValue value, ActiveFaults active) {
    List<String> names = List.copyOf(value.nodes());
    NodeProcessController changes = new NodeProcessController();
    for (Node node : cluster.nodes()) {
      if (names.contains(node.name())) {
        changes.change(node, type.action(), broken);
      }
    }
    FaultOutcome outcome = changes.outcome();
    boolean losesPower =
        type == BuiltInFaultType.POWER_LOSS || type == BuiltInFaultType.POWER_LOSS_TORN;
    return losesPower && outcome.isWhole() ? withLostBytes(outcome, names) : outcome;
  }

  /** Counts after all nodes have lost their power, so that they lose it at almost the same time. */
  private FaultOutcome withLostBytes(FaultOutcome outcome, List<String> names) {
    List<String> evidence = new ArrayList<>();
    boolean hasHitData = false;
    for (Node node : cluster.nodes()) {
      try {
        Optional<DiskUse> use = names.contains(node.name()) ? node.diskUse() : Optional.empty();
        use.ifPresent(it -> evidence.add(it.describe(node.name())));
        hasHitData |= use.filter(DiskUse::isExposed).isPresent();
      } catch (FaultNotInjected e) {
        return outcome.and(FaultOutcome.failed(e));
      }
    }
    FaultOutcome counted = outcome.and(FaultOutcome.healed(evidence));
    return hasHitData || evidence.isEmpty()
        ? counted
        : counted.with(FaultExposure.harmless(evidence.getFirst()));
  }

  /**
   * Restarts or resumes the nodes that this type of fault ended or paused.
   *
   * @param still tells which nodes keep the fault
   * @param paused nodes that another fault keeps paused
   */
  FaultOutcome heal(Predicate<String> still, Set<String> paused) {
    NodeProcessController changes = new NodeProcessController();
    for (Node node : cluster.nodes()) {
      if (still.test(node.name())) {
        changes.observe(node);
      } else if (paused.contains(node.name())) {
        changes.changeIf(broken, node, this::undoAndPause, State.PAUSED);
      } else {
        changes.changeIf(broken, node, undo, State.RUNNING);
      }
    }
    return changes.outcome();
  }

  private void undoAndPause(Node node) throws FaultNotInjected {
    undo.on(node);
    node.pause();
  }
}
