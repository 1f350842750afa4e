package minos.host.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.cluster.ServerExit;
import minos.cluster.StartProgress;
import minos.sighting.SightingLog;
import minos.time.Time;

/**
 * A cluster of real servers, in any world. Subclasses add what depends on the store: clients,
 * leaders, and when it is ready.
 */
public abstract class ServerCluster implements Cluster {
  private final Servers servers;
  private final Map<Capability, String> reasonByMissingCapability = new EnumMap<>(Capability.class);

  protected ServerCluster(Servers servers) {
    this.servers = servers;
  }

  /**
   * Creates a cluster, and waits until it is ready; removes the servers if that fails.
   *
   * @param factory called immediately, when the servers may not be ready yet
   */
  public static Cluster start(
      Servers servers, Supplier<ServerCluster> factory, Time time, StartProgress progress)
      throws ClusterFailed {
    Optional<ServerCluster> cluster = Optional.empty();
    try {
      cluster = Optional.of(factory.get());
      cluster.get().awaitReadiness(new ClusterReadiness(servers, time, progress));
      return cluster.get();
    } catch (ClusterFailed | RuntimeException e) {
      cluster.ifPresent(ServerCluster::disconnect);
      servers.remove();
      throw e;
    }
  }

  private void awaitReadiness(ClusterReadiness readiness) throws ClusterFailed {
    try {
      startServers(readiness);
      Optional<String> timeoutMessage =
          readiness.await("waiting until the nodes serve", startTimeout(), this::isReady);
      if (timeoutMessage.isPresent()) {
        throw servers.notReadyError(
            nodes().getFirst().name(), whyNotReady() + ", " + timeoutMessage.get());
      }
      servers.onStoreReady(this::restarts);
      reasonByMissingCapability.putAll(prepareFaults());
      reasonByMissingCapability.putAll(servers.lacks());
    } catch (FaultNotInjected e) {
      throw new ClusterFailed("a fault of this run is not available: " + e.getMessage(), e)
          .withExits(servers.exits());
    } catch (ClusterFailed e) {
      throw e.withExits(servers.exits());
    }
  }

  /**
   * Starts the servers that the world has not started, and sets the store up. Called on the event
   * loop, before {@link #isReady}.
   */
  protected void startServers(ClusterReadiness readiness) throws ClusterFailed {}

  /** Whether clients can begin; may block. */
  protected boolean isReady() {
    return !primaries().isEmpty();
  }

  /** Why the cluster is not ready although all nodes are running. */
  protected String whyNotReady() {
    return "all nodes are running, but none has become leader, or none responds";
  }

  /** Whether this node is restarted when it exits, as systemd would do. */
  protected boolean restarts(String node) {
    return false;
  }

  /**
   * Called once the cluster is ready.
   *
   * @return the faults that turn out to be unavailable, with the reasons
   * @throws FaultNotInjected if a fault that the run needs is not available
   */
  protected Map<Capability, String> prepareFaults() throws FaultNotInjected {
    return Map.of();
  }

  /** Ends everything that talks to the servers, before they are removed. */
  protected void disconnect() {}

  @Override
  public abstract List<String> primaries();

  @Override
  public List<Node> nodes() {
    return servers.nodes();
  }

  @Override
  public Network network() {
    return servers.network();
  }

  /** Describes the servers that exited unexpectedly. */
  @Override
  public List<String> deaths() {
    return servers.deaths();
  }

  @Override
  public List<ServerExit> exits() {
    return servers.exits();
  }

  @Override
  public Map<String, Path> remains() {
    return servers.remains();
  }

  @Override
  public boolean isExtinct() {
    return servers.isExtinct();
  }

  @Override
  public Duration startTimeout() {
    return Duration.ofSeconds(30);
  }

  @Override
  public Optional<String> overload() {
    return servers.overload();
  }

  @Override
  public List<String> howToReach() {
    return servers.howToReach();
  }

  @Override
  public Optional<String> leader() {
    return primaries().stream().findFirst();
  }

  @Override
  public List<String> remarks() {
    return servers.remarks();
  }

  @Override
  public Map<Capability, String> lacks() {
    return reasonByMissingCapability;
  }

  @Override
  public Map<String, String> description() {
    Map<String, String> description = new TreeMap<>(servers.description());

    versions().ifPresent(versions -> description.put("versions", versions.describe(nodes())));
    return description;
  }

  @Override
  public Optional<SightingLog> sightingLog() {
    return servers.sightingLog();
  }

  @Override
  public void collectLogs(Path folder) throws IOException {
    servers.collectLogs(folder);
  }

  @Override
  public void close() {
    disconnect();
    servers.close();
  }
}
