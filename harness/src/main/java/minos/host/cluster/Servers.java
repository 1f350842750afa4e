package minos.host.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.cluster.capability.ServerHealth;
import minos.host.Host;
import minos.local.MachineLoad;

/** The running servers of one cluster: all that a world provides. It knows nothing of the store. */
public interface Servers extends ServerHealth, AutoCloseable {
  List<Node> nodes();

  Network network();

  /** The host of a node; empty if the servers share this machine. */
  default Optional<Host> host(String node) {
    return Optional.empty();
  }

  /** Whether the active partition separates a node from clients, and thus from Minos. */
  default boolean keepsClientsFrom(String node) {
    return false;
  }

  /** The load of the machine of the servers; empty if it is unknown. */
  Optional<MachineLoad> load();

  @Override
  default Optional<String> overload() {
    return load().filter(MachineLoad::isHeavy).map(MachineLoad::toString);
  }

  /**
   * @throws ClusterFailed with its last output, if a server has ended during the start
   */
  void requireRunning() throws ClusterFailed;

  /** The error of servers that run but are not ready, with what their output shows. */
  default ClusterFailed notReady(String why) {
    Node first = nodes().getFirst();
    return new ClusterFailed(why + "; last output of " + first.name() + ": " + first.lastWords());
  }

  /**
   * Called once when the store is ready.
   *
   * @param restarts whether servers that exit by themselves are restarted from now on
   */
  default void ready(boolean restarts) {}

  /**
   * Tests the clocks of all nodes and their timers, while clients send requests.
   *
   * @return the clock faults that turn out to be unavailable, with the reasons
   */
  Map<Capability, String> prepareClocks();

  /** Addresses, versions and settings, for run.json. */
  Map<String, String> description();

  /** See {@link minos.cluster.Cluster#collectLogs}. */
  void collectLogs(Path folder) throws IOException;

  /** See {@link minos.cluster.Cluster#howToReach}. */
  default List<String> howToReach() {
    return List.of();
  }

  /** Removes everything, even if the user wants to keep it, because the start has failed. */
  default void remove() {
    close();
  }

  /** Removes everything, unless the user wants to keep it. Idempotent. */
  @Override
  void close();
}
