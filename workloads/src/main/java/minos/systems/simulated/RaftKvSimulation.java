package minos.systems.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import minos.client.ClientCore;
import minos.client.ClientResponse;
import minos.cluster.Cluster;
import minos.cluster.Members;
import minos.cluster.Sighting;
import minos.disk.FileRole;
import minos.history.Op;
import minos.invariant.DeviationCounter;
import minos.invariant.TimingAssumptions;
import minos.node.storage.ServerStorage;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.Role;
import minos.raft.flaw.Flaw;
import minos.sim.SimAlarm;
import minos.sim.SimClient;
import minos.sim.SimProgramEnvironment;
import minos.sim.SimSystem;
import minos.systems.kv.KvOperationTranslator;
import minos.systems.kv.RaftKvMembers;
import minos.systems.simulated.InvariantMonitor.MonitoredServer;

/** Runs the reference store in the simulation, with its real protocol, log and client code. */
public final class RaftKvSimulation implements SimSystem<SimulatedKvServer> {
  /** The time limit of a client's call, in the simulation and in containers. */
  public static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);

  /** The assumed upper bound on pauses; longer than any injected pause. */
  private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(20).toNanos();

  /**
   * The clock drift that leases tolerate: one clock may run almost twice as fast as another. No
   * clock fault causes that much drift.
   */
  public static final double TOLERATED_CLOCK_DRIFT = 0.99;

  private static final int ELECTION_TIMEOUTS_PER_TAKEOVER = 10;

  private final List<NodeId> servers;
  private final RaftRules rules;
  private final Optional<DeviationCounter> deviationCounter;
  private final String rulesText;
  private final SimulatedKvSettings tuning;
  private final Optional<InvariantMonitor> monitor;
  private final boolean readsAnywhere;

  /**
   * Creates the simulation of one run.
   *
   * @param rules those of the Raft paper, or a {@link Flaw} that breaks one on purpose
   * @param readsAnywhere whether any server answers reads, instead of only the leader
   * @param clusterClock clock of the cluster; present if invariants are to be checked
   */
  public RaftKvSimulation(
      List<String> nodes,
      RaftRules rules,
      SimulatedKvSettings tuning,
      boolean readsAnywhere,
      Optional<LongSupplier> clusterClock) {
    this.readsAnywhere = readsAnywhere;
    this.servers = nodes.stream().map(NodeId::new).toList();
    this.deviationCounter =
        rules instanceof Flaw flaw ? Optional.of(new DeviationCounter(flaw)) : Optional.empty();
    this.rules = deviationCounter.map(DeviationCounter::rules).orElse(rules);
    this.rulesText = rules.equals(RaftRules.OF_THE_PAPER) ? "of the paper" : rules.toString();
    this.tuning = tuning;
    TimingAssumptions timing =
        new TimingAssumptions(TOLERATED_CLOCK_DRIFT, tuning.leases(), MAX_PAUSE_NANOS);
    this.monitor = clusterClock.map(clock -> new InvariantMonitor(servers, timing, clock));
  }

  @Override
  public Duration takeover() {
    return tuning.timeouts().electionMin().multipliedBy(ELECTION_TIMEOUTS_PER_TAKEOVER);
  }

  @Override
  public FileRole roleOf(String file) {
    return ServerStorage.roleOf(file);
  }

  @Override
  public void onFilesChanged(String node) {
    monitoredServer(node).ifPresent(MonitoredServer::onFilesChanged);
  }

  @Override
  public SimulatedKvServer boot(SimProgramEnvironment host) throws IOException {
    return new SimulatedKvServer(host, servers, rules, tuning, monitoredServer(host.name()));
  }

  private Optional<MonitoredServer> monitoredServer(String node) {
    return monitor.map(invariants -> invariants.server(node));
  }

  @Override
  public Optional<Sighting> sighting() {
    return monitor.flatMap(InvariantMonitor::firstViolation);
  }

  /** How often the flaw made a server deviate from the Raft paper; empty without a flaw. */
  @Override
  public OptionalLong flawDeviations() {
    return deviationCounter.stream().mapToLong(DeviationCounter::deviations).findFirst();
  }

  @Override
  public SimClient connect(SimProgramEnvironment host) {
    return new SimulatedKvClient(host);
  }

  @Override
  public OptionalLong leads(SimulatedKvServer program) {
    return program.leaderTerm();
  }

  @Override
  public Optional<Members> members(Cluster cluster) {
    return Optional.of(new RaftKvMembers(cluster, /* peerAddress= */ node -> node));
  }

  @Override
  public Map<String, String> description() {
    return new TreeMap<>(Map.of("rules", rulesText, "call limit", CALL_TIMEOUT.toString()));
  }

  @Override
  public Optional<Function<Object, byte[]>> messageEncoder() {
    return Optional.of(SimulatedKvServer::encode);
  }

  /** Why the servers have not reached the same state yet: leader, membership, logs, or data. */
  @Override
  public Optional<String> unrest(List<SimulatedKvServer> servers) {
    List<SimulatedKvServer> leaders =
        servers.stream().filter(server -> server.status().role() == Role.LEADER).toList();
    if (leaders.size() != 1) {
      return Optional.of(leaders.size() + " of " + servers.size() + " nodes are leaders");
    }
    SimulatedKvServer leader = leaders.getFirst();
    Membership membership = leader.status().membership();
    if (membership.isJoint()) {
      return Optional.of("a membership change is not complete");
    }
    List<SimulatedKvServer> memberServers =
        servers.stream()
            .filter(server -> membership.members().containsKey(server.status().self()))
            .toList();
    return memberServers.stream()
        .flatMap(server -> describeLag(server.status(), leader.status()).stream())
        .findFirst()
        .or(() -> findDivergence(memberServers, leader));
  }

  private static Optional<String> describeLag(RaftCore.Status follower, RaftCore.Status leader) {
    boolean hasCaughtUp =
        follower.term() == leader.term() && follower.commitIndex() == leader.log().lastIndex();
    return hasCaughtUp
        ? Optional.empty()
        : Optional.of(
            "%s has commit index %d in term %d, but the leader's log ends at index %d in term %d"
                .formatted(
                    follower.self(),
                    follower.commitIndex(),
                    follower.term(),
                    leader.log().lastIndex(),
                    leader.term()));
  }

  /**
   * Finds a server whose state differs from the leader's; this check comes last, since it reads the
   * whole state.
   */
  private static Optional<String> findDivergence(
      List<SimulatedKvServer> servers, SimulatedKvServer leader) {
    long digest = leader.stateDigest();
    return servers.stream()
        .filter(server -> server.stateDigest() != digest)
        .findFirst()
        .map(server -> server.status().self() + " and its leader have different state machines");
  }

  /** The client of the reference store in the simulation. */
  private final class SimulatedKvClient implements SimClient {
    private final SimProgramEnvironment host;
    private final ClientCore core;
    private final SimAlarm alarm;
    private final Map<Long, OperationInProgress> pendingCalls = new HashMap<>();
    private long lastCallId;

    /** The sender of the latest response; each new call clears it. */
    private Optional<String> answeredBy = Optional.empty();

    /** Creates a client that tries the servers in a random order. */
    SimulatedKvClient(SimProgramEnvironment host) {
      this.host = host;
      List<NodeId> shuffled = new ArrayList<>(servers);
      Collections.shuffle(shuffled, new Random(host.random().nextLong()));
      this.core =
          new ClientCore(
              shuffled,
              CALL_TIMEOUT,
              tuning.serverTimeout(),
              rules,
              host.random().nextLong(),
              host.nanos());
      this.alarm = new SimAlarm(host, core::nextDeadlineNanos, this::onAlarm);
    }

    @Override
    public void invoke(Op invocation, Consumer<Completion> done) {
      if (invocation.extra().get(CONTINUE_AT) instanceof String nodeToSwitchTo) {
        step(new ClientCore.Event.SetReadServer(new NodeId(nodeToSwitchTo)));
      }
      startCall(KvOperationTranslator.of(invocation), done);
    }

    private void startCall(KvOperationTranslator translator, Consumer<Completion> done) {
      answeredBy = Optional.empty();
      long callId = ++lastCallId;
      pendingCalls.put(callId, new OperationInProgress(translator, done));
      step(new ClientCore.Event.Call(callId, translator.call(readsAnywhere)));
    }

    @Override
    public void receive(String from, Object message) {
      if (!(message instanceof ClientResponse response)) {
        throw new IllegalArgumentException(from + " sent " + message);
      }
      answeredBy = Optional.of(from);
      step(new ClientCore.Event.Received(new NodeId(from), response));
    }

    @Override
    public void disconnected(String node) {
      step(new ClientCore.Event.Disconnected(new NodeId(node), "connection lost"));
    }

    @Override
    public void unreachable(String node) {
      step(new ClientCore.Event.Unreachable(new NodeId(node), "connection refused"));
    }

    private void onAlarm() {
      if (pendingCalls.size() > 1) {
        answeredBy = Optional.empty(); // The last response may belong to another operation.
      }
      step(); // Only the tick, so that the core notices its deadline.
    }

    /**
     * Feeds events to the core, after a tick that updates its clock. The resulting effects run
     * after all events, since a completion may start the next operation.
     */
    private void step(ClientCore.Event... events) {
      List<ClientCore.Effect> effects = new ArrayList<>();
      core.step(new ClientCore.Event.Tick(host.nanos()), effects::add);
      for (ClientCore.Event event : events) {
        core.step(event, effects::add);
      }
      effects.forEach(this::perform);
      alarm.update();
    }

    private void perform(ClientCore.Effect effect) {
      switch (effect) {
        case ClientCore.Effect.Send send -> host.send(send.to().name(), send.request());
        case ClientCore.Effect.Finish finish -> {
          OperationInProgress finishedCall = pendingCalls.remove(finish.call());
          if (finishedCall == null) {
            throw new IllegalStateException(host.name() + " completed twice: " + finish);
          }
          switch (finishedCall.translator.nextStep(finish.outcome(), answeredBy)) {
            case KvOperationTranslator.Step.NextRequest(KvOperationTranslator next) ->
                startCall(next, finishedCall.done);
            case KvOperationTranslator.Step.End(Completion completion) ->
                finishedCall.done.accept(completion);
          }
        }
      }
    }

    /** Does nothing: an operation in progress ends together with its process. */
    @Override
    public void close() {}

    private record OperationInProgress(
        KvOperationTranslator translator, Consumer<Completion> done) {}
  }
}
