package minos.cluster.capability;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import minos.cluster.ServerExit;

/** Tells what has happened to servers without an injected fault. */
public interface ServerHealth {
  /**
   * Processes that ended without an injected fault: a line each, with the node and its last output.
   * A run with one does not pass.
   */
  default List<String> deaths() {
    return List.of();
  }

  /**
   * Whether every node has ended without an injected fault, and none will be restarted: then no
   * client ever gets an answer. Asked every second, so it must be quick.
   */
  default boolean isExtinct() {
    return false;
  }

  /**
   * The load of the machine in the last minute, if it was overloaded: {@code load 40 on 2
   * processors}. That alone may explain failures of nodes and clients.
   */
  default Optional<String> overload() {
    return Optional.empty();
  }

  /** When the first process ended without an injected fault; empty if unknown. */
  default OptionalLong firstDeath() {
    return OptionalLong.empty();
  }

  /** The {@link #deaths} with all that is known of them; may take seconds. */
  default List<ServerExit> exits() {
    return deaths().stream().map(ServerExit::described).toList();
  }

  /**
   * The folders on this machine with the data of the servers, and their core dumps, by the names
   * under which a failed run keeps them.
   */
  default Map<String, Path> remains() {
    return Map.of();
  }
}
