package minos.systems.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import minos.cluster.Cluster;
import minos.cluster.Members;
import minos.cluster.Sighting;
import minos.disk.FileRole;
import minos.invariant.DeviationCounter;
import minos.invariant.TimingAssumptions;
import minos.node.storage.ServerStorage;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.Role;
import minos.raft.flaw.Flaw;
import minos.sim.SimClient;
import minos.sim.SimProgramEnvironment;
import minos.sim.SimSystem;
import minos.systems.kv.RaftKvMembers;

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
    return new SimulatedKvClient(
        host, servers, CALL_TIMEOUT, tuning.serverTimeout(), readsAnywhere, rules);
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
}
