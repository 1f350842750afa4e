package minos.node;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import minos.node.net.HostPort;

/**
 * The resources opened during server startup. If startup fails, they are closed in reverse order.
 */
final class OpenedResources implements Closeable {
  private static final int BACKLOG = 1024;

  private final Deque<Closeable> resources = new ArrayDeque<>();

  <T extends Closeable> T add(T resource) {
    resources.push(resource);
    return resource;
  }

  /**
   * Opens the port for peers and clients.
   *
   * @throws IOException with a one-line message for the user
   */
  ServerSocket listen(HostPort address) throws IOException {
    InetSocketAddress resolved = address.resolve();
    if (resolved.isUnresolved()) {
      throw new IOException("--peers " + address + ": no such host");
    }
    ServerSocket socket = ServerSocketChannel.open().socket();
    try {
      socket.setReuseAddress(true); // so that a restarted server can use the port at once
      socket.bind(resolved, BACKLOG);
    } catch (IOException e) {
      socket.close();
      throw new IOException("cannot listen on " + address + ": " + e.getMessage(), e);
    }
    return add(socket);
  }

  /** Call after a successful startup; {@link #close} then does nothing. */
  void keepOpen() {
    resources.clear();
  }

  @Override
  public void close() throws IOException {
    for (Closeable resource : resources) {
      resource.close();
    }
  }
}
