package minos.client.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import minos.client.CallOutcome;
import minos.client.ClientCall;
import minos.client.ClientCore;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.raft.NodeId;
import minos.raft.RaftRules;
import minos.secure.Credentials;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.Outbox;
import org.jspecify.annotations.Nullable;

/**
 * The client of the reference store over sockets. Up to {@link ClientCore#CALLS_MAX} calls may be
 * in progress at a time, and all writes share one Raft client session. The client opens a
 * connection to a server when needed and keeps it. Each connection uses two virtual threads, and
 * all clients share one timer.
 *
 * <pre>{@code
 * for (String key : keys) { // sends all changes at once, over one connection
 *   client.call(new ClientCall.Change(new Change.Put(key, "v")), outcome -> ...);
 * }
 * }</pre>
 *
 * <p>Requests are sent in the order of the calls; calls in progress at the same time may take
 * effect in any order. Callbacks run on a connection's thread or the shared timer thread, while the
 * client's lock is not held. They must not block, but may start the next call. All methods are
 * thread-safe.
 */
public final class SocketClient implements AutoCloseable {
  private static final ScheduledExecutorService TIMER =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("client-timer").factory());

  private final Map<NodeId, InetSocketAddress> servers;
  private final Credentials credentials;
  private final LongSupplier clock;
  private final ClientCore core;

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<NodeId, ServerConnection> connections = new HashMap<>();
  private final Map<Long, Consumer<CallOutcome>> callbacks = new LinkedHashMap<>();
  private long lastCallId;
  private long timerDueNanos = Long.MAX_VALUE;
  private boolean closed;

  /**
   * Creates a client.
   *
   * @param servers the servers with their addresses; the first in iteration order is tried first
   * @param credentials this client's credentials
   * @param callTimeout the timeout of a call
   * @param clock a monotonic clock, in nanoseconds
   */
  public SocketClient(
      Map<NodeId, InetSocketAddress> servers,
      Credentials credentials,
      Duration callTimeout,
      long seed,
      LongSupplier clock) {
    this(servers, credentials, callTimeout, RaftRules.OF_THE_PAPER, seed, clock);
  }

  /**
   * Creates a client with custom rules.
   *
   * @param rules only the client rules are used
   */
  public SocketClient(
      Map<NodeId, InetSocketAddress> servers,
      Credentials credentials,
      Duration callTimeout,
      RaftRules rules,
      long seed,
      LongSupplier clock) {
    this.servers = Map.copyOf(servers);
    this.credentials = credentials;
    this.clock = clock;
    this.core =
        new ClientCore(List.copyOf(servers.keySet()), callTimeout, rules, seed, clock.getAsLong());
  }

  /**
   * Makes a call; the callback runs once. An admin request succeeds with {@link
   * CallOutcome.Administered}.
   *
   * @throws IllegalStateException if the client is closed, or {@link ClientCore#CALLS_MAX} calls
   *     are in progress
   */
  public void call(ClientCall call, Consumer<CallOutcome> callback) {
    step(() -> {
      if (closed) {
        throw new IllegalStateException("the client is closed");
      }
      if (callbacks.size() >= ClientCore.CALLS_MAX) {
        throw new IllegalStateException(
            callbacks.size() + " calls are in progress; wait for one to end");
      }
      callbacks.put(++lastCallId, callback);
      return new ClientCore.Event.Call(lastCallId, call);
    });
  }

  /** Sets the server to try first for follower reads. */
  public void setReadServer(NodeId server) {
    step(() -> new ClientCore.Event.SetReadServer(server));
  }

  /** Closes all connections. Calls in progress end as indeterminate. */
  @Override
  public void close() {
    List<Consumer<CallOutcome>> pendingCallbacks;
    lock.lock();
    try {
      closed = true;
      connections.values().forEach(ServerConnection::close);
      connections.clear();
      pendingCallbacks = List.copyOf(callbacks.values());
      callbacks.clear();
    } finally {
      lock.unlock();
    }
    pendingCallbacks.forEach(
        callback -> callback.accept(new CallOutcome.Indeterminate("the client was closed")));
  }

  /**
   * Runs a step of the core, and then the callbacks of the calls that have ended.
   *
   * @param eventSupplier called under the same lock as the step; returns null if there is nothing
   *     to do
   */
  private void step(Supplier<ClientCore.@Nullable Event> eventSupplier) {
    List<Runnable> dueCallbacks = new ArrayList<>(1);
    lock.lock();
    try {
      ClientCore.Event event = eventSupplier.get();
      if (event != null && !closed) {
        core.step(new ClientCore.Event.Tick(clock.getAsLong()), e -> applyEffect(e, dueCallbacks));
        core.step(event, effect -> applyEffect(effect, dueCallbacks));
        setTimer(core.nextDeadlineNanos());
      }
    } finally {
      lock.unlock();
    }
    dueCallbacks.forEach(Runnable::run);
  }

  private void applyEffect(ClientCore.Effect effect, List<Runnable> dueCallbacks) {
    switch (effect) {
      case ClientCore.Effect.Send send ->
          connections.computeIfAbsent(send.to(), this::connect).send(send.request());
      case ClientCore.Effect.Finish(long call, CallOutcome outcome) -> {
        Consumer<CallOutcome> callback = Objects.requireNonNull(callbacks.remove(call));
        dueCallbacks.add(() -> callback.accept(outcome));
      }
    }
  }

  private ServerConnection connect(NodeId server) {
    InetSocketAddress address = servers.get(server);
    if (address == null) {
      throw new IllegalStateException(
          "redirected to " + server + ", whose address this client does not know");
    }
    ServerConnection connection = new ServerConnection(server, address);
    connection.start();
    return connection;
  }

  /**
   * Schedules the timer for the earliest deadline; if it fires too early, the next step schedules
   * it again.
   */
  private void setTimer(long deadlineNanos) {
    if (deadlineNanos < timerDueNanos) {
      timerDueNanos = deadlineNanos;
      long delay = Math.max(0, deadlineNanos - clock.getAsLong());
      var ignored = TIMER.schedule(this::onTimer, delay, TimeUnit.NANOSECONDS);
    }
  }

  private void onTimer() {
    step(() -> {
      timerDueNanos = Long.MAX_VALUE;
      return new ClientCore.Event.Tick(clock.getAsLong());
    });
  }

  /**
   * Passes an event to the core, but ignores the disconnect of a connection that has already been
   * replaced.
   */
  private void onEvent(ServerConnection from, ClientCore.Event event) {
    step(() -> {
      if (event instanceof ClientCore.Event.Received) {
        return event;
      }
      boolean wasCurrentConnection = connections.remove(from.server, from);
      return wasCurrentConnection ? event : null;
    });
  }

  /**
   * The connection to one server, opened with the first request. Its threads report each response,
   * and then one disconnect.
   */
  private final class ServerConnection {

    private final NodeId server;
    private final InetSocketAddress address;
    private final Outbox outbox = new Outbox(/* maxFrames= */ 1024, /* maxBytes= */ 32L << 20);
    private final Thread writerThread;

    ServerConnection(NodeId server, InetSocketAddress address) {
      this.server = server;
      this.address = address;
      this.writerThread = Thread.ofVirtual().name("to-" + server).unstarted(this::run);
    }

    void start() {
      writerThread.start();
    }

    /** Sends a request without blocking. */
    void send(ClientRequest request) {
      outbox.addDroppingOldest(new Frame.Ask(request));
    }

    /** Closes the connection; its threads end soon afterwards. */
    void close() {
      writerThread.interrupt();
    }

    private void run() {
      boolean connected = false;
      try (Socket socket = new Socket()) {
        FrameStream stream =
            ClientSockets.connect(socket, address, Optional.of(server), credentials);
        connected = true;
        Thread reader = Thread.ofVirtual().name("from-" + server).start(() -> readLoop(stream));
        try {
          writeLoop(stream);
        } finally {
          stream.close();
          reader.join();
        }
      } catch (IOException | InterruptedException e) { // writeLoop ends only by an exception
        onEvent(
            this,
            connected
                ? new ClientCore.Event.Disconnected(server, "connection lost")
                : new ClientCore.Event.Unreachable(server, String.valueOf(e.getMessage())));
      }
    }

    private void writeLoop(FrameStream stream) throws IOException, InterruptedException {
      while (true) {
        var frames = outbox.takeAll(ClientSockets.PING_INTERVAL.toNanos());
        if (frames.isEmpty()) {
          stream.write(new Frame.Ping());
        }
        for (Frame frame : frames) {
          stream.write(frame);
        }
        stream.flush();
      }
    }

    private void readLoop(FrameStream stream) {
      try {
        while (true) {
          Frame frame = stream.read(Frame.MAX_BYTES);
          if (frame instanceof Frame.Answer(ClientResponse response)) {
            onEvent(this, new ClientCore.Event.Received(server, response));
          } else if (!(frame instanceof Frame.Pong)) {
            throw frame.unexpectedError();
          }
        }
      } catch (IOException e) {
        // The writing thread reports the reason.
      } finally {
        stream.close();
        writerThread.interrupt(); // the writer may be waiting for a frame
      }
    }
  }
}
