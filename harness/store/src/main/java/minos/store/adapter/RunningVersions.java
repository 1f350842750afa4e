package minos.store.adapter;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.NodeVersions;
import minos.store.description.RoleDescription;
import minos.store.description.StoreDescription;
import minos.store.description.StoreVersion;
import minos.store.description.StoreVersions;
import minos.store.world.StoreWorld;
import minos.time.Polling;

/** The versions that the servers of one cluster run. */
final class RunningVersions implements NodeVersions {
  private final StoreDescription store;
  private final Predicate<String> isServing;
  private final StoreWorld.Upgrade upgrader;
  private final Map<String, StoreVersion> chosenVersionByNode = new ConcurrentHashMap<>();

  /**
   * Starts with every node at its initial version.
   *
   * @param isServing tests whether a node answers now
   */
  RunningVersions(
      StoreDescription store, Predicate<String> isServing, StoreWorld.Upgrade upgrader) {
    this.store = store;
    this.isServing = isServing;
    this.upgrader = upgrader;
  }

  /** The version names. All roles (kinds of server) that have versions use the same names. */
  @Override
  public List<String> names() {
    return upgradableVersions().findFirst().stream()
        .flatMap(it -> it.all().stream())
        .map(StoreVersion::name)
        .toList();
  }

  private Stream<StoreVersions> upgradableVersions() {
    return store.roles().stream().map(RoleDescription::versions).filter(StoreVersions::canUpgrade);
  }

  @Override
  public String of(String node) {
    return version(node).name();
  }

  private StoreVersion version(String node) {
    return chosenVersionByNode.getOrDefault(node, store.roleOf(node).initialVersion(node));
  }

  @Override
  public String describe(List<Node> nodes) {
    List<Node> versionedNodes =
        nodes.stream().filter(node -> !version(node.name()).name().isEmpty()).toList();
    return NodeVersions.super.describe(versionedNodes);
  }

  @Override
  public void choose(String node, String version) throws FaultNotInjected {
    StoreVersion chosen = store.roleOf(node).versions().named(version);
    upgrader.prepareVersion(node, chosen);
    chosenVersionByNode.put(node, chosen);
  }

  @Override
  public void awaitService(Node node) throws FaultNotInjected {
    boolean timedOut =
        !Polling.until(
            version(node.name()).server().startTimeout(),
            () -> node.state().isGone() || isServing.test(node.name()));
    if (timedOut || node.state().isGone()) {
      throw new FaultNotInjected(
          "%s does not serve with version %s: %s"
              .formatted(node.name(), version(node.name()).name(), node.lastWords()));
    }
  }

  @Override
  public boolean canDowngrade() {
    return upgradableVersions().allMatch(StoreVersions::canDowngrade);
  }
}
