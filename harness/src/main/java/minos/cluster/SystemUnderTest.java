package minos.cluster;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.capability.ClientRouting;
import minos.cluster.capability.NodeCounts;
import minos.cluster.capability.PlantableFlaws;
import minos.cluster.capability.RunDefaults;
import minos.cluster.capability.StorePromises;
import minos.cluster.capability.StoreVariants;
import minos.cluster.capability.WorldSupport;
import minos.time.Time;

/**
 * A store that Minos can start and test. Found by {@link java.util.ServiceLoader}.
 *
 * <p>{@link #start} must return only when every node is running, or throw after removing everything
 * that it created.
 */
public interface SystemUnderTest
    extends WorldSupport,
        NodeCounts,
        RunDefaults,
        ClientRouting,
        StorePromises,
        StoreVariants,
        PlantableFlaws {
  /** A description for lists and help, in one sentence. */
  String summary();

  /**
   * The name of the store in reports: that of the user's program, if the user provides and names
   * one.
   */
  default String storeName() {
    return name();
  }

  /** Whether the user must provide the program of its nodes. */
  default boolean needsProgram() {
    return false;
  }

  /**
   * Returns this system with the program of the user, which may change what it supports.
   *
   * @param program words of {@code --program}; empty if the user provides no program
   * @throws IllegalArgumentException with one clear line for the user if it is not a valid program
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
   * @param watched whether it checks its own invariants, if it can
   * @param keep whether to keep the cluster when it is closed
   * @param logs folder for the output of nodes that do not start; empty for none
   * @param progress receives the progress of the start
   * @param settings of the workload, by name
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

    /** Names of the nodes, at least one. */
    public List<String> nodes() {
      return deployment.nodeNames();
    }

    /** A copy with a folder for the output of nodes that do not start. */
    public Setup leavingLogsIn(Path folder) {
      return new Setup(
          run,
          deployment,
          seed,
          workload,
          needs,
          watched,
          keep,
          Optional.of(folder),
          progress,
          settings);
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
