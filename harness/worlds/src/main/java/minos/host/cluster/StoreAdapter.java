package minos.host.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.cluster.Roles;
import minos.cluster.capability.ClientSource;
import minos.cluster.capability.EventSource;
import minos.cluster.capability.LeaderSource;
import minos.cluster.capability.StoreFaults;

/** The store-specific logic for using {@link Servers}, in any world. */
public interface StoreAdapter
    extends ClientSource, LeaderSource, EventSource, StoreFaults, AutoCloseable {
  /** Whether a server that exits is restarted, as systemd would do. */
  default boolean restarts() {
    return false;
  }

  /** Whether this node is restarted when it exits. */
  default boolean restarts(String node) {
    return restarts();
  }

  /**
   * Starts the servers that the world has not started, and sets the store up. Called on the event
   * loop, before {@link #isReady}.
   */
  default void startServers(ClusterReadiness readiness) throws ClusterFailed {}

  /** The roles of the nodes; none if they are all alike. */
  default Roles roles() {
    return Roles.NONE;
  }

  /** Whether clients can begin; may block. */
  default boolean isReady() {
    return !primaries().isEmpty();
  }

  /** Why the cluster is not ready although all nodes are running. */
  default String whyNotReady() {
    return "all nodes are running, but none has become leader, or none responds";
  }

  /** How long the cluster may take to become ready. */
  default Duration startLimit() {
    return Duration.ofSeconds(30);
  }

  /** Called when the cluster is ready; throws if a fault that the run needs is not available. */
  default void proveReady() throws FaultNotInjected {}

  /** Extra entries for {@link Cluster#description()}. */
  default Map<String, String> description() {
    return Map.of();
  }

  /** See {@link Cluster#remarks()}. */
  default List<String> remarks() {
    return List.of();
  }

  /** See {@link Cluster#members()}. */
  default Optional<Members> members(Cluster cluster) {
    return Optional.empty();
  }

  /** Copies the output of client programs; see {@link Cluster#collectLogs}. */
  default void collectClientOutput(Path folder) throws IOException {}

  @Override
  void close();
}
