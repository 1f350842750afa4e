package minos.node.net;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import minos.bytes.MalformedBytesException;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.Outbox;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to one peer, best effort. Messages are dropped if the queue is full or the link is
 * down; Raft resends them.
 *
 * <p>A broken network can leave a connection that looks alive while writes block for minutes. So
 * the link sends pings, and disconnects if they time out. Short, frequent connection attempts
 * restore the link within a second after the network heals.
 *
 * <p>The link's thread connects and pings; the thread that calls {@link #send} writes the message.
 */
public final class OutboundPeerLink {
  private static final int CONNECT_TIMEOUT_MILLIS = 300;
  private static final int BUFFER_BYTES = 8 << 10;
  private static final int RECONNECT_DELAY_MILLIS = 100;
  private static final int PING_INTERVAL_MILLIS = 200;

  /** A peer that answers no ping for this long is considered unreachable. */
  private static final int PING_TIMEOUT_MILLIS = 800;

  private static final long DISCONNECT_LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Frame.Caller self;
  private final NodeId peer;
  private final Supplier<HostPort> address;
  private final NetworkResources network;
  private final Consumer<String> log;
  private final Outbox outbox = new Outbox(/* maxFrames= */ 1024, /* maxBytes= */ 32L << 20);
  private final Thread thread;
  private volatile boolean closed;
  private volatile @Nullable Connection connection;
  private boolean disconnectLogged;

  /** Starts in the past, so that the rate limit lets the first disconnect be logged. */
  private long lastDisconnectLogNanos = System.nanoTime() - 10 * DISCONNECT_LOG_INTERVAL_NANOS;

  /**
   * Creates the link without starting it.
   *
   * @param address supplies the peer's address for each connection attempt
   */
  public OutboundPeerLink(
      Frame.Caller self,
      NodeId peer,
      Supplier<HostPort> address,
      NetworkResources network,
      Consumer<String> log) {
    this.self = self;
    this.peer = peer;
    this.address = address;
    this.network = network;
    this.log = log;
    this.thread = Thread.ofPlatform().daemon().name(self.id() + "-to-" + peer).unstarted(this::run);
  }

  public void start() {
    thread.start();
  }

  /**
   * Sends without blocking. Drops the message while an operator has detached this server from its
   * peers.
   */
  public void send(Message message) {
    Connection current = connection;
    if (!network.detachedFromPeers().get() && current != null) {
      outbox.addDroppingOldest(new Frame.Peer(message));
      network.flushBatcher().frameAdded(current.transport);
    }
  }

  /** The number of messages that were dropped because the queue was full. */
  public long droppedCount() {
    return outbox.droppedCount();
  }

  /** The number of messages in the queue. */
  public int queueSize() {
    return outbox.size();
  }

  /** Whether the peer has answered a ping over the current connection. */
  public boolean isConnected() {
    Connection current = connection;
    return current != null && current.receivedPong;
  }

  /** Closes the link without waiting. */
  void closeAsync() {
    closed = true;
    thread.interrupt();
  }

  public void close() throws InterruptedException {
    closeAsync();
    thread.join();
  }

  private void run() {
    try {
      while (!closed) {
        String why = network.detachedFromPeers().get() ? "detached" : connectAndPing();
        if (!closed) {
          logDisconnect(why);
          outbox.clear();
          Thread.sleep(RECONNECT_DELAY_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      // The link was closed.
    }
  }

  /**
   * Connects to the peer and blocks while the connection lasts; returns why it ended or could not
   * be opened.
   */
  private String connectAndPing() throws InterruptedException {
    try (Socket socket = SocketChannel.open().socket()) {
      socket.setTcpNoDelay(true);
      socket.setSoLinger(true, 0); // discard unsent data of a dead connection
      socket.connect(address.get().resolve(), CONNECT_TIMEOUT_MILLIS);
      socket.setSoTimeout(PING_TIMEOUT_MILLIS);
      Socket securedSocket = network.credentials().secureOutgoing(socket, Optional.of(peer.name()));
      FrameStream stream = new FrameStream(securedSocket, socket, BUFFER_BYTES, network.traffic());
      stream.write(
          new Frame.Hello(Optional.of(self), Optional.of(peer), network.credentials().token()));
      stream.flush();
      Connection current = new Connection(stream);
      connection = current;
      try {
        return current.pingUntilClosed();
      } finally {
        connection = null;
        current.transport.close();
      }
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** One connection; the peer sends only pongs on it. */
  private final class Connection implements Transport.Receiver {
    private final Transport transport;
    private final CompletableFuture<String> closeReason = new CompletableFuture<>();
    private volatile boolean receivedPong;

    Connection(FrameStream stream) throws IOException {
      this.transport =
          network
              .reactor()
              .newTransport(stream, outbox, Frame.MAX_HELLO_BYTES, PING_TIMEOUT_MILLIS, this);
    }

    /** Sends pings until the connection fails, and returns the reason. */
    String pingUntilClosed() throws InterruptedException {
      transport.start();
      while (!closed && !network.detachedFromPeers().get()) {
        outbox.addDroppingOldest(new Frame.Ping());
        transport.flush();
        try {
          return closeReason.get(PING_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          // The connection is open: send the next ping.
        } catch (ExecutionException e) {
          throw new IllegalStateException(e);
        }
      }
      return "detached";
    }

    @Override
    public void onFrame(Frame frame) throws IOException {
      if (!(frame instanceof Frame.Pong)) {
        throw new MalformedBytesException("unexpected frame instead of a pong");
      }
      if (!receivedPong) {
        receivedPong = true;
        logConnected();
      }
    }

    @Override
    public void onClosed(IOException why) {
      boolean timedOut = why instanceof SocketTimeoutException;
      closeReason.complete(
          timedOut ? "no answer within " + PING_TIMEOUT_MILLIS + " ms" : "connection lost");
    }
  }

  private synchronized void logDisconnect(String why) {
    long now = System.nanoTime();
    if (!disconnectLogged && now - lastDisconnectLogNanos > DISCONNECT_LOG_INTERVAL_NANOS) {
      log.accept("no connection to " + peer + " at " + address.get() + ": " + why);
      disconnectLogged = true;
      lastDisconnectLogNanos = now;
    }
  }

  private synchronized void logConnected() {
    log.accept("connected to " + peer + " at " + address.get());
    disconnectLogged = false;
  }
}
