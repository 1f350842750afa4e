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
 * @param address loopback address, a different one for each server if the operating system allows
 *     that
 * @param ip the same as a number, if it is a name
 * @param data its data folder, initially empty; kept over restarts
 * @param ports ports on which it listens, by name; unique to this node
 * @param links ports of this address and of 127.0.0.1 through which other nodes reach these ports,
 *     by way of Minos
 * @param optional names of the ports on which it need not listen
 * @param localPorts names of the ports on which it listens only at 127.0.0.1; known once it has
 *     started
 */
public record ServerLocation(
    String node,
    int number,
    String address,
    String ip,
    Path data,
    Map<String, Integer> ports,
    Map<String, Integer> links,
    Set<String> optional,
    Set<String> localPorts) {
  public static final String LOCALHOST = "127.0.0.1";
  private static final Duration PATIENCE = Duration.ofMillis(500);

  public ServerLocation(
      String node,
      int number,
      String address,
      Path data,
      Map<String, Integer> ports,
      Map<String, Integer> links,
      Set<String> optional) {
    this(
        node,
        number,
        address,
        address,
        data,
        ports,
        links,
        optional,
        ConcurrentHashMap.newKeySet());
  }

  public ServerLocation withIp(String other) {
    return new ServerLocation(
        node, number, address, other, data, ports, links, optional, localPorts);
  }

  /**
   * The address at which clients on this machine reach some of its ports. Many servers listen only
   * on 127.0.0.1, whatever address they are given.
   *
   * @param names of the ports
   */
  public String reachedAt(Collection<String> names) {
    return names.stream().anyMatch(localPorts::contains) ? LOCALHOST : address;
  }

  /** Remembers where the server listens after a start, since its next version may differ. */
  public void started(ListeningPorts listening) {
    ports.forEach((name, port) -> {
      boolean isLocal = listening.accepts(LOCALHOST, port) && !listening.accepts(address, port);
      boolean unused = isLocal ? localPorts.add(name) : localPorts.remove(name);
    });
  }

  /** The required ports on which the server does not listen yet. */
  public List<String> silentPorts() {
    return ports.entrySet().stream()
        .filter(port -> !optional.contains(port.getKey()) && !isOpen(port.getValue(), false))
        .map(port -> port.getKey() + " (" + port.getValue() + ")")
        .toList();
  }

  /**
   * The names of the required ports that accept connections.
   *
   * @param atOwnAddress ports for which 127.0.0.1 does not count, since the server listens at its
   *     own address, and something else may have the same port there
   */
  public List<String> openPorts(Set<String> atOwnAddress) {
    return ports.entrySet().stream()
        .filter(port -> !optional.contains(port.getKey()))
        .filter(port -> isOpen(port.getValue(), atOwnAddress.contains(port.getKey())))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * @param atOwnAddress whether 127.0.0.1 does not count
   */
  private boolean isOpen(int port, boolean atOwnAddress) {
    try {
      (atOwnAddress ? connect(LOCALHOST, address, port) : connect(LOCALHOST, port)).close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Connects to a port of the server, even if it listens on 127.0.0.1 only.
   *
   * @param from the caller's address, by which some stores know their peers; 127.0.0.1 for any
   */
  public Socket connect(String from, int port) throws IOException {
    try {
      return connect(from, address, port);
    } catch (IOException e) {
      // Only a server behind the relay may have ignored the address that it was given.
      if (address.startsWith("127.")
          && !links.equals(ports)
          && !(e instanceof SocketTimeoutException)) {
        return connect(from, LOCALHOST, port);
      }
      throw e;
    }
  }

  private static Socket connect(String from, String host, int port) throws IOException {
    Socket socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      if (!from.equals(LOCALHOST)) {
        socket.bind(new InetSocketAddress(from, 0));
      }
      socket.connect(
          new InetSocketAddress(InetAddress.getByName(host), port), (int) PATIENCE.toMillis());
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Finds where clients on this machine reach a port of a node. */
  public interface Route<E extends Exception> {
    InetSocketAddress to(String node, int port) throws E;
  }

  /** The same server, as this machine reaches it. */
  public <E extends Exception> ServerLocation reachedBy(Route<E> route) throws E {
    Map<String, Integer> reached = new LinkedHashMap<>();
    String host = address;
    for (Map.Entry<String, Integer> port : ports.entrySet()) {
      InetSocketAddress target = route.to(node, port.getValue());
      reached.put(port.getKey(), target.getPort());
      host = target.getAddress().getHostAddress();
    }
    return new ServerLocation(node, number, host, data, reached, reached, optional);
  }
}
