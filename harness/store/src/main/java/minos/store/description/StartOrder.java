package minos.store.description;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.NodeRole;
import minos.store.compose.ComposeService;
import minos.store.compose.ComposeService.Condition;

/**
 * Sorts a store's nodes into startup stages, by each role's {@code after} and Compose's {@code
 * depends_on}.
 */
public final class StartOrder {
  private final StoreDescription store;
  private final List<String> nodes;
  private final Map<String, Integer> stageByNode = new HashMap<>();

  /**
   * Nodes that start together.
   *
   * @param awaitHealthy the nodes that must be healthy first, from {@code depends_on}; one-off jobs
   *     must have finished
   * @param awaitReady the nodes that must be ready first, from {@code after}
   */
  public record Stage(List<String> nodes, List<String> awaitHealthy, List<String> awaitReady) {}

  private StartOrder(StoreDescription store) {
    this.store = store;
    this.nodes = store.nodeRoles().nodes(role -> role.use() != NodeRole.Use.SPARE);
  }

  /**
   * Returns the stages in start order.
   *
   * @throws IllegalArgumentException with file and line if nodes wait for one another
   */
  public static List<Stage> stagesOf(StoreDescription store) {
    StartOrder order = new StartOrder(store);
    return order.nodes.stream()
        .collect(
            Collectors.groupingBy(
                node -> order.stageIndex(node, /* dependents= */ List.of()),
                TreeMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(order::stage)
        .toList();
  }

  private Stage stage(List<String> stageNodes) {
    return new Stage(
        stageNodes,
        stageNodes.stream()
            .flatMap(node -> composeDependencies(node, condition -> condition != Condition.STARTED))
            .distinct()
            .toList(),
        stageNodes.stream().flatMap(this::roleDependencies).distinct().toList());
  }

  /**
   * Returns a node's stage: 1 + the highest stage of its dependencies, or 0 if it has none.
   *
   * @param dependents the chain of nodes that wait for this node, to detect cycles
   */
  private int stageIndex(String node, List<String> dependents) {
    List<String> path = Stream.concat(dependents.stream(), Stream.of(node)).toList();
    if (dependents.contains(node)) {
      throw new IllegalArgumentException(
          "%s: %s; remove one of these"
              .formatted(
                  sourceLine(node),
                  path.stream()
                      .skip(path.indexOf(node))
                      .map(this::serviceOrRoleName)
                      .collect(Collectors.joining(" starts after "))));
    }
    if (!stageByNode.containsKey(node)) {
      int stageIndex =
          Stream.concat(roleDependencies(node), composeDependencies(node, any -> true))
              .mapToInt(earlier -> stageIndex(earlier, path) + 1)
              .max()
              .orElse(0);
      stageByNode.put(node, stageIndex);
    }
    return stageByNode.getOrDefault(node, 0);
  }

  /** The nodes of the roles that the node's role names in {@code after}. */
  private Stream<String> roleDependencies(String node) {
    return store.roleOf(node).startup().dependsOn().stream()
        .flatMap(role -> store.role(role).nodes().stream())
        .filter(nodes::contains);
  }

  /** The nodes that the node's service names in {@code depends_on}, with a matching condition. */
  private Stream<String> composeDependencies(String node, Predicate<Condition> conditionFilter) {
    Map<String, Condition> conditionByService =
        service(node).map(it -> it.startup().dependencies()).orElse(Map.of());
    return nodes.stream()
        .filter(other ->
            service(other)
                .map(it -> conditionByService.get(it.name()))
                .filter(conditionFilter)
                .isPresent());
  }

  private Optional<ComposeService> service(String node) {
    return store.roleOf(node).service(node);
  }

  private String serviceOrRoleName(String node) {
    return service(node).map(ComposeService::name).orElse(store.roleOf(node).name());
  }

  private String sourceLine(String node) {
    RoleDescription role = store.roleOf(node);
    return role.startup().dependsOn().isEmpty()
        ? service(node).orElseThrow().location().toString()
        : role.sourceLine("after");
  }
}
