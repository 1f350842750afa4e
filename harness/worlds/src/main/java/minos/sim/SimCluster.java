package minos.sim;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.cluster.Sighting;
import minos.cluster.SystemUnderTest;
import minos.cluster.Traced;
import minos.disk.FileRole;
import minos.disk.SimulatedDisk;
import minos.history.Op;
import minos.link.PartitionPacketFilter;
import minos.sighting.SightingLog;
import minos.time.Time;

/**
 * A cluster of simulated programs on one event loop. All calls must come from the loop's thread. In
 * virtual time, offloaded work runs on that thread too.
 */
public final class SimCluster<P extends SimProgram> implements Cluster {
  private final SimSystem<P> system;
  private final SimSharedState shared;
  private final SimSettings healedSettings;
  private final List<String> names;
  private final List<SimNode<P>> nodes = new ArrayList<>();

  /**
   * Creates a cluster and starts all nodes.
   *
   * @param healedSettings settings after all faults are healed
   * @throws ClusterFailed if the program of a node crashes at its start
   */
  public SimCluster(
      SimSystem<P> system,
      List<String> names,
      long seed,
      SimSettings settings,
      SimSettings healedSettings,
      Time time)
      throws ClusterFailed {
    this.healedSettings = healedSettings;
    this.system = system;
    this.names = names.stream().sorted().toList();
    SplittableRandom random = new SplittableRandom(seed);
    SimNetwork network = new SimNetwork(time, this.names, settings, random.split());
    system.messageEncoder().ifPresent(network::setEncoder);

    this.shared = new SimSharedState(time, network, random.split(), seed);
    for (int nodeIndex = 0; nodeIndex < this.names.size(); nodeIndex++) {
      nodes.add(
          new SimNode<>(this.names.get(nodeIndex), nodeIndex, system, shared, random.split()));
    }
    for (SimNode<P> node : nodes) {
      try {
        node.start();
      } catch (FaultNotInjected e) {
        throw new ClusterFailed("the cluster did not start: " + e.getMessage(), e);
      }
    }
  }

  /** Starts the cluster of a run, with the settings of {@link SimSettings#of}. */
  public static Cluster start(SimSystem<?> system, SystemUnderTest.Setup setup, Time time)
      throws ClusterFailed {
    // A swarm run draws its settings from the seed; after healing, it uses a reliable network.
    SimSettings healedSettings =
        setup.deployment().swarm() ? SimSettings.RELIABLE : SimSettings.DEFAULT;
    return new SimCluster<>(
        system, setup.nodes(), setup.seed(), SimSettings.of(setup), healedSettings, time);
  }

  @Override
  public List<Node> nodes() {
    return List.copyOf(nodes);
  }

  @Override
  public Optional<SightingLog> sightingLog() {
    return system.messageEncoder().map(any -> shared.network.sightings);
  }

  @Override
  public Network network() {
    return shared.network.links();
  }

  @Override
  public Client open(int process) {
    SimProcess.Identity identity =
        new SimProcess.Identity(
            "client-" + process,
            /* nodeIndex= */ PartitionPacketFilter.CLIENTS,
            /* incarnation= */ 1,
            new SimLogFiles(),
            new SimMachine(shared.time, new SimulatedDisk(FileRole::byName, crashPoint -> {})));
    SimProcess clientProcess =
        new SimProcess(
            identity, shared, SimCluster::rethrowClientFailure, /* afterStep= */ () -> {});
    SimClient client = system.connect(clientProcess);
    clientProcess.setProgram(client);
    shared.network.register(clientProcess);
    return new OpenClient(client, clientProcess, shared.network);
  }

  /** A client is part of the harness: its exception is a bug in Minos, and must end the run. */
  private static void rethrowClientFailure(Throwable failure) {
    throw failure instanceof RuntimeException unchecked
        ? unchecked
        : new IllegalStateException(failure);
  }

  @Override
  public Optional<String> leader() {
    return primaries().stream().findFirst();
  }

  @Override
  public List<String> primaries() {
    record LeaderClaim(String node, long term) {}
    List<LeaderClaim> claims = new ArrayList<>();
    for (SimNode<P> node : nodes) {
      node.runningProgram()
          .map(system::leads)
          .orElse(OptionalLong.empty())
          .ifPresent(term -> claims.add(new LeaderClaim(node.name(), term)));
    }
    claims.sort(Comparator.comparingLong(LeaderClaim::term).reversed());
    return claims.stream().map(LeaderClaim::node).toList();
  }

  @Override
  public Optional<Members> members() {
    return system.members(this);
  }

  /** Advances the simulated time until a condition holds or the limit has passed. */
  @Override
  public boolean await(Duration limit, BooleanSupplier condition) {
    return shared.time.await(limit, condition);
  }

  /** Calls the consumer with the program of each node that is running and not paused. */
  public void forEachRunningProgram(Consumer<P> inspector) {
    nodes.forEach(node -> node.runningProgram().ifPresent(inspector));
  }

  @Override
  public boolean trace(Consumer<Traced> listener) {
    shared.network.trace(listener);
    return true;
  }

  @Override
  public Map<String, String> description() {
    Map<String, String> description = new TreeMap<>(system.description());
    description.putAll(shared.settings().description());
    return description;
  }

  @Override
  public List<String> deaths() {
    return nodes.stream().flatMap(node -> node.crashes().stream()).toList();
  }

  /** Called once all faults are healed. */
  @Override
  public void clearUp() {
    shared.network.setSettings(healedSettings);
  }

  @Override
  public OptionalLong firstDeath() {
    return nodes.stream().flatMapToLong(node -> node.firstCrashNanos().stream()).min();
  }

  /** The first violation of the system's own invariants. */
  @Override
  public Optional<Sighting> sighting() {
    return Optional.ofNullable(shared.firstViolation).or(system::sighting);
  }

  @Override
  public Optional<String> foreignCall() {
    return Optional.ofNullable(shared.offThreadCall.get());
  }

  /** How long a failover may take. */
  @Override
  public Duration takeover() {
    return system.takeover();
  }

  /** How often a planted bug has changed a node's behavior. */
  @Override
  public OptionalLong flawDeviations() {
    return system.flawDeviations();
  }

  /** Why the idle cluster has not settled, such as a missing leader; empty if it has. */
  @Override
  public Optional<String> unrest() {
    List<P> programs = new ArrayList<>();
    forEachRunningProgram(programs::add);
    return system.unrest(programs);
  }

  @Override
  public void collectLogs(Path folder) throws IOException {
    for (SimNode<P> node : nodes) {
      node.log().writeTo(folder.resolve(node.name()));
    }
  }

  /** Ends all nodes; their remaining timers on the event loop have no effect. */
  @Override
  public void close() {
    nodes.forEach(SimNode::shutDown);
  }

  private record OpenClient(SimClient client, SimProcess clientProcess, SimNetwork network)
      implements Client {
    @Override
    public void invoke(Op invocation, Consumer<Completion> done) {
      client.invoke(invocation, done);
    }

    @Override
    public void close() {
      client.close();
      clientProcess.end();
      network.unregister(clientProcess);
    }
  }
}
