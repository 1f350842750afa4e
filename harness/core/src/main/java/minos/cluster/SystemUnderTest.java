package minos.cluster;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import minos.cluster.capability.ClientRouting;
import minos.cluster.capability.ClusterShape;
import minos.cluster.capability.PlantableFlaws;
import minos.cluster.capability.RunDefaults;
import minos.cluster.capability.StorePromises;
import minos.cluster.capability.StoreVariants;
import minos.time.Time;

/**
 * A store that Minos can start and test. Found by {@link java.util.ServiceLoader}.
 *
 * <p>{@link #start} must return only when every node is running, or throw after removing everything
 * that it created.
 */
public interface SystemUnderTest
    extends ClusterShape, StorePromises, RunDefaults, ClientRouting, StoreVariants, PlantableFlaws {
  /** The name that users select the system by: {@code raft-kv}, {@code etcd}. */
  String name();

  Set<World> worlds();

  /** Whether a run only connects to existing servers, which outlive it. */
  default boolean isAttached() {
    return false;
  }

  /**
   * A one-line reason and remedy if the system cannot run in this world now. Called only for {@link
   * #worlds()}. Must return within seconds and start nothing.
   */
  default Optional<String> unavailable(World world) {
    return Optional.empty();
  }

  /**
   * Whether several clusters of the system can run on one machine at the same time; fixed ports
   * prevent this.
   */
  default boolean runsSideBySide(World world) {
    return true;
  }

  /**
   * The capabilities missing in a world, each with a one-line reason such as a missing kernel
   * module or permission. Faults that need them are rejected up front. Called only if the system is
   * available; must return within seconds.
   */
  default Map<Capability, String> lacks(World world) {
    return Capabilities.missingByDefault(name());
  }

  /**
   * By what means faults are injected in a world, for each capability that has several mechanisms.
   * Called only if the system is available.
   */
  default Map<Capability, String> means(World world) {
    return Map.of();
  }

  /** The faults that the store defines itself, by name, with one sentence each; usually none. */
  default Map<String, String> customFaults() {
    return Map.of();
  }

  /**
   * Removes what killed runs left behind; touches only resources that Minos has labeled.
   *
   * @param killedRuns runs that were killed while faults were active; if the user kept their
   *     clusters, these are healed instead of removed
   * @return the actions taken, one line each
   * @throws ClusterFailed if something could not be removed
   */
  default List<String> removeLeftovers(World world, List<BrokenOff> killedRuns)
      throws ClusterFailed {
    return List.of();
  }

  /**
   * Whether the simulated nodes run user code. If so, Minos checks their invariants, and runs a
   * seed twice to verify determinism.
   */
  default boolean simulatesForeignCode() {
    return false;
  }

  /** The known bug that explains a violation; empty if it is not known. */
  default Optional<KnownBug> explain(ObservedViolation violation) {
    return Optional.empty();
  }

  /** A description of the system for lists and help, in one sentence. */
  String summary();

  /** The store's name in reports. A user-provided program may supply its own name. */
  default String storeName() {
    return name();
  }

  /** Whether the user must provide the program of its nodes. */
  default boolean needsProgram() {
    return false;
  }

  /**
   * Returns this system with the user's program, which may change what the system supports.
   *
   * @param program the command line from {@code --program}; empty if the user provides no program
   * @throws IllegalArgumentException with one clear line for the user if the program is not valid
   */
  default SystemUnderTest bringing(List<String> program) {
    return this;
  }

  /**
   * Returns this system with different variables or node counts.
   *
   * @throws IllegalArgumentException with a one-line message if a variable or role is unknown
   */
  default SystemUnderTest choosing(StoreChoices choices) {
    if (!choices.variables().isEmpty()) {
      throw new IllegalArgumentException("--var: " + name() + " has no variables; drop --var");
    }
    boolean namesRole = choices.nodeCounts().keySet().stream().anyMatch(role -> !role.isEmpty());
    if (namesRole) {
      throw new IllegalArgumentException("--nodes: " + name() + " has no roles; give one number");
    }
    return this;
  }

  /**
   * Starts a cluster.
   *
   * @throws ClusterFailed with one clear line for the user
   */
  Cluster start(Setup setup, Time time) throws ClusterFailed;

  /**
   * Everything needed to start a cluster.
   *
   * @param run the run's name, used to name and label external resources
   * @param seed random seed
   * @param workload name of the workload; empty if unknown
   * @param needs the capabilities to prepare for the run's faults
   * @param watched whether the system should check its own invariants
   * @param keep whether the cluster keeps running after close
   * @param logs folder for the output of nodes that fail to start; empty for none
   * @param progress receives startup progress
   * @param settings the workload's settings, by name
   */
  record Setup(
      String run,
      Deployment deployment,
      long seed,
      String workload,
      Set<Capability> needs,
      boolean watched,
      boolean keep,
      Optional<Path> logs,
      StartProgress progress,
      Map<String, String> settings) {

    /** Creates a setup for any workload, without faults that need preparation. */
    public Setup(String run, Deployment deployment, long seed) {
      this(run, deployment, seed, /* workload= */ "");
    }

    public Setup(String run, Deployment deployment, long seed, String workload) {
      this(
          run,
          deployment,
          seed,
          workload,
          /* needs= */ Set.of(),
          /* watched= */ false,
          /* keep= */ false,
          /* logs= */ Optional.empty(),
          StartProgress.NONE,
          /* settings= */ Map.of());
    }

    /** The node names; never empty. */
    public List<String> nodes() {
      return deployment.nodeNames();
    }

    /** A copy with a folder for the output of nodes that do not start. */
    public Setup leavingLogsIn(Path folder) {
      Optional<Path> newLogs = Optional.of(folder);
      return new Setup(
          run, deployment, seed, workload, needs, watched, keep, newLogs, progress, settings);
    }

    /** A copy with a progress listener. */
    public Setup telling(StartProgress listener) {
      return new Setup(
          run, deployment, seed, workload, needs, watched, keep, logs, listener, settings);
    }

    /** A copy that prepares none of these capabilities. */
    public Setup notNeeding(Set<Capability> capabilities) {
      Set<Capability> rest = new TreeSet<>(needs);
      rest.removeAll(capabilities);
      return new Setup(
          run, deployment, seed, workload, rest, watched, keep, logs, progress, settings);
    }

    /** Whether the faults of the run need any of these capabilities. */
    public boolean needsAny(Capability... capabilities) {
      return Arrays.stream(capabilities).anyMatch(needs::contains);
    }
  }
}
