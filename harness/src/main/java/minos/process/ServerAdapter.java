package minos.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Client;
import minos.cluster.CustomFaults;
import minos.cluster.Members;
import minos.cluster.Node;
import minos.cluster.NodeVersions;

/** Describes how to start and use the servers of a store that was not written for Minos. */
public interface ServerAdapter extends AutoCloseable {
  /** The complete command of a node's server. */
  Command command(ServerLocation site);

  /**
   * Whether a server that accepts connections is ready to serve. May block, since it is not called
   * on the run's event loop; polled at the start of a run.
   */
  boolean isReady(ServerLocation site);

  /** Time limit for the start of a server. */
  default Duration startLimit() {
    return RunningProgram.START_LIMIT;
  }

  /** Whether a server that exits is restarted, as a service manager would do. */
  default boolean restarts() {
    return false;
  }

  /** Called once when all servers have been started. */
  default void started(List<Node> nodes) {}

  Client open(int process);

  /** How long the store may be unavailable after some servers fail, although a majority remains. */
  Duration takeover();

  /** The settings of the store, for run.json. */
  Map<String, String> description();

  /** The nodes that claim to be leader; empty if unknown. */
  List<String> primaries();

  /** See {@link minos.cluster.Cluster#answersWhoLeads()}. */
  default boolean answersWhoLeads() {
    return false;
  }

  /** The faults that the store defines itself, if there are any. */
  default Optional<CustomFaults> customFaults() {
    return Optional.empty();
  }

  /** The members of the cluster, if the store can change them. */
  default Optional<Members> members() {
    return Optional.empty();
  }

  /** The versions that servers can run, if there are several. */
  default Optional<NodeVersions> versions() {
    return Optional.empty();
  }

  /** Copies the standard error of client programs, with a folder for each. */
  default void collectClientOutput(Path folder) throws IOException {}

  /** Copies log files that the servers write themselves to {@code folder/<node>}. */
  default void collectServerLogs(Path folder) throws IOException {}

  @Override
  void close();

  /**
   * @param folder its working directory
   * @param environment variables in addition to those of Minos
   */
  record Command(List<String> words, Path folder, Map<String, String> environment) {
    public Command(List<String> words, Path folder) {
      this(words, folder, Map.of());
    }
  }
}
