package minos.host;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import minos.cluster.FaultNotInjected;
import minos.local.CommandResult;

/**
 * The place where one server runs, such as a container or a machine. Network and clock faults need
 * nothing else from a world. {@link FaultNotInjected} here means that a command on the host failed,
 * whether or not it was part of a fault.
 */
public interface Host {
  /** The name of its node: {@code n1}. */
  String name();

  /** The IPv4 address at which other nodes reach this host. */
  String address();

  /**
   * The host's IPv4 and IPv6 addresses in all networks. A partition blocks all of them. May be
   * empty if the host has only one address.
   */
  default Set<String> allAddresses() {
    return Set.of();
  }

  /** The host's own IPv4 address, plus any NAT addresses through which other nodes reach it. */
  default List<String> reachableAddresses() {
    return List.of(address());
  }

  /** The source address of the packets that this host receives from clients. */
  String clientAddress();

  /** Runs a bash script in the server's network namespace, with iptables, tc and perl available. */
  CommandResult run(String script) throws FaultNotInjected;

  /** Runs a program in the server's own environment, which may have few tools. */
  CommandResult runInServerEnv(Duration timeout, String... command);

  /**
   * Registers an sh script that heals a fault. A watchdog on the host runs the script, like {@link
   * #runInServerEnv}, if Minos is killed or disconnected. Does nothing on hosts without a watchdog.
   */
  default void addPendingHeal(String script) throws FaultNotInjected {}

  /** Undoes {@link #addPendingHeal}. */
  default void removePendingHeal(String script) throws FaultNotInjected {}

  /** Like {@link #run}, but starts a background program, which does not outlive the host. */
  void launch(List<String> command) throws FaultNotInjected;

  /** Writes a file into an existing folder, even while the server is down. */
  void writeFile(String folder, String file, String text) throws FaultNotInjected;

  /**
   * The port of Minos's control connection, which faults must never block; empty if there is no
   * such connection.
   */
  default OptionalInt controlPort() {
    return OptionalInt.empty();
  }

  /** Whether all hosts share one clock. */
  default boolean sharesClock() {
    return true;
  }

  /**
   * Whether the host keeps its iptables rules while the server is down; a container without a
   * sidecar does not.
   */
  boolean outlivesServer();
}
