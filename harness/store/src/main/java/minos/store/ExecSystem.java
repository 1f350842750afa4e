package minos.store;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.StoreChoices;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.store.description.StoreDescription;
import minos.store.parse.StoreDescriptionParser;
import minos.store.world.StoreWorld;
import minos.time.Time;

/**
 * {@code --system exec}: the base for stores defined by a YAML description. Given a {@code
 * --program}, it creates a {@link DescribedStoreSystem}.
 */
public class ExecSystem implements SystemUnderTest {
  @Override
  public String name() {
    return "exec";
  }

  @Override
  public String summary() {
    return "your store, described in the --program file; in docker if that names an image";
  }

  /** Returns the store that the {@code --program} file describes. */
  @Override
  public SystemUnderTest bringing(List<String> program) {
    if (program.isEmpty()) {
      return this;
    }
    String file = String.join(" ", program);
    try {
      return new DescribedStoreSystem(StoreDescriptionParser.read(Path.of(file)));
    } catch (IOException | InvalidPathException e) {
      throw new IllegalArgumentException(
          "--program "
              + file
              + ": cannot read this file; --system exec needs a store description such as"
              + " docs/programs/store.yaml",
          e);
    }
  }

  @Override
  public boolean clientsSwitchNodes() {
    return true;
  }

  @Override
  public boolean needsProgram() {
    return true;
  }

  /**
   * The default faults. Includes partitions if the store's plain processes can be partitioned. A
   * store that cannot run as processes only needs peers for that. Omits the faults that the store's
   * guarantees exclude.
   */
  @Override
  public Optional<String> faults() {
    boolean canPartition =
        worlds().contains(World.PROCESS)
            ? !lacks(World.PROCESS).containsKey(Capability.PARTITION)
            : hasPeers();
    Stream<String> families =
        canPartition ? Stream.of("partition", "kill", "pause") : Stream.of("kill", "pause");
    String toleratedFamilies =
        families
            .filter(family -> promisesNothingUnder(family).isEmpty())
            .collect(Collectors.joining(","));
    return Optional.of(toleratedFamilies.isEmpty() ? "none" : toleratedFamilies);
  }

  /** How this world injects each kind of fault. */
  @Override
  public Map<Capability, String> means(World world) {
    return StoreWorld.of(world).faultMechanisms();
  }

  @Override
  public Optional<String> unavailable(World world) {
    return StoreWorld.of(world).unavailableReason();
  }

  @Override
  public List<String> removeLeftovers(World world, List<BrokenOff> abandonedRuns)
      throws ClusterFailed {
    return StoreWorld.of(world).removeLeftovers(abandonedRuns);
  }

  /** Ignores the choices: without a description, there are no variables or roles to set. */
  @Override
  public SystemUnderTest choosing(StoreChoices choices) {
    return this;
  }

  /** Defaults to the strongest test: all available faults, on the dense schedule. */
  @Override
  public Map<String, String> defaultOptions() {
    return Map.of("faults", NamedFaults.AVAILABLE, "fault-schedule", SchedulePattern.DENSE.label());
  }

  @Override
  public Set<World> worlds() {
    return StoreWorld.all().stream().map(StoreWorld::world).collect(Collectors.toSet());
  }

  @Override
  public Map<Capability, String> lacks(World world) {
    return lacks(world, /* store= */ Optional.empty());
  }

  static Map<Capability, String> lacks(World world, Optional<StoreDescription> store) {
    Map<Capability, String> missing = StoreWorld.of(world).unavailableFaults(store);
    missing.put(Capability.SPARES, "the store has no spare nodes");
    return missing;
  }

  @Override
  public Cluster start(Setup setup, Time time) throws ClusterFailed {
    throw new ClusterFailed("--system exec needs a store description; add --program FILE");
  }
}
