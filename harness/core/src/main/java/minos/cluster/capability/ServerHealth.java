package minos.cluster.capability;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import minos.cluster.ServerExit;

/** Reports server failures that no injected fault caused. */
public interface ServerHealth {
  /**
   * Processes that exited without an injected fault: a line each, with the node and its last
   * output. A run with such an exit does not pass.
   */
  default List<String> deaths() {
    return List.of();
  }

  /**
   * Whether all nodes have exited permanently without an injected fault. Called every second, so it
   * must be quick.
   */
  default boolean isExtinct() {
    return false;
  }

  /** How long a server may take to start before it counts as failed; zero if starts are quick. */
  default Duration startTimeout() {
    return Duration.ZERO;
  }

  /**
   * The load of the machine in the last minute, if it was overloaded: {@code load 40 on 2
   * processors}. Overload alone may explain failures of nodes and clients.
   */
  default Optional<String> overload() {
    return Optional.empty();
  }

  /** When the first process ended without an injected fault, in nanoseconds; empty if unknown. */
  default OptionalLong firstDeath() {
    return OptionalLong.empty();
  }

  /** The {@link #deaths} with all known details; may take seconds. */
  default List<ServerExit> exits() {
    return deaths().stream().map(ServerExit::fromMessage).toList();
  }

  /**
   * The local folders with server data and core dumps, to be kept if the run fails. Each key is the
   * name of the folder's copy in the results.
   */
  default Map<String, Path> remains() {
    return Map.of();
  }
}
