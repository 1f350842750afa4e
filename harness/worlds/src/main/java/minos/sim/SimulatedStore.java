package minos.sim;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Capabilities;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.time.Time;

/**
 * A store of your own in the simulation. A JUnit test can return one; the {@code minos} command
 * finds a subclass with a public constructor through {@code
 * META-INF/services/minos.cluster.SystemUnderTest}.
 *
 * {@snippet :
 * new SimulatedStore("my-store", setup -> MyServer::new)
 * }
 *
 * <p>By default it runs the register workloads, with all faults that need no support from its code.
 * Override {@link #workloads} and {@link #tolerates} to add workloads and faults, and {@link
 * #tellsWhoLeads} if it implements {@link SimSystem#leads}.
 */
public class SimulatedStore implements SystemUnderTest {
  /** Faults that need the store's support, or that few stores promise to survive. */
  private static final Set<Capability> OPT_IN_FAULTS =
      Set.of(
          Capability.CRASH_POINT,
          Capability.DISK_ROT,
          Capability.WIPE,
          Capability.WIPE_RESTART,
          Capability.MEMBERSHIP,
          Capability.MEMBER_ROLES);

  private final String name;
  private final Code code;

  /** The store's own code: creates a {@link SimSystem} for each run. */
  @FunctionalInterface
  public interface Code {
    SimSystem<?> of(Setup setup) throws ClusterFailed;
  }

  /**
   * Creates a store.
   *
   * @param name the store's name for {@code --system}
   */
  public SimulatedStore(String name, Code code) {
    this.name = name;
    this.code = code;
  }

  /** The supported workloads; the first is the default. */
  protected List<String> workloads() {
    return List.of("register", "cas-register", "read-write");
  }

  /**
   * The optional faults that the store must also survive. The choices are: {@code CRASH_POINT} and
   * {@code DISK_ROT} (see {@link SimSystem#roleOf}); {@code WIPE} and {@code WIPE_RESTART}; {@code
   * MEMBERSHIP} and {@code MEMBER_ROLES} (see {@link SimSystem#members}).
   */
  protected Set<Capability> tolerates() {
    return Set.of();
  }

  /** The faults that are never available in the simulation, each with the reason. */
  public static Map<Capability, String> lacksInSimulation() {
    Map<Capability, String> unavailable =
        Capabilities.allMissingExcept(
            List.of(
                Capabilities.OS_LEVEL, Capabilities.DISKS_AND_CLOCKS, Capabilities.STORE_DEPENDENT),
            "simulated nodes do not support it");
    unavailable.put(Capability.POD_DELETION, "only Kubernetes has pods");
    unavailable.put(Capability.MEMORY, "simulated nodes have no memory limit");
    unavailable.put(
        Capability.HELD_DATA, "simulated nodes have no connections that could hold data");
    return unavailable;
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public String summary() {
    return "a store whose own code runs in the simulation";
  }

  @Override
  public final Set<World> worlds() {
    return Set.of(World.SIM);
  }

  @Override
  public Optional<String> workload() {
    return workloads().stream().findFirst();
  }

  /** Empty if the workload is supported; otherwise the list of the supported ones. */
  @Override
  public Optional<String> refuses(String workload) {
    return workloads().contains(workload)
        ? Optional.empty()
        : Optional.of(String.join(", ", workloads()));
  }

  @Override
  public boolean tellsWhoLeads() {
    return false;
  }

  @Override
  public boolean clientsSwitchNodes() {
    return true;
  }

  @Override
  public final boolean simulatesForeignCode() {
    return true;
  }

  @Override
  public Map<Capability, String> lacks(World world) {
    Map<Capability, String> unavailable = new EnumMap<>(lacksInSimulation());
    for (Capability each :
        List.of(
            Capability.KILL_FOR_GOOD,
            Capability.SPARES,
            Capability.UPGRADE,
            Capability.CUSTOM_FAULTS)) {
      unavailable.put(each, "simulated nodes do not support it");
    }
    OPT_IN_FAULTS.stream()
        .filter(each -> !tolerates().contains(each))
        .forEach(each ->
            unavailable.put(each, "%s does not have %s in tolerates()".formatted(name, each)));
    return unavailable;
  }

  @Override
  public final Cluster start(Setup setup, Time time) throws ClusterFailed {
    return SimCluster.start(code.of(setup), setup, time);
  }
}
