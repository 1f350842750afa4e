package minos.raft.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.invariant.CommitChecker;
import minos.invariant.LivenessChecker;
import minos.invariant.ObservedServer;
import minos.invariant.PropertyViolationError;
import minos.invariant.SafetyChecker;
import minos.invariant.ServerIncarnation;
import minos.kv.Reply;
import minos.kv.StateMachine;
import minos.kv.TimestampedCommand;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.Event;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.Payload;
import minos.raft.RaftConfig;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.RecoveredState;
import minos.raft.Role;
import minos.raft.SnapshotMetadata;

/** A simulated server: the Raft core, a disk, a state machine, and a minimal driver. */
final class RandomClusterServer implements ObservedServer {
  private static final int AT_ONCE_MAX = 4;

  /** What the server needs from the cluster around it. */
  interface SimulatedIo {
    void send(RandomClusterServer from, NodeId to, Message message);

    void respond(NodeId from, int client, int process, ClientResponse response);

    void scheduleFlush(RandomClusterServer server);

    /** Runs an action later, unless the server restarts before. */
    void later(RandomClusterServer server, Runnable action);

    /** The state machine has applied this index. */
    void applied(long index, StateMachine machine);

    long now();

    /** The cluster's time, by which sessions expire. */
    long clusterNanos();
  }

  final NodeId id;
  private final RaftRules rules;
  private final SafetyChecker oracle;
  private final LivenessChecker watch;
  private final SimulatedIo surroundings;
  private final ServerClock clock;
  private final UnansweredRequests clientele;
  private final RandomClusterSnapshots snapshots;
  private final Deque<Effect.Send> gated = new ArrayDeque<>();
  private final List<Event> gathered = new ArrayList<>();
  private final SplittableRandom chance;
  private RaftConfig config;
  private RandomClusterDisk disk = new RandomClusterDisk();
  private Optional<RaftCore> core = Optional.empty();
  private StateMachine machine;
  private Membership membership;
  private long applied;
  private long writes;
  private int life;

  RandomClusterServer(
      RaftConfig config,
      RaftRules rules,
      ServerClock clock,
      SafetyChecker oracle,
      LivenessChecker watch,
      SimulatedIo surroundings) {
    this.id = config.self();
    this.config = config;
    this.rules = rules;
    this.clock = clock;
    this.oracle = oracle;
    this.watch = watch;
    this.surroundings = surroundings;
    this.machine = new StateMachine(rules);
    this.membership = config.initialMembership();
    this.snapshots = new RandomClusterSnapshots(this, rules);
    this.clientele = new UnansweredRequests(this, rules, oracle, watch, surroundings);
    this.chance = new SplittableRandom(config.seed());
  }

  void start() {
    RecoveredState durable = disk.contents();
    oracle.onStart(this, durable);
    machine = snapshots.load();
    applied = disk.snapshotIndex();
    writes = 0;
    RaftCore started = new RaftCore(forThisLife(), durable, rules, local());
    core = Optional.of(started);
    membership = started.status().membership();
  }

  /** The configuration with other random timeouts after each restart. */
  private RaftConfig forThisLife() {
    return new RaftConfig(
        id,
        config.incarnation(),
        config.initialMembership(),
        config.timeouts(),
        config.batching(),
        config.seed() + life,
        config.leaseDrift(),
        config.compaction());
  }

  void crash(SplittableRandom random) {
    core = Optional.empty();
    life++;
    gathered.clear();
    gated.clear();
    clientele.crash();
    disk.crash(random);
    snapshots.crash();
  }

  /** Replaces the disk of a stopped server by an empty one. */
  void wipe(RaftConfig asAnother) {
    config = asAnother;
    disk = new RandomClusterDisk();
  }

  @Override
  public NodeId id() {
    return id;
  }

  @Override
  public RaftCore.Status raftStatus() {
    return status().orElseThrow();
  }

  @Override
  public Membership initialMembership() {
    return config.initialMembership();
  }

  @Override
  public ServerIncarnation incarnation() {
    return new ServerIncarnation(id, config.incarnation());
  }

  RaftConfig config() {
    return config;
  }

  ServerClock clock() {
    return clock;
  }

  /** The time of the server's monotonic clock. */
  @Override
  public long monotonicNanos() {
    return clock.monotonic(surroundings.now());
  }

  private long local() {
    return clock.at(surroundings.now());
  }

  boolean isUp() {
    return core.isPresent();
  }

  int life() {
    return life;
  }

  @Override
  public RandomClusterDisk disk() {
    return disk;
  }

  StateMachine machine() {
    return machine;
  }

  Optional<RaftCore.Status> status() {
    return core.map(RaftCore::status);
  }

  /** Whether the log holds this command after an index. */
  boolean hasTakenUp(Payload command, long after) {
    return core.orElseThrow().entries(after + 1, Integer.MAX_VALUE).stream()
        .anyMatch(entry -> entry.kind() == Entry.Kind.COMMAND && entry.payload().equals(command));
  }

  /** The membership according to the effects so far. */
  @Override
  public Membership membership() {
    return membership;
  }

  boolean leads() {
    return status().filter(status -> status.role() == Role.LEADER).isPresent();
  }

  /** When this server needs the next tick, by the cluster's time. */
  long deadline() {
    return core.map(running -> clock.when(running.nextDeadlineNanos(), surroundings.now()))
        .orElse(Long.MAX_VALUE);
  }

  int openRequests() {
    return clientele.open();
  }

  Event.Tick tick() {
    return new Event.Tick(local());
  }

  /** Whether the server has handled all events. */
  boolean isUpToDate() {
    return gathered.isEmpty();
  }

  /**
   * Passes an event to the core. Events of its own clients and disk are sometimes passed together
   * with the next event, as a driver may do; ticks and messages are passed at once, since the
   * checkers look at each.
   */
  void step(Event event) {
    boolean watched = event instanceof Event.Received || event instanceof Event.Tick;
    gathered.add(event);
    if (watched || gathered.size() == AT_ONCE_MAX || chance.nextBoolean()) {
      stepAll();
    }
  }

  private void stepAll() {
    RaftCore running = core.orElseThrow();
    List<Event> events = List.copyOf(gathered);
    gathered.clear();
    List<Effect> effects = new ArrayList<>();
    running.step(events, effects::add);
    oracle.onStep(running.status(), disk);
    for (Effect effect : effects) {
      perform(effect, running.status());
    }
    oracle.afterEffects(running.status(), applied);
  }

  void ask(int client, int process, ClientRequest request) {
    clientele.ask(client, process, request);
  }

  /** Runs an action later, unless the server restarts before. */
  void later(Runnable action) {
    surroundings.later(this, action);
  }

  void flushOne() {
    disk.flushOne().ifPresent(this::persisted);
  }

  private void persisted(long write) {
    Iterator<Effect.Send> sends = gated.iterator();
    while (sends.hasNext()) {
      Effect.Send send = sends.next();
      if (send.afterWrite() <= write) {
        sends.remove();
        surroundings.send(this, send.to(), send.message());
      }
    }
    step(new Event.Persisted(write));
  }

  private void perform(Effect effect, RaftCore.Status status) {
    switch (effect) {
      case Effect.Send send -> {
        watch.onMessageProduced(this, send.message());
        if (send.afterWrite() == 0) {
          surroundings.send(this, send.to(), send.message());
        } else {
          gated.addLast(send);
        }
      }
      case Effect.Write write -> {
        PropertyViolationError.throwUnless(
            write.number() == ++writes, "Effects", "writes count up", write);
        oracle.onWrite(status, write);
        submit(write);
      }
      case Effect.Compact compact -> {
        oracle.onCompact(id, compact.upTo());
        submit(compact);
      }
      case Effect.ResetLog reset -> {
        oracle.onReset(id, reset.newBase());
        submit(reset);
      }
      case Effect.TakeSnapshot(SnapshotMetadata mark) -> {
        oracle.commitChecker().onSnapshot(id, mark, machine.digest());
        snapshots.take(mark, machine);
      }
      case Effect.SendChunk chunk ->
          snapshots.request(chunk).ifPresent(asked -> surroundings.send(this, chunk.to(), asked));
      case Effect.StoreChunk chunk -> snapshots.store(chunk);
      case Effect.LoadSnapshot(SnapshotMetadata mark) -> {
        snapshots.abandon();
        machine = snapshots.load();
        applied = mark.index();
        oracle.commitChecker().onSnapshotInstalled(id, mark, machine.digest());
        clientele.serveReads(applied);
      }
      case Effect.Apply apply -> apply(apply);
      case Effect.ServeRead read -> {
        clientele.serve(read);
        clientele.serveReads(applied);
      }
      case Effect.Reject reject -> clientele.refused(reject);
      case Effect.NoSpace noSpace ->
          throw new PropertyViolationError("Effects", "no disk is full here");
      case Effect.Abandon abandon -> clientele.abandoned(abandon);
      case Effect.Confirm confirm -> clientele.confirmed(confirm);
      case Effect.Decline decline -> clientele.declined(decline);
      case Effect.MembershipChanged changed -> membership = changed.membership();
      case Effect.RoleChanged transition -> {
        if (transition.role() == Role.LEADER) {
          oracle.onLeader(incarnation(), transition.term());
        }
      }
    }
  }

  private void submit(Effect change) {
    disk.submit(change);
    surroundings.scheduleFlush(this);
  }

  private void apply(Effect.Apply apply) {
    Entry entry = apply.entry();
    PropertyViolationError.throwUnless(
        entry.index() == ++applied, "Effects", "applies in order", entry);
    oracle.onCommit(status().orElseThrow(), entry);
    if (entry.kind() == Entry.Kind.COMMAND) {
      TimestampedCommand stamped =
          CommitChecker.decodeCommand(rules.executedAs(entry.payload(), id));
      machine.advanceTimeTo(rules.sessionTime(stamped.timeNanos(), local()));
      Reply reply = machine.apply(entry.index(), stamped.command());
      oracle.commitChecker().onReply(id, entry, reply, machine::digest);
      surroundings.applied(entry.index(), machine);
      clientele.applied(apply, reply);
    }
    clientele.serveReads(applied);
  }
}
