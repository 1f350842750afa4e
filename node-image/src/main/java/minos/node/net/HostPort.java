package minos.node.net;

import java.net.InetSocketAddress;

/** The address of a server. The host is looked up at each use, since its IP address may change. */
public record HostPort(String host, int port) {
  /**
   * Parses an address.
   *
   * @throws IllegalArgumentException if the string is not {@code host:port}
   */
  public static HostPort parse(String text) {
    int colon = text.lastIndexOf(':');
    try {
      int port = Integer.parseInt(text.substring(colon + 1));
      if (colon > 0 && port >= 0 && port < 65536) {
        return new HostPort(text.substring(0, colon), port);
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw new IllegalArgumentException("'" + text + "' is not host:port");
  }

  public InetSocketAddress resolve() {
    return new InetSocketAddress(host, port);
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
