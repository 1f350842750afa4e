package minos.fault.inject;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import minos.cluster.Cluster;
import minos.cluster.DiskUse;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.cluster.SystemCalls;
import minos.cluster.capability.HasPowerSupply;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultExposure;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NodeAction;
import minos.generate.Seed;

/**
 * Kills, stops or pauses the processes of nodes, and restarts or resumes them to heal the fault.
 *
 * @param faultState the state in which these faults leave a process
 * @param undo the action that brings a process out of that state
 */
record ProcessFaultInjector(Cluster cluster, State faultState, NodeAction undo)
    implements TargetedFaultInjector {
  /** Skips a permanent kill that would leave no majority. */
  @Override
  public FaultOutcome inject(FaultType type, List<String> nodes, ActiveFaults active, Seed seed)
      throws FaultNotInjected {
    boolean isPermanentKill = faultState == State.LOST;
    if (isPermanentKill) {
      List<String> roleNodes = cluster.roles().roleOf(nodes.getFirst()).nodes();
      int survivors = countAlive(roleNodes) - nodes.size();
      boolean leavesMajority = 2 * survivors > roleNodes.size();
      if (!leavesMajority) {
        return FaultOutcome.notApplicable("only " + survivors + " nodes would stay up");
      }
    }
    return injectResolved(type, new FaultValue.Nodes(nodes), active);
  }

  private int countAlive(List<String> roleNodes) throws FaultNotInjected {
    int living = 0;
    for (Node node : cluster.nodes()) {
      if (!node.state().isGone() && roleNodes.contains(node.name())) {
        living++;
      }
    }
    return living;
  }

  @Override
  public FaultOutcome injectResolved(FaultType type, FaultValue value, ActiveFaults active) {
    boolean losesPower = type.losesPowerImmediately();
    FaultOutcome prepared =
        losesPower && value.nodes().size() > 1
            ? preparePowerLoss(value.nodes())
            : FaultOutcome.succeeded(List.of());
    List<String> changedNodes = new ArrayList<>();
    FaultOutcome outcome =
        FaultOutcome.attemptOnNodes(
                cluster,
                value.nodes()::contains,
                node -> changeState(node, type.action(), faultState, changedNodes))
            .merge(prepared)
            .with(new FaultValue.Nodes(changedNodes));
    if (losesPower && outcome.isSuccess()) {
      outcome = withLostBytes(outcome, changedNodes);
    }
    return losesPower || type == BuiltInFaultType.KILL
        ? outcome.withLastCalls(lastCallsOf(changedNodes))
        : outcome;
  }

  private Map<String, String> lastCallsOf(List<String> names) {
    Map<String, String> calls = new TreeMap<>();
    for (Node node : cluster.nodes()) {
      SystemCalls.of(node)
          .filter(any -> names.contains(node.name()))
          .flatMap(SystemCalls::lastRareCall)
          .ifPresent(call -> calls.put(node.name(), call));
    }
    return calls;
  }

  /**
   * Stops all these nodes from syncing before any of them loses power. Otherwise n3 could still
   * sync a write after n1 has lost power.
   */
  private FaultOutcome preparePowerLoss(Set<String> names) {
    Set<String> paused = new HashSet<>();
    FaultOutcome.Change<Node> prepare =
        node -> {
          boolean needsResume =
              node.state() == State.RUNNING
                  && node.require(HasPowerSupply.class).preparePowerLoss();
          if (needsResume) {
            paused.add(node.name());
          }
          return List.of();
        };
    FaultOutcome.Change<Node> resume =
        node -> {
          node.resume();
          return List.of();
        };
    FaultOutcome prepared = FaultOutcome.attemptOnNodes(cluster, names::contains, prepare);
    return prepared.merge(FaultOutcome.attemptOnNodes(cluster, paused::contains, resume));
  }

  /**
   * Applies the action, and verifies that the node is then in the expected state.
   *
   * @param changedNodes receives the node if it has reached that state
   */
  private static List<String> changeState(
      Node node, NodeAction action, State expected, List<String> changedNodes)
      throws FaultNotInjected {
    action.applyTo(node);
    State state = node.state();
    if (state != expected) {
      throw new FaultNotInjected(node.name() + " is " + state + ", not " + expected);
    }
    changedNodes.add(node.name());
    return List.of(node.name() + ": " + state);
  }

  /** Counts lost bytes once all nodes are down, so that counting does not delay the kills. */
  private FaultOutcome withLostBytes(FaultOutcome outcome, List<String> names) {
    List<String> evidence = new ArrayList<>();
    List<String> untrackedNotes = new ArrayList<>();
    boolean couldLoseData = false;
    for (Node node : cluster.nodes()) {
      try {
        Optional<DiskUse> diskUse =
            names.contains(node.name()) ? DiskUse.of(node) : Optional.empty();
        diskUse.ifPresent(it -> evidence.add(it.describe(node.name())));
        // "Blindness" is data that the power loss spared, since its syncs could not be tracked.
        diskUse
            .filter(it -> it.blindness().isPresent())
            .ifPresent(it -> untrackedNotes.add(it.describe(node.name())));
        couldLoseData |= diskUse.filter(DiskUse::isExposed).isPresent();
      } catch (FaultNotInjected e) {
        return outcome.merge(FaultOutcome.failed(e));
      }
    }
    FaultOutcome withLosses = outcome.merge(FaultOutcome.succeeded(evidence));
    if (!untrackedNotes.isEmpty()) {
      return withLosses.with(FaultExposure.ineffective(untrackedNotes.getFirst()));
    }
    boolean hadNothingToLose = !couldLoseData && !evidence.isEmpty();
    return hadNothingToLose
        ? withLosses.with(FaultExposure.ineffective(evidence.getFirst()))
        : withLosses;
  }

  /**
   * Restarts or resumes the nodes that this type of fault ended or paused.
   *
   * @param stillFaulty tests whether a node keeps the fault
   * @param paused nodes that another fault keeps paused
   */
  FaultOutcome heal(Predicate<String> stillFaulty, Set<String> paused) {
    List<String> changedNodes = new ArrayList<>();
    Map<String, Node.Restart> restarts = new HashMap<>();
    FaultOutcome.Change<Node> healing =
        node -> {
          State state = node.state();
          boolean hasBegunRestart = restarts.containsKey(node.name());
          boolean needsHealing =
              hasBegunRestart || (!stillFaulty.test(node.name()) && state == faultState);
          if (!needsHealing) {
            return List.of(node.name() + ": " + state);
          }
          if (faultState == State.GONE) {
            // Leave out nodes that stay paused: they would serve clients while their peers start.
            beginGroupRestart(node, stillFaulty.or(paused::contains), restarts);
          }
          boolean staysPaused = paused.contains(node.name());
          NodeAction action =
              it -> {
                Node.Restart begun = restarts.get(it.name());
                if (begun != null) {
                  begun.await();
                } else {
                  undo.applyTo(it);
                }
                if (staysPaused) {
                  it.pause();
                }
              };
          return changeState(
              node, action, staysPaused ? State.PAUSED : State.RUNNING, changedNodes);
        };
    return FaultOutcome.attemptOnNodes(cluster, any -> true, healing)
        .with(new FaultValue.Nodes(changedNodes));
  }

  /**
   * Restarts all nodes that were first launched together with this one, before waiting for any. For
   * example, a Galera member listens for clients only once its peers are up.
   *
   * @param restarts the restarts that have begun, by node; receives the new ones
   */
  private void beginGroupRestart(
      Node node, Predicate<String> isExcluded, Map<String, Node.Restart> restarts)
      throws FaultNotInjected {
    for (Node peer : cluster.nodes()) {
      if (node.startGroup().contains(peer.name())
          && !restarts.containsKey(peer.name())
          && !isExcluded.test(peer.name())
          && peer.state() == State.GONE) {
        restarts.put(peer.name(), beginRestart(peer));
      }
    }
  }

  /**
   * Begins a restart. If that fails, the error is thrown only by {@link Node.Restart#await}, so
   * that it does not keep other nodes from starting.
   */
  private static Node.Restart beginRestart(Node node) {
    try {
      return node.beginStart();
    } catch (FaultNotInjected e) {
      return () -> {
        throw e;
      };
    }
  }

  /**
   * Stops nodes with SIGTERM. Like a service manager, kills nodes that do not exit; the fault then
   * counts as ineffective.
   */
  static final class GracefulStopInjector implements TargetedFaultInjector {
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
}
