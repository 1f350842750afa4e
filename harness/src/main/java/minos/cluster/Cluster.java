package minos.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import minos.cluster.capability.ClientSource;
import minos.cluster.capability.ClusterInternals;
import minos.cluster.capability.EventSource;
import minos.cluster.capability.LeaderSource;
import minos.cluster.capability.ServerHealth;
import minos.cluster.capability.StoreFaults;
import minos.time.Polling;

/** A running system under test. */
public interface Cluster
    extends ClientSource,
        LeaderSource,
        EventSource,
        StoreFaults,
        ServerHealth,
        ClusterInternals,
        AutoCloseable {
  /** The nodes in the order of their names; fixed for the life of the cluster. */
  List<Node> nodes();

  /** The roles of the nodes; one without a name if they are all alike. */
  default Roles roles() {
    return Roles.alike(nodes().stream().map(Node::name).toList());
  }

  Network network();

  /**
   * The current leader; empty if there is none, or if the system has no leaders. If several nodes
   * claim to be leader, the one with the highest term.
   */
  Optional<String> leader();

  /** The members of the cluster, if they can be changed. */
  default Optional<Members> members() {
    return Optional.empty();
  }

  /**
   * Waits until a condition holds, in the time of the cluster.
   *
   * @return false if the time limit was reached first
   */
  default boolean await(Duration limit, BooleanSupplier condition) {
    return Polling.until(limit, condition::getAsBoolean);
  }

  @Override
  default List<String> primaries() {
    return leader().stream().toList();
  }

  /** Versions, image id and node settings, for run.json. */
  Map<String, String> description();

  /**
   * Notes for the user about the store that do not affect the verdict, one line each. Asked after
   * the run.
   */
  default List<String> remarks() {
    return List.of();
  }

  /**
   * Removes what clients have written, if the store outlives the run. Asked after the run.
   *
   * @return what was removed and what remains, in one line
   */
  default Optional<String> removeOwnData() {
    return Optional.empty();
  }

  /** Copies the logs of all nodes, also of those that are down, to {@code folder/<node>/...}. */
  void collectLogs(Path folder) throws IOException;

  /** Describes how to inspect and how to remove a kept cluster. */
  default List<String> howToReach() {
    return List.of();
  }

  /**
   * Removes everything that {@link SystemUnderTest#start} created, unless the cluster is kept.
   * Idempotent.
   */
  @Override
  void close();
}
