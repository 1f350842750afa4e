package minos.host.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;

/**
 * The address, ports and data folder of one server.
 *
 * @param number the 1-based node number
 * @param address the server's address; each local server gets its own loopback address if the OS
 *     allows
 * @param ip the IP address, since {@code address} may be a host name
 * @param dataFolder the data folder, initially empty; kept across restarts
 * @param ports the listening ports, by name; unique to this node
 * @param relayPorts the ports of the TCP relay that injects network faults, through which other
 *     nodes reach this server; bound on {@code address} and 127.0.0.1. Equal to {@code ports} if
 *     there is no relay
 * @param optionalPorts the names of ports that the server need not open
 * @param localhostOnlyPorts the names of ports bound only to 127.0.0.1; known after the start
 * @param keptValues what the steps that set the cluster up have handed on, by placeholder
 */
public record ServerLocation(
    String node,
    int number,
    String address,
    String ip,
    Path dataFolder,
    Map<String, Integer> ports,
    Map<String, Integer> relayPorts,
    Set<String> optionalPorts,
    Set<String> localhostOnlyPorts,
    Map<String, String> keptValues) {
  public static final String LOCALHOST = "127.0.0.1";

  /** A source address with a special meaning: the socket is left unbound, so the OS chooses. */
  private static final String ANY_SOURCE = LOCALHOST;

  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

  public ServerLocation(
      String node,
      int number,
      String address,
      Path dataFolder,
      Map<String, Integer> ports,
      Map<String, Integer> relayPorts,
      Set<String> optionalPorts) {
    this(
        node,
        number,
        address,
        /* ip= */ address,
        dataFolder,
        ports,
        relayPorts,
        optionalPorts,
        /* localhostOnlyPorts= */ ConcurrentHashMap.newKeySet(),
        /* keptValues= */ new ConcurrentHashMap<>());
  }

  public ServerLocation withIp(String newIp) {
    return new ServerLocation(
        node,
        number,
        address,
        newIp,
        dataFolder,
        ports,
        relayPorts,
        optionalPorts,
        localhostOnlyPorts,
        keptValues);
  }

  /**
   * The address at which clients on this machine reach the given ports. Many servers listen only on
   * 127.0.0.1, whatever address they are given.
   *
   * @param portNames the names of the ports
   */
  public String addressFor(Collection<String> portNames) {
    return portNames.stream().anyMatch(localhostOnlyPorts::contains) ? LOCALHOST : address;
  }

  /**
   * Records where the server listens. Called after each start, since an upgrade may change the
   * bindings.
   */
  public void recordListeningPorts(ListeningPorts listening) {
    ports.forEach((name, port) -> {
      if (listening.accepts(LOCALHOST, port) && !listening.accepts(address, port)) {
        localhostOnlyPorts.add(name);
      } else {
        localhostOnlyPorts.remove(name);
      }
    });
  }

  /** The required ports on which the server does not listen yet. */
  public List<String> closedPorts() {
    return closedPorts(port -> isOpen(port, /* ownAddressOnly= */ false));
  }

  public List<String> closedPorts(IntPredicate isOpen) {
    return ports.entrySet().stream()
        .filter(port -> !optionalPorts.contains(port.getKey()) && !isOpen.test(port.getValue()))
        .map(port -> port.getKey() + " (" + port.getValue() + ")")
        .toList();
  }

  /**
   * The names of the required ports that accept connections.
   *
   * @param ownAddressOnly ports to probe only at the server's own address, since another process
   *     may use the same port on 127.0.0.1
   */
  public List<String> openPorts(Set<String> ownAddressOnly) {
    return ports.entrySet().stream()
        .filter(port -> !optionalPorts.contains(port.getKey()))
        .filter(port -> isOpen(port.getValue(), ownAddressOnly.contains(port.getKey())))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Whether a port accepts connections.
   *
   * @param ownAddressOnly whether to try only the server's own address, and not 127.0.0.1
   */
  private boolean isOpen(int port, boolean ownAddressOnly) {
    try {
      Socket socket =
          ownAddressOnly ? connect(ANY_SOURCE, address, port) : connect(ANY_SOURCE, port);
      socket.close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Connects to a port of the server, even if it listens on 127.0.0.1 only.
   *
   * @param sourceAddress the source address, by which some stores identify their peers; pass
   *     127.0.0.1 to let the OS choose
   */
  public Socket connect(String sourceAddress, int port) throws IOException {
    try {
      return connect(sourceAddress, address, port);
    } catch (IOException e) {
      // A server behind the relay may ignore its assigned address and bind 127.0.0.1.
      boolean isLoopback = address.startsWith("127.");
      boolean isBehindRelay = !relayPorts.equals(ports);
      boolean isTimeout = e instanceof SocketTimeoutException;
      if (isLoopback && isBehindRelay && !isTimeout) {
        return connect(sourceAddress, LOCALHOST, port);
      }
      throw e;
    }
  }

  private static Socket connect(String sourceAddress, String host, int port) throws IOException {
    Socket socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      if (!sourceAddress.equals(ANY_SOURCE)) {
        socket.bind(new InetSocketAddress(sourceAddress, 0));
      }
      socket.connect(
          new InetSocketAddress(InetAddress.getByName(host), port),
          (int) CONNECT_TIMEOUT.toMillis());
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Maps a node's port to the address that local clients connect to. */
  public interface Route<E extends Exception> {
    InetSocketAddress resolve(String node, int port) throws E;
  }

  /** Returns this location with the address and ports that local clients use. */
  public <E extends Exception> ServerLocation toExternal(Route<E> route) throws E {
    Map<String, Integer> externalPorts = new LinkedHashMap<>();
    String host = address;
    for (Map.Entry<String, Integer> port : ports.entrySet()) {
      InetSocketAddress target = route.resolve(node, port.getValue());
      externalPorts.put(port.getKey(), target.getPort());
      host = target.getAddress().getHostAddress();
    }
    return new ServerLocation(
        node,
        number,
        host,
        dataFolder,
        externalPorts,
        /* relayPorts= */ externalPorts,
        optionalPorts);
  }
}
