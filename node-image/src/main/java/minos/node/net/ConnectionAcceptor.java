package minos.node.net;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minos.bytes.MalformedBytesException;
import minos.raft.NodeId;
import minos.secure.Credentials.UntrustedPeerException;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.Outbox;
import org.jspecify.annotations.Nullable;

/**
 * Accepts connections from peers and clients. Each handshake runs on its own thread, so a slow
 * connection cannot delay others. After the first frame (the hello, which says who is calling), the
 * {@link Reactor} takes over. Pending handshakes, clients and peers have separate limits.
 */
public final class ConnectionAcceptor {
  /**
   * The buffer size of one connection; it is small, since there may be thousands of connections.
   */
  private static final int BUFFER_BYTES = 8 << 10;

  private static final int HELLO_TIMEOUT_MILLIS = 2000;
  private static final int ACCEPT_RETRY_MILLIS = 100;

  /**
   * The maximum number of peer connections. Servers outside the known membership may connect too,
   * since they may have just joined the cluster.
   */
  private static final int MAX_PEERS = 64;

  private final NodeId self;
  private final ServerSocket socket;
  private final InboundHandler handler;
  private final NetworkResources network;
  private final Consumer<String> log;
  private final Thread acceptThread;
  private final PendingHandshakes handshakes;
  private final ConnectedClients clients;
  private final Map<NodeId, InboundPeerConnection> peers = new ConcurrentHashMap<>();
  private final Set<Socket> handshakingSockets = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * Creates the acceptor without starting it.
   *
   * @param socket a bound socket, which this object closes
   */
  public ConnectionAcceptor(
      NodeId self,
      ServerSocket socket,
      InboundHandler handler,
      NetworkResources network,
      Consumer<String> log) {
    this.self = self;
    this.socket = socket;
    this.handler = handler;
    this.network = network;
    this.log = new RateLimitedLogger(log);
    this.handshakes = new PendingHandshakes(self.name());
    this.clients = new ConnectedClients();
    this.acceptThread =
        Thread.ofPlatform().name(self + "-listener").daemon().unstarted(this::acceptLoop);
  }

  public void start() {
    handshakes.start();
    acceptThread.start();
  }

  /** The clients that are connected. */
  public ConnectedClients clients() {
    return clients;
  }

  /** Accepts no new connections; existing ones continue. */
  public void stopAccepting() throws IOException, InterruptedException {
    closed = true;
    socket.close();
    acceptThread.join();
    handshakes.close();
  }

  public void close() throws IOException, InterruptedException {
    stopAccepting();
    for (Socket connection : handshakingSockets) {
      connection.close();
    }
    clients.closeAll();
    peers.values().forEach(InboundPeerConnection::close);
  }

  private void acceptLoop() {
    while (!closed) {
      try {
        Socket accepted = socket.accept();
        Thread.ofVirtual().name(self + "-connection").start(() -> admitOrClose(accepted));
      } catch (IOException e) {
        if (!closed) {
          log.accept("could not accept a connection: " + e.getMessage());
          backOff();
        }
      }
    }
  }

  /** Avoids a busy loop when accept fails, as it does without free file descriptors. */
  private static void backOff() {
    try {
      Thread.sleep(ACCEPT_RETRY_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void admitOrClose(Socket accepted) {
    boolean isAdmitted = false;
    try {
      handshakingSockets.add(accepted);
      if (!closed) {
        accepted.setTcpNoDelay(true);
        handshakeAndStart(accepted);
        isAdmitted = true;
      }
    } catch (MalformedBytesException | UntrustedPeerException e) {
      logClosed(accepted, e.getMessage());
    } catch (IOException e) {
      // The other side closed the connection.
    } finally {
      handshakingSockets.remove(accepted);
      if (!isAdmitted) {
        PendingHandshakes.closeQuietly(accepted);
      }
    }
  }

  private void logClosed(Socket accepted, @Nullable String why) {
    log.accept("closed a connection from " + accepted.getInetAddress() + ": " + why);
  }

  private void handshakeAndStart(Socket accepted) throws IOException {
    FrameStream stream;
    Frame.Hello hello;
    handshakes.add(accepted);
    try {
      accepted.setSoTimeout(HELLO_TIMEOUT_MILLIS);
      Socket securedSocket = network.credentials().secureIncoming(accepted);
      stream = new FrameStream(securedSocket, accepted, BUFFER_BYTES, network.traffic());
      hello = readHello(stream);
      Optional<String> peerName = hello.server().map(peer -> peer.id().name());
      network.credentials().authenticate(securedSocket, peerName, hello.token());
    } finally {
      handshakes.remove(accepted);
    }
    boolean isFromPeer = hello.server().isPresent();
    if (isFromPeer) {
      servePeer(hello.server().get(), stream);
    } else {
      new ClientConnection(stream, network, clients, handler, why -> logClosed(accepted, why))
          .start();
    }
  }

  private Frame.Hello readHello(FrameStream stream) throws IOException {
    if (!(stream.read(Frame.MAX_HELLO_BYTES) instanceof Frame.Hello hello)) {
      throw new MalformedBytesException("the first frame is not a hello");
    }
    boolean isForOtherServer = hello.to().isPresent() && !hello.to().get().equals(self);
    if (isForOtherServer) {
      throw new MalformedBytesException(
          "the connection is meant for " + hello.to().get() + ", but this server is " + self);
    }
    if (hello.server().isPresent()) {
      NodeId peer = hello.server().get().id();
      if (peer.equals(self)) {
        throw new MalformedBytesException(
            "the other server is also named " + self + "; each needs its own --id");
      }
      if (!peers.containsKey(peer) && peers.size() >= MAX_PEERS) {
        throw new MalformedBytesException("too many servers are connected; rejected " + peer);
      }
    }
    return hello;
  }

  /** Keeps one connection for each peer: the newest. */
  private void servePeer(Frame.Caller caller, FrameStream stream) throws IOException {
    handler.peerConnected(caller);
    InboundPeerConnection newest = new InboundPeerConnection(caller, stream);
    InboundPeerConnection older = peers.put(caller.id(), newest);
    if (older != null) {
      older.close();
    }
    newest.start();
  }

  /**
   * A log that clients and peers cannot flood: writes at most ten lines per second, and later
   * reports how many it omitted.
   */
  private static final class RateLimitedLogger implements Consumer<String> {
    private static final int LINES_PER_WINDOW = 10;
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Consumer<String> log;
    private long windowStart = System.nanoTime();
    private int loggedLines;
    private long omittedLines;

    RateLimitedLogger(Consumer<String> log) {
      this.log = log;
    }

    @Override
    public synchronized void accept(String line) {
      long now = System.nanoTime();
      if (now - windowStart > WINDOW_NANOS) {
        windowStart = now;
        loggedLines = 0;
        if (omittedLines > 0) {
          log.accept("omitted " + omittedLines + " more lines");
          omittedLines = 0;
        }
      }
      if (loggedLines < LINES_PER_WINDOW) {
        loggedLines++;
        log.accept(line);
      } else {
        omittedLines++;
      }
    }
  }

  /**
   * The connections that have not sent their hello frame yet. The whole handshake has a short
   * timeout. If too many connections are pending, the oldest is closed, so that new connections
   * always get a chance.
   */
  private static final class PendingHandshakes {
    static final int MAX_CONNECTIONS = 1024;
    private static final long HELLO_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long CHECK_INTERVAL_MILLIS = 250;

    /** When each connection arrived, the oldest first. */
    private final LinkedHashMap<Socket, Long> arrivalNanos = new LinkedHashMap<>();

    private final Thread timeoutThread;

    PendingHandshakes(String name) {
      this.timeoutThread =
          Thread.ofPlatform().daemon().name(name + "-doorman").unstarted(this::evictLoop);
    }

    void start() {
      timeoutThread.start();
    }

    void close() throws InterruptedException {
      timeoutThread.interrupt();
      timeoutThread.join();
    }

    void add(Socket socket) {
      synchronized (arrivalNanos) {
        arrivalNanos.put(socket, System.nanoTime());
      }
      evictStaleOrExcess();
    }

    /** Stops tracking a connection whose handshake has succeeded or failed. */
    void remove(Socket socket) {
      synchronized (arrivalNanos) {
        arrivalNanos.remove(socket);
      }
    }

    private void evictLoop() {
      try {
        while (true) {
          Thread.sleep(CHECK_INTERVAL_MILLIS);
          evictStaleOrExcess();
        }
      } catch (InterruptedException e) {
        // Closed while waiting.
      }
    }

    /** Closes excess and timed-out connections. */
    private void evictStaleOrExcess() {
      List<Socket> evicted = new ArrayList<>();
      long nowNanos = System.nanoTime();
      synchronized (arrivalNanos) {
        while (arrivalNanos.size() > MAX_CONNECTIONS || hasOldestTimedOut(nowNanos)) {
          evicted.add(arrivalNanos.pollFirstEntry().getKey());
        }
      }
      evicted.forEach(PendingHandshakes::closeQuietly);
    }

    private boolean hasOldestTimedOut(long nowNanos) {
      return !arrivalNanos.isEmpty()
          && nowNanos - arrivalNanos.firstEntry().getValue() > HELLO_TIMEOUT_NANOS;
    }

    static void closeQuietly(Socket connection) {
      try {
        connection.close();
      } catch (IOException e) {
        // The socket is closed in any case.
      }
    }
  }

  /**
   * Receives messages on a connection opened by a peer. Only pongs go back on it; Raft replies use
   * a separate connection.
   */
  private final class InboundPeerConnection implements Transport.Receiver {
    /** The time after which a silent connection is closed; peers send five pings per second. */
    private static final int IDLE_TIMEOUT_MILLIS = 1500;

    private final Frame.Caller peer;

    private final Outbox pongs = new Outbox(/* maxFrames= */ 1, /* maxBytes= */ 1);
    private final Transport transport;

    InboundPeerConnection(Frame.Caller peer, FrameStream stream) throws IOException {
      this.peer = peer;
      this.transport =
          network.reactor().newTransport(stream, pongs, Frame.MAX_BYTES, IDLE_TIMEOUT_MILLIS, this);
    }

    void start() {
      transport.start();
    }

    @Override
    public void onFrame(Frame received) throws IOException {
      if (network.detachedFromPeers().get()) {
        throw new IOException("detached");
      }
      if (received instanceof Frame.Peer peerMessage) {
        handler.onMessage(peer, peerMessage);
      } else if (received instanceof Frame.Ping) {
        pongs.addDroppingOldest(new Frame.Pong());
        transport.flush();
      } else {
        throw received.unexpectedError();
      }
    }

    @Override
    public void onClosed(IOException cause) {
      peers.remove(peer.id(), this);
      if (cause instanceof MalformedBytesException) {
        log.accept("closed the connection from " + peer.id() + ": " + cause.getMessage());
      }
    }

    void close() {
      transport.close();
    }
  }
}
