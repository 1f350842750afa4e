package minos.client.socket;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import minos.client.CallOutcome;
import minos.client.ClientCore;
import minos.client.ClientResponse;
import minos.client.ClusterAdminRequest;
import minos.kv.Command;
import minos.kv.StateQuery;
import minos.raft.MembershipChange;
import minos.raft.NodeId;
import minos.raft.RaftRules;
import minos.secure.Credentials;

/**
 * The client of the reference store over sockets. Up to {@link ClientCore#CALLS_MAX} calls may be
 * in progress at a time, all changes in one session. It opens a connection to a server when needed
 * and keeps it. Each connection uses two virtual threads, and all clients share one timer.
 *
 * <pre>{@code
 * for (String key : keys) { // sends all changes at once, over one connection
 *   client.change(new Change.Put(key, "v"), outcome -> ...); // called once for each
 * }
 * }</pre>
 *
 * <p>Requests are sent in the order of the calls; calls in progress at the same time may take
 * effect in any order. Callbacks run on a connection's thread or the shared timer thread, without a
 * lock. They must not block, but may start the next call. All methods are thread-safe.
 */
public final class SocketClient implements AutoCloseable {
  private final Map<NodeId, Supplier<InetSocketAddress>> servers;
  private final Credentials credentials;
  private final LongSupplier clock;
  private final ClientCore core;
  private final DeadlineTimer alarm;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<NodeId, ServerConnection> connections = new HashMap<>();
  private final Map<Long, Consumer<CallOutcome>> callbacks = new LinkedHashMap<>();
  private long lastCall;
  private boolean closed;

  /**
   * @param servers with their addresses, the first in iteration order first; an address is looked
   *     up at each connect
   * @param credentials of this client
   * @param limit time limit of a call
   * @param clock monotonic, in nanoseconds
   */
  public SocketClient(
      Map<NodeId, Supplier<InetSocketAddress>> servers,
      Credentials credentials,
      Duration limit,
      long seed,
      LongSupplier clock) {
    this(servers, credentials, limit, RaftRules.OF_THE_PAPER, seed, clock);
  }

  /**
   * Creates a client with other rules.
   *
   * @param rules of which only those for clients are used
   */
  public SocketClient(
      Map<NodeId, Supplier<InetSocketAddress>> servers,
      Credentials credentials,
      Duration limit,
      RaftRules rules,
      long seed,
      LongSupplier clock) {
    this.servers = servers;
    this.credentials = credentials;
    this.clock = clock;
    this.core =
        new ClientCore(List.copyOf(servers.keySet()), limit, rules, seed, clock.getAsLong());
    this.alarm = new DeadlineTimer(clock, this::onAlarm);
  }

  /**
   * Requests a change; {@code outcome} is called once.
   *
   * @throws IllegalStateException if the client is closed, or {@link ClientCore#CALLS_MAX} calls
   *     are in progress
   */
  public void change(Command.Change change, Consumer<CallOutcome> outcome) {
    begin(call -> new ClientCore.Event.Change(call, change), outcome);
  }

  /**
   * Reads from the leader; {@code outcome} is called once.
   *
   * @throws IllegalStateException if the client is closed, or {@link ClientCore#CALLS_MAX} calls
   *     are in progress
   */
  public void ask(StateQuery query, Consumer<CallOutcome> outcome) {
    ask(query, false, outcome);
  }

  /**
   * Reads; {@code outcome} is called once.
   *
   * @param anywhere whether any server may answer, after it has asked the leader for a read index
   * @throws IllegalStateException if the client is closed, or {@link ClientCore#CALLS_MAX} calls
   *     are in progress
   */
  public void ask(StateQuery query, boolean anywhere, Consumer<CallOutcome> outcome) {
    begin(call -> new ClientCore.Event.Ask(call, query, anywhere), outcome);
  }

  /** From now on, reads that any server may answer go to this server first. */
  public void readFrom(NodeId server) {
    step(new ClientCore.Event.ReadFrom(server));
  }

  /**
   * Asks for members and leader of the cluster; succeeds with {@link CallOutcome.Administered}.
   * {@code outcome} is called once.
   */
  public void members(Consumer<CallOutcome> outcome) {
    administer(new ClusterAdminRequest.Members(), outcome);
  }

  /**
   * Changes the members of the cluster. Ends with {@link CallOutcome.Administered} once the change
   * is complete, or with {@link CallOutcome.Rejected} and the reason if the cluster refused it and
   * no earlier attempt may still take effect. After {@link CallOutcome.Indeterminate}, request it
   * again: the same change twice has no further effect. {@code outcome} is called once.
   */
  public void change(MembershipChange change, Consumer<CallOutcome> outcome) {
    administer(new ClusterAdminRequest.Change(change), outcome);
  }

  /**
   * Transfers the leadership; ends with {@link CallOutcome.Administered} once the target leads.
   * {@code outcome} is called once.
   *
   * @param target the next leader; if empty, the most up-to-date voter
   */
  public void transfer(Optional<NodeId> target, Consumer<CallOutcome> outcome) {
    administer(new ClusterAdminRequest.Transfer(target), outcome);
  }

  /** Sends any request of an operator to the cluster; {@code outcome} is called once. */
  public void administer(ClusterAdminRequest wish, Consumer<CallOutcome> outcome) {
    begin(call -> new ClientCore.Event.Administer(call, wish), outcome);
  }

  /** Closes all connections. Calls in progress end as indeterminate. */
  @Override
  public void close() {
    List<Consumer<CallOutcome>> last;
    lock.lock();
    try {
      closed = true;
      connections.values().forEach(ServerConnection::close);
      connections.clear();
      last = List.copyOf(callbacks.values());
      callbacks.clear();
    } finally {
      lock.unlock();
    }
    last.forEach(outcome -> outcome.accept(new CallOutcome.Indeterminate("the client was closed")));
  }

  private void begin(LongFunction<ClientCore.Event> event, Consumer<CallOutcome> outcome) {
    List<Runnable> finished = new ArrayList<>(1);
    lock.lock();
    try {
      if (closed) {
        throw new IllegalStateException("the client is closed");
      }
      if (callbacks.size() >= ClientCore.CALLS_MAX) {
        throw new IllegalStateException(
            callbacks.size() + " calls are in progress; wait for one to end");
      }
      callbacks.put(++lastCall, outcome);
      stepLocked(event.apply(lastCall), finished);
    } finally {
      lock.unlock();
    }
    finished.forEach(Runnable::run);
  }

  private void step(ClientCore.Event event) {
    step(event, () -> true);
  }

  /**
   * @param stillMatters checked under the same lock as the step, so that the end of an old
   *     connection is not taken for that of its successor
   */
  private void step(ClientCore.Event event, BooleanSupplier stillMatters) {
    List<Runnable> finished = new ArrayList<>(1);
    lock.lock();
    try {
      if (!closed && stillMatters.getAsBoolean()) {
        stepLocked(event, finished);
      }
    } finally {
      lock.unlock();
    }
    finished.forEach(Runnable::run);
  }

  private void stepLocked(ClientCore.Event event, List<Runnable> finished) {
    core.step(new ClientCore.Event.Tick(clock.getAsLong()), e -> carryOut(e, finished));
    core.step(event, effect -> carryOut(effect, finished));
    alarm.setFor(core.nextDeadlineNanos());
  }

  private void carryOut(ClientCore.Effect effect, List<Runnable> finished) {
    switch (effect) {
      case ClientCore.Effect.Send send -> connection(send.to()).send(send.request());
      case ClientCore.Effect.Finish(long call, CallOutcome outcome) -> {
        Consumer<CallOutcome> callback = Objects.requireNonNull(callbacks.remove(call));
        finished.add(() -> callback.accept(outcome));
      }
    }
  }

  private ServerConnection connection(NodeId server) {
    return connections.computeIfAbsent(
        server,
        name -> {
          Supplier<InetSocketAddress> address = servers.get(name);
          if (address == null) {
            throw new IllegalStateException(
                "redirected to " + name + ", whose address this client does not know");
          }
          ServerConnection fresh = new ServerConnection(name, address, credentials, new Events());
          fresh.start();
          return fresh;
        });
  }

  private void onAlarm() {
    lock.lock();
    try {
      alarm.hasRung();
    } finally {
      lock.unlock();
    }
    step(new ClientCore.Event.Tick(clock.getAsLong()));
  }

  private final class Events implements ServerConnection.Listener {
    @Override
    public void received(ServerConnection from, ClientResponse response) {
      step(new ClientCore.Event.Received(from.server(), response));
    }

    @Override
    public void unreachable(ServerConnection to, String why) {
      step(new ClientCore.Event.Unreachable(to.server(), why), () -> forget(to));
    }

    @Override
    public void broken(ServerConnection from, String why) {
      step(new ClientCore.Event.Disconnected(from.server(), why), () -> forget(from));
    }

    private boolean forget(ServerConnection connection) {
      return connections.remove(connection.server(), connection);
    }
  }
}
