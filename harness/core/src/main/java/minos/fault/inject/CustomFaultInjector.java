package minos.fault.inject;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.Cluster;
import minos.cluster.CustomFaults;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.FaultValue;

/** Injects custom faults, which the store itself defines, into one node after the other. */
final class CustomFaultInjector implements TargetedFaultInjector {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(15);

  private final Cluster cluster;

  /** The name of the unhealed fault, by node. */
  private final Map<String, String> faultByNode = new ConcurrentHashMap<>();

  /** The nodes whose healing is delayed because another fault keeps them down. */
  private final Set<String> pendingHeals = ConcurrentHashMap.newKeySet();

  CustomFaultInjector(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public FaultOutcome injectResolved(FaultType type, FaultValue value, ActiveFaults active) {
    FaultOutcome.Change<Node> injection =
        node -> {
          faultByNode.put(node.name(), type.label());
          return customFaults().inject(type.label(), node).observations();
        };
    return FaultOutcome.attemptOnNodes(cluster, value.nodes()::contains, injection).with(value);
  }

  /**
   * Heals the custom faults that are ending. A down or paused node cannot run the healing command,
   * so its healing is delayed.
   *
   * @param active the faults that stay active
   */
  FaultOutcome heal(ActiveFaults active) {
    Set<String> stillFaulty = active.nodes(Family.CUSTOM);
    Set<String> down = active.downNodes();
    return FaultOutcome.attemptOnNodes(
        cluster,
        name -> faultByNode.containsKey(name) && !stillFaulty.contains(name),
        node -> down.contains(node.name()) ? delayHealing(node) : heal(node));
  }

  private List<String> delayHealing(Node node) {
    pendingHeals.add(node.name());
    return List.of(node.name() + ": healed later, because another fault keeps the node down");
  }

  /** Performs the delayed heals on nodes that are back up. */
  FaultOutcome healDelayed(ActiveFaults active) {
    Set<String> down = active.downNodes();
    FaultOutcome outcome = FaultOutcome.succeeded(List.of());
    for (Node node : cluster.nodes()) {
      if (!down.contains(node.name()) && pendingHeals.remove(node.name())) {
        FaultOutcome[] lastAttempt = {tryHeal(node)};
        // A server that has just been started may not yet answer.
        boolean healed =
            cluster.await(
                START_TIMEOUT,
                () -> {
                  if (!lastAttempt[0].isSuccess()) {
                    lastAttempt[0] = tryHeal(node);
                  }
                  return lastAttempt[0].isSuccess();
                });
        if (!healed) {
          pendingHeals.add(node.name());
        }
        outcome = outcome.merge(lastAttempt[0]);
      }
    }
    return outcome;
  }

  private FaultOutcome tryHeal(Node node) {
    return FaultOutcome.attempt(/* value= */ null, node, this::heal);
  }

  private List<String> heal(Node node) throws FaultNotInjected {
    String fault = Objects.requireNonNull(faultByNode.get(node.name()));
    List<String> evidence =
        node.state() == State.LOST
            ? List.of(node.name() + ": " + State.LOST)
            : customFaults().heal(fault, node).observations();
    faultByNode.remove(node.name());
    return evidence;
  }

  private CustomFaults customFaults() throws FaultNotInjected {
    return cluster
        .customFaults()
        .orElseThrow(() -> new FaultNotInjected("the store defines no faults itself"));
  }
}
