package minos.process.relay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import minos.host.cluster.ServerLocation;
import minos.local.FreePorts;
import minos.log.MinosLog;
import minos.time.BlockingWork;
import minos.time.Polling;
import org.jspecify.annotations.Nullable;

/**
 * The listening ports of the TCP relay, which forwards connections between nodes and injects
 * network faults. A port refuses connections whenever its target server does. This matters because
 * stores retry after a refusal, but treat a reset as a peer failure. Thread-safe.
 */
final class RelayPorts implements AutoCloseable {
  /** Nothing can listen on this port, so the kernel refuses each connection to it. */
  static final int REFUSING_PORT = 0;

  private static final MinosLog LOG = MinosLog.of(RelayPorts.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /** A link that listens is polled seldom: the end of a connection to its server updates it. */
  private static final int ROUNDS_PER_CHECK_OF_ALL = 10;

  private final Handler handler;
  private final List<Link> links = new CopyOnWriteArrayList<>();
  private final Map<Route, RelayPort> redirects = new HashMap<>();

  /** Whether each link listens only while its server does. */
  private volatile boolean mirrorsServers;

  private volatile boolean closed;

  /** Relays a connection to a port of a server. */
  interface Handler {
    /**
     * Relays an accepted connection.
     *
     * @param source the calling node, if the port identifies it
     */
    void connect(Socket caller, Optional<String> source, ServerLocation server, int port);
  }

  private record Route(String source, InetSocketAddress target) {}

  /**
   * The relay's entry point for one server port. A store description calls it {@code {PORT.link}}.
   */
  private static final class Link {
    final ServerLocation server;
    final int port;
    final List<RelayPort> entryPorts = new CopyOnWriteArrayList<>();
    volatile boolean isRefusing;

    Link(ServerLocation server, int port) {
      this.server = server;
      this.port = port;
    }

    /** Listens if the server's port is open, and refuses connections otherwise. */
    synchronized void update() {
      boolean isServerPortClosed = SocketDiagnostics.isPortClosed(server, port);
      try {
        for (RelayPort entry : entryPorts) {
          if (isServerPortClosed) {
            entry.stopListening();
          } else {
            entry.listen();
          }
        }
        isRefusing = isServerPortClosed;
      } catch (IOException e) {
        LOG.warn("cannot update the link to port {} of {}: {}", port, server.node(), e.toString());
      }
    }
  }

  RelayPorts(Handler handler) {
    this.handler = handler;
  }

  /**
   * Opens a relay port for a server. Binds both 127.0.0.1 and the server's address, so that servers
   * can have distinct addresses, as in containers.
   *
   * @param relayPort a free port
   * @param serverPort the server's port
   */
  void openLink(int relayPort, ServerLocation server, int serverPort) throws IOException {
    Link link = new Link(server, serverPort);
    links.add(link);
    for (String address : Set.copyOf(List.of(ServerLocation.LOCALHOST, server.address()))) {
      link.entryPorts.add(
          new RelayPort(
              new InetSocketAddress(address, relayPort),
              caller ->
                  handler.connect(caller, /* source= */ Optional.empty(), server, serverPort)));
    }
  }

  /** Starts polling the servers, so that each link listens only while its server listens. */
  void startMirroringListeningState() {
    mirrorsServers = SocketDiagnostics.INSTANCE.isPresent();
    links.forEach(Link::update);
    BlockingWork.start(() -> {
      for (long round = 0; mirrorsServers && !closed; round++) {
        boolean checksAll = round % ROUNDS_PER_CHECK_OF_ALL == 0;
        update(link -> checksAll || link.isRefusing);
        Polling.pause(POLL_INTERVAL);
      }
    });
  }

  /** Updates the links to a node at once, since a peer may connect before the next poll. */
  void refreshLinksTo(String node) {
    update(link -> link.server.node().equals(node));
  }

  /**
   * Like {@link #refreshLinksTo}, but checks only refusing links. Cheap enough to call per message.
   */
  void refreshRefusingLinksTo(String node) {
    update(link -> link.isRefusing && link.server.node().equals(node));
  }

  private void update(Predicate<Link> filter) {
    if (mirrorsServers) {
      for (Link link : links) {
        if (filter.test(link)) {
          link.update();
        }
      }
    }
  }

  /**
   * Returns the relay port for a redirected connection. Each source node gets its own port, which
   * identifies the caller even of a short-lived connection.
   */
  synchronized int portForRedirect(String source, ServerLocation server, InetSocketAddress target) {
    if (closed || SocketDiagnostics.isPortClosed(server, target.getPort())) {
      return REFUSING_PORT;
    }
    return redirects
        .computeIfAbsent(new Route(source, target), route -> open(route, server))
        .number();
  }

  private RelayPort open(Route route, ServerLocation server) {
    try {
      return new RelayPort(
          new InetSocketAddress(route.target().getAddress(), FreePorts.allocate()),
          caller ->
              handler.connect(
                  caller, Optional.of(route.source()), server, route.target().getPort()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    links.forEach(link -> link.entryPorts.forEach(TcpRelay::closeQuietly));
    redirects.values().forEach(TcpRelay::closeQuietly);
  }

  /**
   * A port of the TCP relay that injects network faults. The port either accepts or refuses
   * connections. Thread-safe.
   */
  private static final class RelayPort implements AutoCloseable {
    private static final int BACKLOG = 4096;

    private final InetSocketAddress address;
    private final Consumer<Socket> handler;

    /** A bound socket that never listens. It reserves the port while the listener is closed. */
    private final Socket reservation = new Socket();

    private @Nullable Listener listener;

    private record Listener(ServerSocket socket, CompletableFuture<?> acceptLoop) {}

    /**
     * Opens a port that accepts connections.
     *
     * @param handler runs on a separate thread for each connection
     */
    RelayPort(InetSocketAddress address, Consumer<Socket> handler) throws IOException {
      this.address = address;
      this.handler = handler;
      try {
        // Without Linux's socket diagnostics, the port listens all the time and needs no
        // reservation.
        if (SocketDiagnostics.INSTANCE.isPresent()) {
          reservation.setOption(StandardSocketOptions.SO_REUSEPORT, true);
          reservation.setReuseAddress(true); // connections of an earlier run may be in TIME_WAIT
          reservation.bind(address);
          reservation.setReuseAddress(false);
        }
        listen();
      } catch (IOException e) {
        reservation.close();
        throw e;
      }
    }

    int number() {
      return address.getPort();
    }

    synchronized void listen() throws IOException {
      if (listener != null || reservation.isClosed()) {
        return;
      }
      ServerSocket socket = new ServerSocket();
      try {
        if (reservation.isBound()) {
          socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        }
        socket.bind(address, BACKLOG);
      } catch (IOException e) {
        socket.close();
        throw e;
      }
      listener =
          new Listener(
              socket, CompletableFuture.runAsync(() -> accept(socket), BlockingWork::start));
    }

    private void accept(ServerSocket socket) {
      while (!socket.isClosed()) {
        try {
          Socket caller = socket.accept();
          BlockingWork.start(() -> handler.accept(caller));
        } catch (IOException e) {
          // The port was closed (which ends the loop), or the caller disconnected.
        }
      }
    }

    synchronized void stopListening() throws IOException {
      if (listener != null) {
        listener.socket().close();
        listener.acceptLoop().join(); // the kernel listens until accept() has returned
        listener = null;
      }
    }

    @Override
    public synchronized void close() throws IOException {
      reservation.close();
      stopListening();
    }
  }
}
