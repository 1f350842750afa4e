package minos.cluster;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import minos.cluster.capability.ClientRouting;
import minos.cluster.capability.PlantableFlaws;
import minos.cluster.capability.StoreVariants;
import minos.time.Time;

/**
 * A store that Minos can start and test. Found by {@link java.util.ServiceLoader}.
 *
 * <p>{@link #start} must return only when every node is running, or throw after removing everything
 * that it created.
 */
public interface SystemUnderTest extends ClientRouting, StoreVariants, PlantableFlaws {
  /** The name that users select the system by: {@code raft-kv}, {@code etcd}. */
  String name();

  Set<World> worlds();

  /** Whether a run only connects to existing servers, which outlive it. */
  default boolean isAttached() {
    return false;
  }

  /**
   * Why the system cannot currently run in a world, and what to do about it, in one line; empty if
   * it can. Called only for {@link #worlds()}; takes at most seconds and starts nothing.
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
   * The capabilities currently missing in a world, each with a one-line reason, such as a missing
   * kernel module or permission. Faults that need them are rejected before anything starts. Called
   * only if the system is available; takes at most seconds.
   */
  default Map<Capability, String> lacks(World world) {
    return Capabilities.missingByDefault(name());
  }

  /**
   * How faults are injected in a world, by capability, if there are several ways. Called only if
   * the system is available.
   */
  default Map<Capability, String> means(World world) {
    return Map.of();
  }

  /** The faults that the store defines itself, by name, with one sentence each; usually none. */
  default Map<String, String> customFaults() {
    return Map.of();
  }

  /**
   * Removes the leftovers of killed runs, identified by their labels, and nothing else.
   *
   * @param broken abandoned runs with active faults; their kept clusters are healed
   * @return the actions taken, one line each
   * @throws ClusterFailed if something could not be removed
   */
  default List<String> removeLeftovers(World world, List<BrokenOff> broken) throws ClusterFailed {
    return List.of();
  }

  /**
   * Whether the nodes form a cluster. If not, each node is a store of its own, and only one is
   * started by default.
   */
  default boolean hasPeers() {
    return true;
  }

  /**
   * Whether the store is known to need a majority quorum, so that 2n nodes tolerate no more
   * failures than 2n - 1.
   */
  default boolean needsMajority() {
    return false;
  }

  /** The number in the name of the first node: 1 for {@code n1}. */
  default int firstNode() {
    return 1;
  }

  /** The smallest number of nodes with which the store starts. */
  default int minNodes() {
    return 1;
  }

  /** The node count, if the user's program fixes it; empty if any count works. */
  default OptionalInt definedNodes() {
    return OptionalInt.empty();
  }

  /**
   * The default {@code --faults} of a system that need not tolerate the usual faults; empty for the
   * global default.
   */
  default Optional<String> faults() {
    return Optional.empty();
  }

  /**
   * Defaults of further options of {@code minos run}, by name without dashes. Anything that the
   * user chooses takes precedence.
   */
  default Map<String, String> defaultOptions() {
    return Map.of();
  }

  /** The default {@code --workload}; empty for the global default. */
  default Optional<String> workload() {
    return Optional.empty();
  }

  /**
   * Checks whether the system supports a workload.
   *
   * @return empty if it does; otherwise the supported workloads, for the user
   */
  default Optional<String> refuses(String workload) {
    return Optional.empty();
  }

  /**
   * The isolation level that the system promises for transactions, such as {@code serializable};
   * empty for strictly serializable.
   */
  default Optional<String> isolation() {
    return Optional.empty();
  }

  /**
   * Replacement checks for a workload, in {@code --checks} syntax, if the store has weaker
   * guarantees; usually empty.
   */
  default Optional<String> promisedChecks(String workload) {
    return Optional.empty();
  }

  /**
   * Why the store promises nothing under a family of faults, such as {@code kill}; usually empty.
   * Suites skip such cases, but users may still ask for them.
   */
  default Optional<String> promisesNothingUnder(String family) {
    return Optional.empty();
  }

  /**
   * Whether its simulated nodes run code that is not part of Minos. Then each run checks their
   * invariants, and Minos runs a seed twice to see that the code is deterministic.
   */
  default boolean simulatesForeignCode() {
    return false;
  }

  /** The known bug that explains a violation; empty if it is not known. */
  default Optional<KnownBug> explain(ObservedViolation violation) {
    return Optional.empty();
  }

  /** A description for lists and help, in one sentence. */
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
   * Returns this system with other values of its variables, or other numbers of nodes in its roles.
   *
   * @throws IllegalArgumentException with one clear line for the user if it has no such variable or
   *     role
   */
  default SystemUnderTest choosing(StoreChoices choices) {
    if (!choices.variables().isEmpty()) {
      throw new IllegalArgumentException("--var: " + name() + " has no variables; drop --var");
    }
    if (!Set.of("").containsAll(choices.counts().keySet())) {
      throw new IllegalArgumentException("--nodes: " + name() + " has no roles; give one number");
    }
    return this;
  }

  /** The passwords and tokens of the store, which are masked in everything that a run writes. */
  default Secrets secrets() {
    return Secrets.NONE;
  }

  /**
   * Starts a cluster.
   *
   * @throws ClusterFailed with one clear line for the user
   */
  Cluster start(Setup setup, Time time) throws ClusterFailed;

  /**
   * Everything that is needed to start a cluster.
   *
   * @param run name of the run; part of every name and label outside this process
   * @param seed random seed
   * @param workload name of the workload; empty if unknown
   * @param needs capabilities that the faults of the run need; others need not be prepared
   * @param watched whether the system checks its own invariants, if it can
   * @param keep whether to keep the cluster when it is closed
   * @param logs folder for the output of nodes that do not start; empty for none
   * @param progress receives the progress of the start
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

    /** Creates a setup without settings of the workload. */
    public Setup(
        String run,
        Deployment deployment,
        long seed,
        String workload,
        Set<Capability> needs,
        boolean watched,
        boolean keep,
        Optional<Path> logs,
        StartProgress progress) {
      this(run, deployment, seed, workload, needs, watched, keep, logs, progress, Map.of());
    }

    /** Creates a setup without a progress listener. */
    public Setup(
        String run,
        Deployment deployment,
        long seed,
        String workload,
        Set<Capability> needs,
        boolean watched,
        boolean keep,
        Optional<Path> logs) {
      this(run, deployment, seed, workload, needs, watched, keep, logs, StartProgress.NONE);
    }

    /** Creates a setup for any workload, without faults that need preparation. */
    public Setup(String run, Deployment deployment, long seed) {
      this(run, deployment, seed, "", Set.of(), false, false, Optional.empty());
    }

    /** The node names; never empty. */
    public List<String> nodes() {
      return deployment.nodeNames();
    }

    /** A copy with a folder for the output of nodes that do not start. */
    public Setup leavingLogsIn(Path folder) {
      Optional<Path> other = Optional.of(folder);
      return new Setup(
          run, deployment, seed, workload, needs, watched, keep, other, progress, settings);
    }

    /** A copy with a progress listener. */
    public Setup telling(StartProgress listener) {
      return new Setup(
          run, deployment, seed, workload, needs, watched, keep, logs, listener, settings);
    }

    /** Whether the faults of the run need any of these capabilities. */
    public boolean needsAny(Capability... some) {
      return Arrays.stream(some).anyMatch(needs::contains);
    }
  }
}
