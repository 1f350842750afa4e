package minos.raft.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.invariant.LivenessChecker;
import minos.invariant.SafetyChecker;
import minos.kv.StateMachine;
import minos.raft.Event;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.RaftTimeouts;

/**
 * A cluster with clients and operators in one thread, on virtual time, from one seed. {@link
 * RandomNetwork} and {@link RandomFaults} inject faults; {@link SafetyChecker} and {@link
 * LivenessChecker} check every step.
 */
public final class RandomCluster implements RandomClusterServer.SimulatedIo {
  private final SplittableRandom random;
  private final VirtualTimeline timeline = new VirtualTimeline();
  private final RandomNetwork network;
  private final RandomFaults faults;
  private final Map<NodeId, RandomClusterServer> servers = new TreeMap<>();
  private final List<NodeId> ids;
  private final List<RandomClusterServer> order;
  private final List<RandomClient> clients = new ArrayList<>();
  private final List<RandomOperator> operators = new ArrayList<>();
  private final List<ServerCaller> callers = new ArrayList<>();
  private final Set<NodeId> flushing = new HashSet<>();
  private final PausedServers pauses = new PausedServers();
  private final KnownMembers members;
  private final ExactlyOnceModel model = new ExactlyOnceModel();
  private final SafetyChecker oracle;
  private final LivenessChecker watch;
  private final boolean savesMessages;
  private RunConditions conditions;
  private long rested;
  private long incarnations;
  private long steps;
  private long trace;

  public RandomCluster(long seed, RunConditions conditions, RaftRules rules) {
    this.random = new SplittableRandom(seed);
    this.conditions = conditions;
    this.savesMessages = seed % 3 == 0;
    this.network = new RandomNetwork(random, timeline, this::conditions);
    this.faults = new RandomFaults(this, network, random, timeline, this::conditions);
    this.oracle = new SafetyChecker(servers, model);
    this.watch = new LivenessChecker(oracle, conditions.clocks().timing());
    int all = conditions.servers() + conditions.operators().spares();
    this.ids = IntStream.rangeClosed(1, all).mapToObj(i -> new NodeId("n" + i)).toList();
    List<NodeId> first = ids.subList(0, conditions.servers());
    for (NodeId id : ids) {
      ServerClock clock = new ServerClock(rules, conditions.clocks().drift(), random);
      RaftConfig config = config(id, first.contains(id) ? Membership.of(first) : Membership.EMPTY);
      servers.put(id, new RandomClusterServer(config, rules, clock, oracle, watch, this));
    }
    order = List.copyOf(servers.values());
    members = new KnownMembers(order);
    order.forEach(this::start);
    for (int i = 0; i < conditions.clients(); i++) {
      clients.add(new RandomClient(i, ids, rules, random.split(), this));
    }
    callers.addAll(clients);
    for (int i = 0; i < conditions.operators().number(); i++) {
      operators.add(new RandomOperator(callers.size() + i, ids, random.split(), this));
    }
    callers.addAll(operators);
    faults.schedule();
  }

  /** The configuration of a server, with a new incarnation each time. */
  RaftConfig config(NodeId id, Membership initial) {
    RaftConfig config =
        new RaftConfig(
                id,
                ++incarnations,
                initial,
                RaftTimeouts.DEFAULT,
                conditions.batchBytes(),
                random.nextLong())
            .withWindowBytes(Math.max(512, 4 * conditions.batchBytes()))
            .with(conditions.compaction());
    RaftConfig spoken = savesMessages ? config.withFewerMessages() : config;
    return conditions.clocks().leases() ? spoken.withLeases(conditions.clocks().drift()) : spoken;
  }

  // Figures

  public RunStatistics figures() {
    return new RunStatistics(
        steps,
        clients.stream().mapToLong(RandomClient::answered).sum(),
        oracle.termsWithLeader(),
        oracle.membershipChecker().changeCount(),
        operators.stream().mapToLong(RandomOperator::done).sum(),
        faults.wipes(),
        oracle.commitChecker().installedSnapshotCount());
  }

  /** A digest of the history. */
  public long trace() {
    return trace;
  }

  // Time

  /** Runs until the servers have made this many more steps. */
  public void run(long moreSteps) {
    long end = steps + moreSteps;
    while (steps < end) {
      advance();
    }
  }

  void runFor(Duration time) {
    long end = now() + time.toNanos();
    while (now() < end) {
      advance();
    }
  }

  private void advance() {
    long next = timeline.next();
    for (RandomClusterServer server : order) {
      next = pauses.holds(server) ? next : Math.min(next, server.deadline());
    }
    for (ServerCaller caller : callers) {
      next = Math.min(next, caller.deadline());
    }
    timeline.passTo(next);
    for (RandomClusterServer server : order) {
      if (server.deadline() <= now() && !pauses.holds(server)) {
        step(server, server.tick());
      }
    }
    for (ServerCaller caller : callers) {
      if (caller.deadline() <= now()) {
        caller.tick(now());
      }
    }
    timeline.catchUp();
  }

  void schedule(long delay, Runnable action) {
    timeline.schedule(delay, action);
  }

  @Override
  public void applied(long index, StateMachine machine) {
    if (index == oracle.commitChecker().entries().size()) {
      model.compare(machine);
    }
  }

  @Override
  public long now() {
    return timeline.now();
  }

  @Override
  public long clusterNanos() {
    return timeline.now() + rested;
  }

  RunConditions conditions() {
    return conditions;
  }

  // Servers

  List<RandomClusterServer> servers() {
    return order;
  }

  KnownMembers members() {
    return members;
  }

  SafetyChecker oracle() {
    return oracle;
  }

  List<NodeId> ids() {
    return ids;
  }

  List<RandomClusterServer> leaders() {
    return order.stream().filter(RandomClusterServer::leads).toList();
  }

  private RandomClusterServer server(NodeId id) {
    return Objects.requireNonNull(servers.get(id));
  }

  private void step(RandomClusterServer server, Event event) {
    steps++;
    trace = trace * 31 + event.hashCode() + now();
    RaftCore.Status before = server.status().orElseThrow();
    watch.beforeStep(server, event);
    server.step(event);
    watch.onStep(server, before, event, server.status().orElseThrow());
  }

  /**
   * Runs an action on a server: at once, or when it is no longer paused; never if it has restarted.
   */
  private void at(RandomClusterServer server, Runnable what) {
    if (!pauses.keep(server, () -> at(server, what)) && server.isUp()) {
      step(server, server.tick());
      steps++;
      what.run();
    }
  }

  private void at(RandomClusterServer server, int life, Runnable what) {
    at(
        server,
        () -> {
          if (server.life() == life) {
            what.run();
          }
        });
  }

  @Override
  public void send(RandomClusterServer from, NodeId to, Message message) {
    oracle.onMessage(from, to, message);
    watch.leaderChecker().onSent(from, message);
    if (message instanceof Message.ReadIndexReply reply && reply.granted()) {
      watch.leaderChecker().onReadIndexSent(from, to, reply.id());
    }
    long incarnation = from.incarnation().number();
    network.travel(() -> {
      if (!network.isCut(from.id, to)) {
        Message arrived = network.damaged(message);
        at(server(to), () -> step(server(to), new Event.Received(from.id, incarnation, arrived)));
      }
    });
  }

  /**
   * Sends a request once. Only the client itself repeats requests, since it must know whether one
   * may have taken effect.
   */
  void request(int caller, int process, NodeId to, ClientRequest request) {
    network.travelOnce(() -> at(server(to), () -> server(to).ask(caller, process, request)));
  }

  @Override
  public void respond(NodeId from, int caller, int process, ClientResponse response) {
    network.travel(() -> callers.get(caller).receive(now(), process, from, response));
  }

  @Override
  public void later(RandomClusterServer server, Runnable action) {
    int life = server.life();
    schedule(1 + random.nextLong(conditions.fsyncNanos()), () -> at(server, life, action));
  }

  @Override
  public void scheduleFlush(RandomClusterServer server) {
    if (flushing.add(server.id)) {
      later(
          server,
          () -> {
            flushing.remove(server.id);
            server.flushOne();
            if (server.disk().hasPending()) {
              scheduleFlush(server);
            }
          });
    }
  }

  // What befalls them

  private void start(RandomClusterServer server) {
    watch.onStart(server);
    server.start();
  }

  void crash(RandomClusterServer server) {
    if (server.isUp()) {
      server.crash(random);
      flushing.remove(server.id);
      List<Runnable> ignored = pauses.end(server);
      oracle.membershipChecker().assertAllDurable();
      int life = server.life();
      schedule(
          random.nextLong(1, 1_000_000_000),
          () -> {
            if (!server.isUp() && server.life() == life) {
              start(server);
            }
          });
    }
  }

  /** Pauses a server; what arrives meanwhile waits. */
  void pause(RandomClusterServer server, long nanos) {
    if (server.isUp() && pauses.begin(server)) {
      int life = server.life();
      schedule(
          nanos,
          () -> {
            if (server.life() == life) {
              resume(server);
            }
          });
    }
  }

  private void resume(RandomClusterServer server) {
    if (pauses.holds(server)) {
      List<Runnable> missed = pauses.end(server);
      RaftCore.Status before = server.status().orElseThrow();
      watch.beforeResume(server);
      step(server, server.tick());
      watch.afterResume(server, before);
      missed.forEach(Runnable::run);
    }
  }

  /** Leaves all sessions idle for this time; nothing else notices. */
  void rest(long nanos) {
    rested += nanos;
  }

  /** The expected behaviour of the store. */
  ExactlyOnceModel model() {
    return model;
  }

  // The end

  /** Ends all faults and all operators' requests. */
  void clearUp() {
    conditions = conditions.clearedUp();
    network.heal();
    order.stream().filter(server -> !server.isUp()).forEach(this::start);
    order.forEach(this::resume);
    order.forEach(server -> server.clock().set(0));
  }

  void silence() {
    clients.forEach(RandomClient::silence);
  }

  /** Why a cluster without faults does not serve requests, if it does not. */
  public Optional<String> stall() {
    return RecoveryCheck.stall(this);
  }

  /** The same without any more requests. */
  public Optional<String> stallInSilence() {
    return RecoveryCheck.stallInSilence(this);
  }
}
