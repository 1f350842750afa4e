package minos.fault.inject;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import minos.cluster.Cluster;
import minos.cluster.DiskUse;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.fault.FaultExposure;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NodeAction;
import minos.generate.Seed;

/**
 * Kills, stops or pauses the processes of nodes, and restarts or resumes them to heal the fault.
 *
 * @param broken the state in which its faults leave a process
 * @param undo what brings a process out of that state
 */
record ProcessFaultInjector(Cluster cluster, State broken, NodeAction undo)
    implements TargetedFaultInjector {
  /** Kills nodes for good only as long as a majority stays up. */
  @Override
  public FaultOutcome inject(FaultType type, List<String> nodes, ActiveFaults active, Seed seed)
      throws FaultNotInjected {
    if (broken == State.LOST) {
      List<String> peers = cluster.roles().of(nodes.getFirst()).nodes();
      int left = living(peers) - nodes.size();
      if (2 * left <= peers.size()) {
        return FaultOutcome.notApplicable("only " + left + " nodes would stay up");
      }
    }
    return repeat(type, new FaultValue.Nodes(nodes), active);
  }

  private int living(List<String> peers) throws FaultNotInjected {
    int living = 0;
    for (Node node : cluster.nodes()) {
      living += node.state().isGone() || !peers.contains(node.name()) ? 0 : 1;
    }
    return living;
  }

  @Override
  public FaultOutcome repeat(FaultType type, FaultValue value, ActiveFaults active) {
    boolean losesPower = type.losesPower();
    FaultOutcome prepared =
        losesPower && value.nodes().size() > 1
            ? preparePowerLoss(value.nodes())
            : FaultOutcome.healed(List.of());
    List<String> changed = new ArrayList<>();
    FaultOutcome outcome =
        FaultOutcome.ofEach(
                cluster,
                value.nodes()::contains,
                node -> change(node, type.action(), broken, changed))
            .and(prepared)
            .with(new FaultValue.Nodes(changed));

    return losesPower && outcome.isWhole() ? withLostBytes(outcome, changed) : outcome;
  }

  /** Otherwise the last node could still sync what the first one has lost. */
  private FaultOutcome preparePowerLoss(Set<String> names) {
    Set<String> paused = new HashSet<>();
    FaultOutcome.Change<Node> prepare =
        node -> {
          if (node.state() == State.RUNNING && node.preparePowerLoss()) {
            paused.add(node.name());
          }
          return List.of();
        };
    FaultOutcome.Change<Node> resume =
        node -> {
          node.resume();
          return List.of();
        };
    FaultOutcome prepared = FaultOutcome.ofEach(cluster, names::contains, prepare);
    return prepared.and(FaultOutcome.ofEach(cluster, paused::contains, resume));
  }

  /**
   * @param changed receives the node if it has reached the wanted state
   */
  private static List<String> change(
      Node node, NodeAction action, State wanted, List<String> changed) throws FaultNotInjected {
    action.on(node);
    State state = node.state();
    if (state != wanted) {
      throw new FaultNotInjected(node.name() + " is " + state + ", not " + wanted);
    }
    changed.add(node.name());
    return List.of(node.name() + ": " + state);
  }

  /** Counts after all nodes have lost their power, so that they lose it at almost the same time. */
  private FaultOutcome withLostBytes(FaultOutcome outcome, List<String> names) {
    List<String> evidence = new ArrayList<>();
    List<String> spared = new ArrayList<>();
    boolean hasHitData = false;
    for (Node node : cluster.nodes()) {
      try {
        Optional<DiskUse> use = names.contains(node.name()) ? node.diskUse() : Optional.empty();
        use.ifPresent(it -> evidence.add(it.describe(node.name())));
        use.filter(it -> it.blindness().isPresent())
            .ifPresent(it -> spared.add(it.describe(node.name())));
        hasHitData |= use.filter(DiskUse::isExposed).isPresent();
      } catch (FaultNotInjected e) {
        return outcome.and(FaultOutcome.failed(e));
      }
    }
    FaultOutcome counted = outcome.and(FaultOutcome.healed(evidence));
    if (!spared.isEmpty()) {
      return counted.with(FaultExposure.harmless(spared.getFirst()));
    }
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
    List<String> changed = new ArrayList<>();
    FaultOutcome.Change<Node> healing =
        node -> {
          boolean keepsFault = still.test(node.name());
          State state = node.state();
          if (keepsFault || state != broken) {
            return List.of(node.name() + ": " + state);
          }
          return paused.contains(node.name())
              ? change(node, this::undoAndPause, State.PAUSED, changed)
              : change(node, undo, State.RUNNING, changed);
        };
    return FaultOutcome.ofEach(cluster, any -> true, healing).with(new FaultValue.Nodes(changed));
  }

  private void undoAndPause(Node node) throws FaultNotInjected {
    undo.on(node);
    node.pause();
  }
}
