package minos.store.adapter;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.NodeVersions;
import minos.host.cluster.ServerLocation;
import minos.store.description.StoreVersion;
import minos.store.description.StoreVersions;
import minos.store.world.StoreWorld;
import minos.time.Polling;

/** The versions that the servers of one cluster run. */
final class RunningVersions implements NodeVersions {
  private final StoreVersions versions;
  private final List<ServerLocation> servers;
  private final Predicate<ServerLocation> serves;
  private final StoreWorld.Upgrade preparation;
  private final Map<String, StoreVersion> running = new ConcurrentHashMap<>();

  /**
   * @param serves whether a server answers now
   */
  RunningVersions(
      StoreVersions versions,
      List<ServerLocation> servers,
      Predicate<ServerLocation> serves,
      StoreWorld.Upgrade preparation) {
    this.versions = versions;
    this.servers = servers;
    this.serves = serves;
    this.preparation = preparation;
    servers.forEach(server -> running.put(server.node(), versions.initial(server.number())));
  }

  @Override
  public List<String> names() {
    return versions.all().stream().map(StoreVersion::name).toList();
  }

  @Override
  public String of(String node) {
    return version(node).name();
  }

  private StoreVersion version(String node) {
    return Objects.requireNonNull(running.get(node));
  }

  @Override
  public void choose(String node, String version) throws FaultNotInjected {
    StoreVersion chosen = versions.named(version);
    preparation.prepare(node, chosen);
    running.put(node, chosen);
  }

  @Override
  public void awaitService(Node node) throws FaultNotInjected {
    ServerLocation server = LocalServerShell.server(servers, node.name());
    boolean ready =
        Polling.until(
            version(node.name()).server().startLimit(),
            () -> node.state().isGone() || serves.test(server));
    if (!ready || node.state().isGone()) {
      throw new FaultNotInjected(
          "%s does not serve with version %s: %s"
              .formatted(node.name(), of(node.name()), node.lastWords()));
    }
  }

  @Override
  public boolean canDowngrade() {
    return versions.canDowngrade();
  }
}
