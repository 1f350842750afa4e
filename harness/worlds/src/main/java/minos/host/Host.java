package minos.host;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import minos.cluster.FaultNotInjected;
import minos.local.CommandResult;

/**
 * The place where one server runs, such as a container or a machine. Network and clock faults need
 * nothing else from a world.
 */
public interface Host {
  /** The name of its node: {@code n1}. */
  String name();

  /** The IPv4 address at which other nodes reach it. */
  String address();

  /**
   * The host's IPv4 and IPv6 addresses in all networks, which a partition also cuts; may be empty
   * if it has only one address.
   */
  default Set<String> allAddresses() {
    return Set.of();
  }

  /**
   * The IPv4 addresses at which other nodes can reach this host: its own, and any that NAT maps to
   * it.
   */
  default List<String> destinations() {
    return List.of(address());
  }

  /** The source address of the packets that this host receives from clients. */
  String clientAddress();

  /** Runs a bash script that may change the network of the server, with iptables, tc and perl. */
  CommandResult run(String script) throws FaultNotInjected;

  /** Runs a program with the server's files and tools; few tools may be available. */
  CommandResult runBesideServer(Duration timeout, String... command);

  /**
   * Registers an sh script that the host runs, as by {@link #runBesideServer}, if Minos is killed
   * or cut off. Does nothing if the host has no watchdog.
   */
  default void addPendingHeal(String script) throws FaultNotInjected {}

  /** Undoes {@link #addPendingHeal}. */
  default void removePendingHeal(String script) throws FaultNotInjected {}

  /** Like {@link #run}, but starts a background program, which does not outlive the host. */
  void launch(List<String> command) throws FaultNotInjected;

  /** Writes a file into an existing folder, also while the server is down. */
  void writeFile(String folder, String file, String text) throws FaultNotInjected;

  /**
   * The port of the connection by which Minos controls this host, which no fault may cut; empty if
   * Minos controls it in another way.
   */
  default OptionalInt controlPort() {
    return OptionalInt.empty();
  }

  /** Whether it has the same clock as all other hosts. */
  default boolean sharesClock() {
    return true;
  }

  /** Whether the host keeps its iptables rules while the server is down; a container does not. */
  boolean outlivesServer();
}
