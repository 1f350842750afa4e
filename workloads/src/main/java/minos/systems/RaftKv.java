package minos.systems;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.docker.ContainerCluster;
import minos.docker.EngineFaultLimits;
import minos.docker.Kernel;
import minos.fault.schedule.SchedulePattern;
import minos.raft.RaftRules;
import minos.raft.flaw.Flaw;
import minos.raft.flaw.Flaws;
import minos.run.WorkloadSettings;
import minos.sim.SimCluster;
import minos.sim.SimSettings;
import minos.sim.SimulatedStore;
import minos.store.world.StoreWorld;
import minos.systems.maelstrom.Maelstrom;
import minos.systems.simulated.RaftKvSimulation;
import minos.systems.simulated.SimulatedKvSettings;
import minos.time.Time;

/**
 * The reference store: a key-value store on Raft that comes with Minos. A <em>flaw</em> is a bug
 * that can be planted in it, to show that Minos finds it.
 */
public final class RaftKv implements SystemUnderTest {
  private static final String NO_NODE_LOSS_REASON =
      "a run must end with all nodes up; use wipe to lose a node's data";

  private static final String NO_UPGRADE_REASON = "Minos bundles only one version of raft-kv";

  /** Workloads for other kinds of stores, which raft-kv does not support. */
  private static final Set<String> UNSUPPORTED_WORKLOADS =
      Set.of(
          "bank",
          "long-fork",
          "monotonic",
          "adya-g2",
          "watch",
          "revisions",
          "kafka-txn",
          "conditional-write");

  private static final Set<String> MAELSTROM_WORKLOADS = Set.copyOf(new Maelstrom().workloads());

  @Override
  public String name() {
    return "raft-kv";
  }

  @Override
  public String summary() {
    return "the Raft key-value store that comes with Minos, with flaws to plant";
  }

  @Override
  public boolean needsMajority() {
    return true;
  }

  /** Replication masks one node's data loss, so only a power loss of all nodes tests durability. */
  @Override
  public Map<String, String> defaultOptions() {
    // A restart takes seconds in a container. So only the power loss hits all nodes, and clocks
    // jump instead of changing their rate.
    return Map.of(
        "faults",
        "power-loss-all,partition,kill-leader,pause,clock-jump",
        "fault-schedule",
        SchedulePattern.POWER_LOSS_FIRST.label());
  }

  @Override
  public Set<World> worlds() {
    return EnumSet.of(World.DOCKER, World.SIM, World.SSH, World.KUBERNETES);
  }

  @Override
  public Map<String, String> flaws() {
    Map<String, String> flaws = new TreeMap<>();
    Flaws.all().forEach(flaw -> flaws.put(flaw.card().id(), flaw.card().title()));
    return flaws;
  }

  /** For each flaw, where it is visible, such as to clients. */
  @Override
  public Map<String, Set<String>> sights() {
    return Flaws.all().stream()
        .map(Flaw::card)
        .collect(
            Collectors.toMap(
                Flaw.Card::id,
                card ->
                    card.shows().stream()
                        .map(visibility -> visibility.name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.toSet())));
  }

  /** For an unsupported workload, returns a description of the supported ones. */
  @Override
  public Optional<String> refuses(String workload) {
    return MAELSTROM_WORKLOADS.contains(workload) || UNSUPPORTED_WORKLOADS.contains(workload)
        ? Optional.of("workloads of registers, sets, counters, queues, lists and locks")
        : Optional.empty();
  }

  @Override
  public Optional<String> unavailable(World world) {
    if (world.isRemote()) {
      return StoreWorld.of(world).unavailableReason();
    }
    return world.runsImages() ? ContainerCluster.unavailable(RaftKvImage.NAME) : Optional.empty();
  }

  @Override
  public Map<Capability, String> lacks(World world) {
    Map<Capability, String> unavailable = new EnumMap<>(Capability.class);
    unavailable.put(Capability.KILL_FOR_GOOD, NO_NODE_LOSS_REASON);
    unavailable.put(Capability.UPGRADE, NO_UPGRADE_REASON);
    unavailable.put(Capability.SPARES, "raft-kv has no spare nodes");
    if (world.isRemote()) {
      StoreWorld.of(world)
          .unavailableFaults(/* store= */ Optional.empty())
          .forEach(unavailable::putIfAbsent);
      unavailable.keySet().removeAll(RaftKvWorlds.SELF_INJECTED_FAULTS);
      return unavailable;
    }

    unavailable.putAll(
        world.runsImages()
            ? EngineFaultLimits.unavailableWithWatchedCalls(RaftKvImage.NAME)
            : SimulatedStore.lacksInSimulation());
    return unavailable;
  }

  /** How this world injects each kind of fault. */
  @Override
  public Map<Capability, String> means(World world) {
    boolean isDocker = world.runsImages() && !world.isRemote();
    return isDocker ? Kernel.of(RaftKvImage.NAME).means() : Map.of();
  }

  @Override
  public List<String> removeLeftovers(World world, List<BrokenOff> abandonedRuns)
      throws ClusterFailed {
    return world.hasVirtualTime() ? List.of() : StoreWorld.of(world).removeLeftovers(abandonedRuns);
  }

  @Override
  public Cluster start(Setup setup, Time time) throws ClusterFailed {
    World world = setup.deployment().world();
    if (!worlds().contains(world)) {
      throw new ClusterFailed(
          "raft-kv does not run in " + world.label() + "; use --in sim or --in docker");
    }
    if (world.hasVirtualTime()) {
      return startSimulation(setup, time);
    }
    rejectFlawsFromJar(setup.deployment().flaws()); // before any container starts
    RaftKvWorlds realWorlds = new RaftKvWorlds(setup, time);
    if (!world.isRemote()) {
      return realWorlds.startInContainers();
    }
    return world.runsImages() ? realWorlds.startInPods() : realWorlds.startOnMachines();
  }

  @Override
  public boolean runsSideBySide(World world) {
    return !world.needsHosts();
  }

  @Override
  public boolean pipelinesRequests() {
    return true;
  }

  /** Rejects a flaw that is not built in: real servers lack the jar that defines it. */
  private void rejectFlawsFromJar(List<String> ids) throws ClusterFailed {
    RaftRules unused = rules(ids); // refuses flaws that do not go together
    for (String id : ids) {
      if (!Flaws.builtIn().contains(flaw(id))) {
        throw new ClusterFailed(
            "flaw " + id + " comes from a jar, which containers lack; use --in sim");
      }
    }
  }

  private Cluster startSimulation(Setup setup, Time time) throws ClusterFailed {
    boolean checksInvariants = setup.watched();
    return SimCluster.start(
        new RaftKvSimulation(
            setup.nodes(),
            rules(setup.deployment().flaws()),
            tuning(setup, SimSettings.of(setup)),
            allowsFollowerReads(setup),
            checksInvariants ? Optional.of(time::nanos) : Optional.empty()),
        setup,
        time);
  }

  /** Whether clients read from any server, instead of only from the leader. */
  static boolean allowsFollowerReads(Setup setup) {
    return new WorkloadSettings(setup.settings()).readsFromAll();
  }

  private static SimulatedKvSettings tuning(Setup setup, SimSettings settings) {
    boolean hasClockFaults = setup.needsAny(Capability.CLOCK_RATE, Capability.CLOCK_WALL);
    boolean hasFileFaults =
        setup.needsAny(Capability.CRASH_POINT, Capability.DISK_ROT, Capability.DISK_TROUBLE);
    boolean randomizesSettings = setup.deployment().swarm();
    SimulatedKvSettings baseTuning =
        randomizesSettings
            ? SimulatedKvSettings.random(setup.seed(), settings)
            : SimulatedKvSettings.DEFAULT;
    SimulatedKvSettings tuning =
        randomizesSettings && hasFileFaults ? baseTuning.withSmallFiles() : baseTuning;
    // Turn leader leases on for clock faults, so that those have something to break.
    return tuning.withLeases(hasClockFaults || tuning.leases());
  }

  private RaftRules rules(List<String> ids) throws ClusterFailed {
    List<Flaw> planted = new ArrayList<>();
    for (String id : ids) {
      planted.add(flaw(id));
    }
    try {
      return Flaws.planted(planted);
    } catch (IllegalArgumentException e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()));
    }
  }

  private Flaw flaw(String id) throws ClusterFailed {
    return Flaws.byId(id)
        .orElseThrow(() ->
            new ClusterFailed(
                "raft-kv has no flaw %s; it has %s"
                    .formatted(id, String.join(", ", flaws().keySet()))));
  }
}
