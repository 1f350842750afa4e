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
   * Its IPv4 and IPv6 addresses in all networks, which a partition cuts, too; may be empty if it
   * has only one.
   */
  default Set<String> allAddresses() {
    return Set.of();
  }

  /**
   * The IPv4 addresses to which other nodes may send in order to reach it: its own, and those that
   * are translated to that on the way.
   */
  default List<String> destinations() {
    return List.of(address());
  }

  /** The address from which it receives the packets of clients. */
  String clientAddress();

  /** Runs a bash script that may change the network of the server, with iptables, tc and perl. */
  CommandResult run(String script) throws FaultNotInjected;

  /** Runs a program with the files and the tools of the server, which may be very few. */
  CommandResult runBesideServer(Duration limit, String... words);

  /**
   * Leaves a script of sh with the host, which runs it like {@link #runBesideServer} if Minos is
   * killed or cut off. Does nothing on a host without a guard.
   */
  default void addPendingHeal(String script) throws FaultNotInjected {}

  /** Takes back {@link #addPendingHeal}. */
  default void removePendingHeal(String script) throws FaultNotInjected {}

  /** Starts a program like {@link #run}, without waiting; it ends with the host at the latest. */
  void launch(List<String> words) throws FaultNotInjected;

  /** Writes a file into an existing folder, also while the server is down. */
  void put(String folder, String file, String text) throws FaultNotInjected;

  /**
   * The port of the connection by which Minos controls it, which no fault may cut; empty if that
   * takes another way.
   */
  default OptionalInt controlPort() {
    return OptionalInt.empty();
  }

  /** Whether it has the same clock as all other hosts. */
  default boolean sharesClock() {
    return true;
  }

  /** Whether it keeps its rules of iptables while the server is down; a container does not. */
  boolean outlivesServer();
}
