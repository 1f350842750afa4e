package minos.node;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import minos.client.CallOutcome;
import minos.client.ClientCall;
import minos.client.ClientCore;
import minos.kv.Command.Change;
import minos.kv.StateMachine;
import minos.kv.StateQuery;
import minos.node.replica.Replica;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.Member;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.RecoveredState;
import minos.raft.Role;
import minos.raft.TermAndVote;

/**
 * Servers and real clients in one thread, on virtual time. The network loses and delays messages by
 * a seed; servers can be isolated, killed and restarted. Writes are durable after half a
 * millisecond.
 */
final class SimulatedKvCluster {
  private static final long MILLISECOND = 1_000_000;

  private record Due(long at, long order, Runnable action) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      int byTime = Long.compare(at, other.at);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  /**
   * Faults of the network between servers.
   *
   * @param loss share of lost messages
   * @param delayMillis longest delay; messages may overtake one another
   */
  record Network(String name, double loss, long delayMillis) {
    @Override
    public String toString() {
      return name;
    }
  }

  private final PriorityQueue<Due> due = new PriorityQueue<>();
  private final Map<NodeId, Server> servers = new TreeMap<>();
  private final Set<NodeId> detached = new HashSet<>();
  private final List<NodeId> ids;
  private final Network network;
  private final SplittableRandom random;
  private long now;
  private long scheduled;

  SimulatedKvCluster(int size, Network network, long seed) {
    this.network = network;
    this.random = new SplittableRandom(seed);
    this.ids = IntStream.rangeClosed(1, size).mapToObj(n -> new NodeId("n" + n)).toList();
    ids.forEach(id -> servers.put(id, new Server(id)));
    ids.forEach(this::start);
  }

  /** A server and the content of its disk. */
  private final class Server extends NoOpReplicaIo {
    private final NodeId id;
    private final List<Entry> log = new ArrayList<>();
    private TermAndVote ballot = TermAndVote.NONE;
    private Optional<Replica> replica = Optional.empty();
    private StateMachine machine = new StateMachine(RaftRules.OF_THE_PAPER);
    private int life;

    Server(NodeId id) {
      this.id = id;
    }

    void start() {
      life++;
      machine = new StateMachine(RaftRules.OF_THE_PAPER);
      RecoveredState durable = new RecoveredState(ballot, List.copyOf(log));
      RaftConfig config = RaftConfig.of(id, ids, random.nextLong());
      replica =
          Optional.of(
              new Replica(
                  new RaftCore(config, durable, RaftRules.OF_THE_PAPER, now), machine, this));
      wake();
    }

    /** Runs the server's timers until it is killed. */
    private void wake() {
      int thisLife = life;
      long next = replica.orElseThrow().nextDeadlineNanos();
      schedule(
          Math.max(MILLISECOND, next - now),
          () -> {
            if (isUp() && life == thisLife) {
              replica.orElseThrow().tick(now);
              wake();
            }
          });
    }

    boolean isUp() {
      return replica.isPresent();
    }

    @Override
    public void send(NodeId to, Message message) {
      if (random.nextDouble() >= network.loss()) {
        long delay = 1 + random.nextLong(network.delayMillis() * MILLISECOND);
        schedule(delay, () -> deliver(id, to, message));
      }
    }

    @Override
    public void persist(Effect.Write write) {
      int thisLife = life;
      schedule(
          MILLISECOND / 2,
          () -> {
            if (isUp() && life == thisLife) {
              write.termAndVote().ifPresent(next -> ballot = next);
              write
                  .truncateFrom()
                  .ifPresent(from -> log.subList((int) from - 1, log.size()).clear());
              log.addAll(write.append());
              replica.orElseThrow().tick(now);
              replica.orElseThrow().onPersisted(write.number());
            }
          });
    }
  }

  private void schedule(long delay, Runnable action) {
    due.add(new Due(now + delay, scheduled++, action));
  }

  private Server server(NodeId id) {
    return requireNonNull(servers.get(id));
  }

  private void deliver(NodeId from, NodeId to, Message message) {
    Server target = server(to);
    if (target.isUp() && !detached.contains(from) && !detached.contains(to)) {
      target.replica.orElseThrow().tick(now);
      target.replica.orElseThrow().onMessage(from, Member.UNKNOWN_INCARNATION, message);
    }
  }

  // Time

  /** Advances the time until a condition holds, for at most a minute. */
  void until(String what, BooleanSupplier condition) {
    long end = now + Duration.ofMinutes(1).toNanos();
    while (!condition.getAsBoolean()) {
      if (now > end) {
        fail("not within a minute: " + what);
      }
      advance();
    }
  }

  void pass(Duration time) {
    long end = now + time.toNanos();
    schedule(time.toNanos(), () -> {});
    while (now < end) {
      advance();
    }
  }

  private void advance() {
    Due next = due.remove();
    now = next.at();
    next.action().run();
  }

  // Faults

  void start(NodeId id) {
    server(id).start();
  }

  /** Kills a server like {@code kill -9}. */
  void kill(NodeId id) {
    server(id).replica = Optional.empty();
  }

  void detach(NodeId... some) {
    detached.addAll(Arrays.asList(some));
  }

  void attach(NodeId... some) {
    detached.removeAll(Arrays.asList(some));
  }

  NodeId anyOf(List<NodeId> some) {
    return some.get(random.nextInt(some.size()));
  }

  // What is seen

  List<NodeId> ids() {
    return ids;
  }

  List<NodeId> up() {
    return ids.stream().filter(id -> server(id).isUp()).toList();
  }

  RaftCore.Status status(NodeId id) {
    return server(id).replica.orElseThrow().status();
  }

  /** Waits for a leader among the servers that are not isolated. */
  NodeId leader() {
    until("a leader", () -> leaders().size() == 1);
    return leaders().getFirst();
  }

  private List<NodeId> leaders() {
    return up().stream()
        .filter(id -> !detached.contains(id) && status(id).role() == Role.LEADER)
        .toList();
  }

  /** Waits until all running servers that are not isolated have applied the same entries. */
  void agree() {
    until(
        "equal states",
        () -> {
          List<NodeId> all = up().stream().filter(id -> !detached.contains(id)).toList();
          return all.stream().map(id -> status(id).commitIndex()).distinct().count() == 1
              && all.stream().map(id -> status(id).log().lastIndex()).distinct().count() == 1
              && all.stream().map(id -> server(id).machine.digest()).distinct().count() == 1;
        });
  }

  List<Entry> log(NodeId id) {
    return List.copyOf(server(id).log);
  }

  StateMachine machine(NodeId id) {
    return server(id).machine;
  }

  // Clients; their own connections lose nothing

  /** A client that asks these servers, in this order. */
  Caller client(long seed, List<NodeId> asked) {
    return new Caller(seed, asked);
  }

  /** A real client, for one or many calls at a time. */
  final class Caller {
    private final ClientCore core;
    private final Map<Long, CallOutcome> outcomes = new TreeMap<>();
    private long lastCall;

    Caller(long seed, List<NodeId> asked) {
      core = new ClientCore(asked, Duration.ofSeconds(10), RaftRules.OF_THE_PAPER, seed, now);
    }

    /** Begins a call and returns its number. */
    long begin(Change change) {
      long call = ++lastCall;
      step(new ClientCore.Event.Tick(now));
      step(new ClientCore.Event.Call(call, new ClientCall.Change(change)));
      return call;
    }

    Optional<CallOutcome> outcome(long call) {
      return Optional.ofNullable(outcomes.get(call));
    }

    CallOutcome change(Change change) {
      long call = begin(change);
      until("an outcome", () -> outcome(call).isPresent());
      return outcome(call).orElseThrow();
    }

    CallOutcome ask(StateQuery query) {
      long call = ++lastCall;
      step(new ClientCore.Event.Tick(now));
      step(new ClientCore.Event.Call(call, new ClientCall.Read(query, false)));
      until("an outcome", () -> outcome(call).isPresent());
      return outcome(call).orElseThrow();
    }

    private void step(ClientCore.Event event) {
      core.step(event, this::carryOut);
      long deadline = core.nextDeadlineNanos();
      if (deadline != Long.MAX_VALUE) {
        schedule(Math.max(1, deadline - now), () -> wake(deadline));
      }
    }

    /** Wakes the client at this deadline; replaces earlier ones. */
    private void wake(long deadline) {
      if (core.nextDeadlineNanos() == deadline) {
        step(new ClientCore.Event.Tick(now));
      }
    }

    private void carryOut(ClientCore.Effect effect) {
      switch (effect) {
        case ClientCore.Effect.Send send -> schedule(MILLISECOND, () -> arrive(send));
        case ClientCore.Effect.Finish(long call, CallOutcome outcome) ->
            outcomes.put(call, outcome);
      }
    }

    private void arrive(ClientCore.Effect.Send send) {
      Server target = server(send.to());
      if (!target.isUp()) {
        step(new ClientCore.Event.Unreachable(send.to(), "connection refused"));
        return;
      }
      target.replica.orElseThrow().tick(now);
      target
          .replica
          .orElseThrow()
          .onRequest(
              send.request(),
              response ->
                  schedule(
                      MILLISECOND,
                      () -> {
                        step(new ClientCore.Event.Tick(now));
                        step(new ClientCore.Event.Received(send.to(), response));
                      }));
    }
  }
}
