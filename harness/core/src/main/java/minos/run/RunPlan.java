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
 * @param time duration of the load
 */
public record RunPlan(
    Operations operations,
    Clients clients,
    FaultPlan faults,
    Duration time,
    RunTimeouts limits,
    Deep deep) {
  private static final double NANOS_PER_SECOND = 1e9;

  private static final int BALLAST_CLIENTS = 4;

  /**
   * What is tested outside the history.
   *
   * @param clients how many write ballast at the same time
   * @param readsAreCurrent whether an old value of ballast is a violation at once, or only if it
   *     stays
   * @param readsSettle whether the final reads wait until the nodes agree
   */
  public record Deep(
      BallastLimits ballast,
      int clients,
      boolean readsAreCurrent,
      boolean readsSettle,
      StateRequest state,
      Seed seed) {
    public static final Deep NONE =
        new Deep(BallastLimits.OFF, 0, false, false, StateRequest.NONE, new Seed(0));
  }

  /** A copy with the ballast that the store accepts, and with the memory of its other runs. */
  public RunPlan with(BallastLimits ballast, StoreMemory memory) {
    return new RunPlan(
        operations,
        clients,
        faults.with(memory),
        time,
        limits,
        new Deep(
            ballast, deep.clients, deep.readsAreCurrent, deep.readsSettle, deep.state, deep.seed));
  }

  /**
   * @param load of the clients; may be endless
   * @param script exact operations with times, instead of the load; empty for the load
   * @param finalReads reads after all faults are healed; ends by itself
   * @param nextAttempt what to try after a final read that did not succeed
   */
  public record Operations(
      Generator load,
      Optional<OpScript> script,
      Generator finalReads,
      UnaryOperator<Invocation> nextAttempt) {}

  /**
   * @param concurrency number of processes
   * @param pipeline number of processes that share a connection; 1 for none
   * @param surge how many times as high the rate is around faults; 1 for a steady load
   * @param areRouted whether the run chooses the node of each operation
   * @param adaptive how the load follows the store; empty if it has a fixed rate
   */
  public record Clients(
      int concurrency, int pipeline, int surge, boolean areRouted, Optional<Adaptive> adaptive) {}

  /**
   * @param rateMax operations per second; 0 for no limit
   * @param rereads whether objects are left alone after a few changes, so that it pays to read them
   *     again
   */
  public record Adaptive(double rateMax, boolean rereads, Seed seed) {}

  /**
   * The plan of a test, with the default time limits.
   *
   * @param support the faults that the system supports
   */
  public static RunPlan of(
      Test test, Workload workload, FaultSupport support, ClientRouting system) {
    WorkloadSettings settings = test.clients().settings();
    RunTimeouts limits =
        system
            .profile()
            .clientTimeout()
            .map(RunTimeouts.DEFAULT::afterClients)
            .orElse(RunTimeouts.DEFAULT);
    return new RunPlan(
        operations(test, workload, system.clientsSwitchNodes()),
        new Clients(
            test.clients().concurrency(),
            settings.pipeline(),
            settings.surge(),
            system.clientsSwitchNodes(),
            adaptive(test)),
        FaultPlan.of(test, support, system.tellsWhoLeads()),
        test.time(),
        test.faults().recovery().map(limits::promising).orElse(limits),
        deep(test, workload, system));
  }

  private static Deep deep(Test test, Workload workload, ClientRouting system) {
    if (!(system instanceof DescribedStore store)) {
      return Deep.NONE;
    }
    Checker checker = RunChecker.of(workload, test.workloadOptions());
    return new Deep(
        store.ballast(test),
        system.hasCostlyClients() ? 1 : BALLAST_CLIENTS,
        checker instanceof Linearizability,
        checker instanceof StaleReads,
        system.profile().state(),
        new Seed(test.seed(Part.OPERATIONS)).child("ballast"));
  }

  private static Optional<Adaptive> adaptive(Test test) {
    boolean rereads = test.clients().settings().text(WorkloadSettings.CHANGES_PER_KEY).isPresent();
    return Optional.of(
            new Adaptive(
                test.clients().rate(), rereads, new Seed(test.seed(Part.OPERATIONS)).child("rate")))
        .filter(any -> test.faults().timing().isDense());
  }

  private static Operations operations(Test test, Workload workload, boolean areRouted) {
    Seed seed = new Seed(test.seed(Part.OPERATIONS));
    Workload.Options options = test.workloadOptions();
    Generator load = load(test, workload, options, seed.child("node"));
    Generator reads = finalReads(test, workload, options);
    double rate = test.clients().rate();
    return new Operations(
        rate > 0 && adaptive(test).isEmpty()
            ? Generators.stagger(seed.child("rate"), Math.round(NANOS_PER_SECOND / rate), load)
            : load,
        test.clients().ops(),
        areRouted && test.clients().ops().isEmpty()
            ? NodeSwitches.atEachNode(test.roles().clientNodes(), reads)
            : reads,
        tried -> NodeSwitches.anywhere(workload.nextAttempt(tried)));
  }

  private static Generator load(Test test, Workload workload, Workload.Options options, Seed seed) {
    Generator load = workload.generator(options);
    OptionalInt reads = options.settings().readsPerNode();
    return reads.isEmpty()
        ? load
        : new NodeSwitches(seed, reads.getAsInt(), test.roles().clientNodes(), load);
  }

  private static Generator finalReads(Test test, Workload workload, Workload.Options options) {
    Generator reads =
        test.clients()
            .ops()
            // A real run that was cut at its violation has none, but must be read back if it
            // passes.
            .filter(script -> test.isSimulated() || !script.finals().isEmpty())
            .map(OpScript::finalReads)
            .orElseGet(() -> {
              Generator once = workload.finalGenerator(options);
              return options.settings().readsPerNode().isEmpty()
                  ? once
                  : NodeSwitches.atEachNode(test.roles().clientNodes(), once);
            });
    long pause = workload.pauseBeforeFinalReads().toNanos();
    return pause == 0 ? reads : Generators.delay(pause, reads);
  }
}
