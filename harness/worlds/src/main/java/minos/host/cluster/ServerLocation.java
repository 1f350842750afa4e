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

/**
 * The address, ports and data folder of one server.
 *
 * @param number from 1, in the order of the nodes
 * @param address the server's address; on this machine a loopback address, different for each
 *     server if the operating system allows that
 * @param ip the numeric form of the address, which may be a host name
 * @param dataFolder the data folder, initially empty; kept across restarts
 * @param ports the ports on which the server listens, by name; unique to this node
 * @param relayPorts the ports, on this address and on 127.0.0.1, through which Minos relays other
 *     nodes to the server's ports
 * @param optionalPorts the names of the ports on which the server need not listen
 * @param localhostOnlyPorts the names of the ports on which it listens only at 127.0.0.1; known
 *     once it has started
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
    Set<String> localhostOnlyPorts) {
  public static final String LOCALHOST = "127.0.0.1";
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
        address,
        dataFolder,
        ports,
        relayPorts,
        optionalPorts,
        ConcurrentHashMap.newKeySet());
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
        localhostOnlyPorts);
  }

  /**
   * The address at which clients on this machine reach the given ports. Many servers listen only on
   * 127.0.0.1, whatever address they are given.
   *
   * @param names the names of the ports
   */
  public String addressFor(Collection<String> names) {
    return names.stream().anyMatch(localhostOnlyPorts::contains) ? LOCALHOST : address;
  }

  /** Records where the server listens after each start; an upgrade may change that. */
  public void recordListeningPorts(ListeningPorts listening) {
    ports.forEach((name, port) -> {
      boolean isLocal = listening.accepts(LOCALHOST, port) && !listening.accepts(address, port);
      boolean unused = isLocal ? localhostOnlyPorts.add(name) : localhostOnlyPorts.remove(name);
    });
  }

  /** The required ports on which the server does not listen yet. */
  public List<String> closedPorts() {
    return ports.entrySet().stream()
        .filter(port -> !optionalPorts.contains(port.getKey()) && !isOpen(port.getValue(), false))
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
      (ownAddressOnly ? connect(LOCALHOST, address, port) : connect(LOCALHOST, port)).close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Connects to a port of the server, even if it listens on 127.0.0.1 only.
   *
   * @param sourceAddress the source address, by which some stores identify their peers; 127.0.0.1
   *     for any
   */
  public Socket connect(String sourceAddress, int port) throws IOException {
    try {
      return connect(sourceAddress, address, port);
    } catch (IOException e) {
      // Only a server behind the relay may have ignored the address that it was given.
      if (address.startsWith("127.")
          && !relayPorts.equals(ports)
          && !(e instanceof SocketTimeoutException)) {
        return connect(sourceAddress, LOCALHOST, port);
      }
      throw e;
    }
  }

  private static Socket connect(String sourceAddress, String host, int port) throws IOException {
    Socket socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      if (!sourceAddress.equals(LOCALHOST)) {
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

  /** Finds where clients on this machine reach a port of a node. */
  public interface Route<E extends Exception> {
    InetSocketAddress resolve(String node, int port) throws E;
  }

  /** The same server, as this machine reaches it. */
  public <E extends Exception> ServerLocation reachedBy(Route<E> route) throws E {
    Map<String, Integer> externalPorts = new LinkedHashMap<>();
    String host = address;
    for (Map.Entry<String, Integer> port : ports.entrySet()) {
      InetSocketAddress target = route.resolve(node, port.getValue());
      externalPorts.put(port.getKey(), target.getPort());
      host = target.getAddress().getHostAddress();
    }
    return new ServerLocation(
        node, number, host, dataFolder, externalPorts, externalPorts, optionalPorts);
  }
}
