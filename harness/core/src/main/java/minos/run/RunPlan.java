package minos.run;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import minos.check.Checker;
import minos.check.linear.Linearizability;
import minos.check.weaker.StaleReads;
import minos.cluster.StateRequest;
import minos.cluster.capability.ClientRouting;
import minos.fault.FaultSupport;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.run.PartSeeds.Part;

/**
 * Everything that a run will do, derived from a test and its seed.
 *
 * @param loadDuration how long clients send operations, not counting the final reads
 */
public record RunPlan(
    Operations operations,
    Clients clients,
    FaultPlan faults,
    Duration loadDuration,
    RunTimeouts timeouts,
    BackgroundPlan background) {
  private static final double NANOS_PER_SECOND = 1e9;

  private static final int BALLAST_CLIENTS = 4;

  /**
   * The checks outside the history.
   *
   * @param clients number of clients that write ballast (background data)
   * @param forbidsStaleReads whether every stale ballast read is a violation; if false, a read is a
   *     violation only if it is still stale after healing
   * @param awaitsConvergence whether the final reads wait until the nodes agree
   * @param stateRequest how to ask each replica for its state, to compare them
   */
  public record BackgroundPlan(
      BallastLimits ballast,
      int clients,
      boolean forbidsStaleReads,
      boolean awaitsConvergence,
      StateRequest stateRequest,
      Seed seed) {
    public static final BackgroundPlan NONE =
        new BackgroundPlan(
            BallastLimits.NOT_REQUESTED,
            /* clients= */ 0,
            /* forbidsStaleReads= */ false,
            /* awaitsConvergence= */ false,
            StateRequest.NONE,
            new Seed(0));
  }

  /** A copy with the store's ballast limits and the state shared across its runs. */
  public RunPlan withStoreState(BallastLimits ballast, StoreMemory memory, Test test) {
    return new RunPlan(
        operations,
        clients,
        faults.withMemory(memory, test),
        loadDuration,
        timeouts,
        new BackgroundPlan(
            ballast,
            background.clients,
            background.forbidsStaleReads,
            background.awaitsConvergence,
            background.stateRequest,
            background.seed));
  }

  /**
   * The operations of a run.
   *
   * @param load generates the clients' operations; may be endless
   * @param script exact operations with times, which replace the load if present
   * @param finalReads reads after all faults are healed; ends by itself
   * @param nextAttempt what to try after a final read that did not succeed
   * @param countMin a slow store gets a longer load, until so many operations have begun
   * @param changesMin and until it has acknowledged so many changes, unless there is a script
   * @param roundsMin and until a script of faults that repeats has had so many rounds
   */
  public record Operations(
      Generator load,
      Optional<OpScript> script,
      Generator finalReads,
      UnaryOperator<Invocation> nextAttempt,
      boolean hasUniqueValues,
      int countMin,
      int changesMin,
      int roundsMin) {}

  /**
   * How the clients of a run send their operations.
   *
   * @param concurrency number of processes
   * @param pipelineDepth number of processes that share a connection; 1 for no sharing
   * @param surgeFactor the rate multiplier around faults; 1 for a steady load
   * @param areRouted whether the run chooses the node of each operation
   * @param adaptiveLoad how the rate adapts to the store; empty for a fixed rate
   */
  public record Clients(
      int concurrency,
      int pipelineDepth,
      int surgeFactor,
      boolean areRouted,
      Optional<AdaptiveLoad> adaptiveLoad) {}

  /**
   * The settings of a load that adapts to the store's speed.
   *
   * @param rateMax operations per second; 0 for no limit
   * @param rereads whether to reread old objects; true if the load moves on to a new object after a
   *     few writes
   */
  public record AdaptiveLoad(double rateMax, boolean rereads, Seed seed) {}

  /**
   * The plan of a test, with the default time limits.
   *
   * @param support the faults that the system supports
   */
  public static RunPlan of(
      Test test, Workload workload, FaultSupport support, ClientRouting system) {
    WorkloadSettings settings = test.clients().settings();
    RunTimeouts timeouts =
        system
            .profile()
            .clientTimeout()
            .map(RunTimeouts.DEFAULT::withClientTimeout)
            .orElse(RunTimeouts.DEFAULT);
    return new RunPlan(
        operations(test, workload, system.clientsSwitchNodes()),
        new Clients(
            test.clients().concurrency(),
            settings.pipeline(),
            settings.surge(),
            system.clientsSwitchNodes(),
            adaptiveLoad(test)),
        FaultPlan.of(test, support, system.tellsWhoLeads()),
        test.time(),
        test.faults().recoveryLimit().map(timeouts::withRequiredRecovery).orElse(timeouts),
        background(test, workload, system));
  }

  private static BackgroundPlan background(Test test, Workload workload, ClientRouting system) {
    if (!(system instanceof DescribedStore store)) {
      return BackgroundPlan.NONE;
    }
    Checker checker = RunChecker.of(workload, test.workloadOptions());
    return new BackgroundPlan(
        store.ballastLimits(test),
        system.hasCostlyClients() ? 1 : BALLAST_CLIENTS,
        /* forbidsStaleReads= */ checker instanceof Linearizability,
        /* awaitsConvergence= */ checker instanceof StaleReads,
        system.profile().stateRequest(),
        new Seed(test.seed(Part.OPERATIONS)).child("ballast"));
  }

  private static Optional<AdaptiveLoad> adaptiveLoad(Test test) {
    boolean adaptsToStore = test.faults().timing().isDense();
    if (!adaptsToStore) {
      return Optional.empty();
    }
    boolean rereads = test.clients().settings().text(WorkloadSettings.CHANGES_PER_KEY).isPresent();
    Seed seed = new Seed(test.seed(Part.OPERATIONS)).child("rate");
    return Optional.of(new AdaptiveLoad(test.clients().rate(), rereads, seed));
  }

  private static Operations operations(Test test, Workload workload, boolean areRouted) {
    Seed seed = new Seed(test.seed(Part.OPERATIONS));
    Workload.Options options = test.workloadOptions();
    Generator load = load(test, workload, options, seed.child("node"));
    Generator reads = finalReads(test, workload, options);
    double rate = test.clients().rate();
    boolean hasFixedRate = rate > 0 && adaptiveLoad(test).isEmpty();
    boolean readsAtEachNode = areRouted && test.clients().ops().isEmpty();
    return new Operations(
        hasFixedRate
            ? Generators.stagger(seed.child("rate"), Math.round(NANOS_PER_SECOND / rate), load)
            : load,
        test.clients().ops(),
        readsAtEachNode
            ? NodeSwitchingGenerator.atEachNode(test.roles().clientNodes(), reads)
            : reads,
        failedRead -> NodeSwitchingGenerator.routeAnywhere(workload.nextAttempt(failedRead)),
        workload.writesUniqueValues(),
        test.clients().settings().minOperations(),
        test.clients().settings().minChanges(),
        test.clients().settings().minRounds());
  }

  private static Generator load(Test test, Workload workload, Workload.Options options, Seed seed) {
    Generator load = workload.generator(options);
    OptionalInt readsPerNode = options.settings().readsPerNode();
    return readsPerNode.isEmpty()
        ? load
        : new NodeSwitchingGenerator(
            seed, readsPerNode.getAsInt(), test.roles().clientNodes(), load);
  }

  private static Generator finalReads(Test test, Workload workload, Workload.Options options) {
    Optional<OpScript> script = test.clients().ops();
    // A real run that stopped at a violation recorded no final reads, so use the workload's.
    boolean isScripted =
        script.isPresent() && (test.isSimulated() || !script.get().finalOps().isEmpty());
    Generator reads = isScripted ? script.get().finalReads() : workload.finalGenerator(options);
    if (!isScripted && options.settings().readsPerNode().isPresent()) {
      reads = NodeSwitchingGenerator.atEachNode(test.roles().clientNodes(), reads);
    }
    long pauseNanos = workload.pauseBeforeFinalReads().toNanos();
    return pauseNanos == 0 ? reads : Generators.delay(pauseNanos, reads);
  }
}
