package minos.store.adapter;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.cluster.StartProgress;
import minos.host.ServerNode;
import minos.host.cluster.ClusterReadiness;
import minos.host.cluster.Servers;
import minos.store.description.RoleDescription;
import minos.store.description.StartOrder;
import minos.store.description.StoreDescription;
import minos.store.request.RequestTemplate;
import minos.time.Polling;

/**
 * Starts a store's servers in dependency order, and runs the {@code setup} steps of its
 * description.
 */
final class ClusterStart {
  /**
   * Compose services often crash-loop until their dependencies are up. More restarts than this mean
   * a real failure.
   */
  private static final int RESTARTS_MAX = 5;

  private final StoreDescription store;
  private final Servers servers;
  private final ServerProbe probe;
  private final SetupRunner steps;
  private final ClusterReadiness readiness;
  private final StartProgress progress;

  /** How often each node with a Compose restart policy has exited during startup. */
  private final Map<String, Integer> exitCounts = new ConcurrentHashMap<>();

  ClusterStart(
      ServerProbe probe, SetupRunner steps, ClusterReadiness readiness, StartProgress progress) {
    this.store = probe.placeholders().store();
    this.servers = probe.servers();
    this.probe = probe;
    this.steps = steps;
    this.readiness = readiness;
    this.progress = progress;
  }

  void run() throws ClusterFailed {
    Roles roles = store.nodeRoles();
    for (String node : roles.nodes(role -> true)) {
      store.roleOf(node).server().expectedExit().ifPresent(servers.node(node)::expectExits);
    }
    roles
        .nodes(role -> role.use() == NodeRole.Use.SPARE)
        .forEach(node -> servers.node(node).keepDown(/* down= */ true));
    roles
        .nodes(role -> role.use() == NodeRole.Use.HELPER)
        .forEach(node -> servers.node(node).allowCleanExit());
    for (StartOrder.Stage stage : StartOrder.stagesOf(store)) {
      await(stage.awaitHealthy(), probe::isHealthy);
      await(stage.awaitReady(), probe::hasStarted);
      steps.runBefore(stage.nodes(), readiness);
      List<String> headStartNodes =
          stage.nodes().stream().filter(node -> headStart(node).isPositive()).toList();
      for (String node : headStartNodes) {
        start(List.of(node));
        Polling.pause(headStart(node));
      }
      start(stage.nodes().stream().filter(node -> !headStartNodes.contains(node)).toList());
    }
    await(roles.nodes(role -> role.use() != NodeRole.Use.SPARE), probe::hasStarted);
    exitCounts.keySet().forEach(node -> servers.node(node).mayEnd(false));
    exitCounts.clear();
    steps.runRemaining(readiness);
    boolean usesGrpc =
        store.clients().requests().values().stream()
            .anyMatch(it -> it.request() instanceof RequestTemplate.Grpc);
    if (usesGrpc) {
      // Warm up: the first gRPC call takes seconds to load libraries and query server reflection.
      roles.nodes(NodeRole::servesClients).stream().limit(1).forEach(probe::sendNoOpRequest);
    }
  }

  /**
   * How long a node runs before the next node starts. The first node of a role gets a head start,
   * and if the role lists n commands, so do its first n - 1 nodes. The role's last node never gets
   * one.
   */
  private Duration headStart(String node) {
    RoleDescription role = store.roleOf(node);
    int commandCount = role.server().program().commands().size();
    int numberInRole = role.numberInRole(node);
    boolean isLast = numberInRole >= role.nodes().size();
    boolean hasHeadStart = !isLast && (numberInRole == 1 || numberInRole < commandCount);
    return hasHeadStart ? role.server().headStart() : Duration.ZERO;
  }

  private void start(List<String> nodes) throws ClusterFailed {
    for (String node : nodes) {
      RoleDescription role = store.roleOf(node);
      boolean hasComposeRestartPolicy = role.autoRestarts(node) && !role.server().autoRestarts();
      if (hasComposeRestartPolicy) {
        exitCounts.put(node, 0);
        servers.node(node).mayEnd(/* mayExit= */ true);
      }
    }
    if (store.hasNamedRoles()) {
      progress.at("starting " + roleNames(nodes), /* progress= */ "");
    }
    servers.start(nodes, store.hasNamedRoles() ? StartProgress.NONE : progress);
  }

  private void await(List<String> nodes, Predicate<String> isDone) throws ClusterFailed {
    if (nodes.isEmpty()) {
      return;
    }
    List<String> pendingNodes = new CopyOnWriteArrayList<>(nodes);
    Duration timeout =
        Collections.max(
            nodes.stream().map(node -> store.roleOf(node).server().startTimeout()).toList());
    String activity =
        store.hasNamedRoles() ? "waiting for " + roleNames(nodes) : "waiting until the nodes serve";
    Optional<String> timeoutMessage =
        readiness.await(
            activity,
            timeout,
            () -> {
              restartExited();
              pendingNodes.removeIf(isDone);
              if (!pendingNodes.isEmpty()) {
                progress.at(activity, "not ready: " + String.join(" ", pendingNodes));
              }
              return pendingNodes.isEmpty();
            });
    if (timeoutMessage.isPresent()) {
      throw servers.notReadyError(
          pendingNodes.getFirst(),
          probe.whyNotStarted(pendingNodes.getFirst()) + ", " + timeoutMessage.get());
    }
  }

  private void restartExited() {
    for (String name : List.copyOf(exitCounts.keySet())) {
      ServerNode node = servers.node(name);
      try {
        if (node.state() == Node.State.GONE) {
          int exitCount = exitCounts.merge(name, 1, Integer::sum);
          if (exitCount > RESTARTS_MAX) {
            node.mayEnd(false); // Give up: the exit now counts as a failure.
          } else {
            node.start();
          }
        }
      } catch (FaultNotInjected e) { // The node exited again at once; the next poll counts it.
      }
    }
  }

  private String roleNames(List<String> nodes) {
    return nodes.stream()
        .map(node -> store.roleOf(node).name())
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
