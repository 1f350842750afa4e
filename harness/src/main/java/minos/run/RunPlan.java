package minos.run;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import minos.cluster.capability.ClientRouting;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.FaultScript;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.run.PartSeeds.Part;

/**
 * Everything that a run will do, derived from a test and its seed.
 *
 * @param load operations of the clients; may be endless
 * @param script exact operations with times, instead of the load; empty for the load
 * @param finalReads reads after all faults are healed; ends by itself
 * @param nextAttempt what to try after a final read that did not succeed
 * @param kinds selected faults; empty for none
 * @param faults schedule of the nemesis
 * @param faultScript source of the schedule; empty if it is random
 * @param concurrency number of processes
 * @param pipeline number of processes that share a connection; 1 for none
 * @param surge how many times as high the rate is around faults; 1 for a steady load
 * @param time duration of the load
 * @param seed for the targets of faults
 * @param routesClients whether the run chooses the node of each operation
 * @param tellsWhoLeads whether faults can be aimed at the leader
 */
public record RunPlan(
    Generator load,
    Optional<OpScript> script,
    Generator finalReads,
    UnaryOperator<Invocation> nextAttempt,
    List<NamedFaults> kinds,
    FaultSchedule faults,
    Optional<FaultScript> faultScript,
    int concurrency,
    int pipeline,
    int surge,
    Duration time,
    Seed seed,
    RunTimeouts limits,
    boolean routesClients,
    boolean tellsWhoLeads) {

  private static final double NANOS_PER_SECOND = 1e9;

  /** Creates a plan that replays neither operations nor faults. */
  public RunPlan(
      Generator load,
      Generator finalReads,
      List<NamedFaults> kinds,
      FaultSchedule faults,
      int concurrency,
      Duration time,
      Seed seed,
      RunTimeouts limits) {
    this(
        load,
        Optional.empty(),
        finalReads,
        UnaryOperator.identity(),
        kinds,
        faults,
        Optional.empty(),
        concurrency,
        1,
        1,
        time,
        seed,
        limits,
        false,
        true);
  }

  /**
   * The plan of a test, with the default time limits.
   *
   * @param support the faults that the system supports
   */
  public static RunPlan of(Test test, Workload workload, FaultSupport support) {
    Seed operations = new Seed(test.seed(Part.OPERATIONS));
    Seed faults = new Seed(test.seed(Part.FAULTS));
    Workload.Options options = test.workloadOptions();
    Generator load = load(test, workload, options, operations.child("node"));
    List<NamedFaults> kinds = kinds(test, support);
    return new RunPlan(
        test.clients().rate() > 0
            ? Generators.stagger(
                operations.child("rate"),
                Math.round(NANOS_PER_SECOND / test.clients().rate()),
                load)
            : load,
        test.clients().ops(),
        finalReads(test, workload, options),
        tried -> NodeSwitches.anywhere(workload.nextAttempt(tried)),
        kinds,
        test.faults()
            .script()
            .map(FaultScript::schedule)
            .orElseGet(() ->
                test.faults()
                    .timing()
                    .schedule(kinds, test.nodeNames(), test.time(), faults.child("faults"))),
        test.faults().script(),
        test.clients().concurrency(),
        test.clients().settings().pipeline(),
        test.clients().settings().surge(),
        test.time(),
        faults.child("nemesis"),
        test.faults().recovery().map(RunTimeouts.DEFAULT::promising).orElse(RunTimeouts.DEFAULT),
        false,
        true);
  }

  /**
   * A copy for what the clients of a system can do, and for what it tells about its leader.
   *
   * @param test the one of this plan
   */
  public RunPlan adaptedTo(ClientRouting system, Test test) {
    boolean routes = system.clientsSwitchNodes();
    return new RunPlan(
        load,
        script,
        routes && script.isEmpty()
            ? NodeSwitches.atEachNode(test.nodeNames(), finalReads)
            : finalReads,
        nextAttempt,
        system.tellsWhoLeads()
            ? kinds
            : kinds.stream().map(NamedFaults::withoutLeader).distinct().toList(),
        faults,
        faultScript,
        concurrency,
        pipeline,
        surge,
        time,
        seed,
        limits,
        routes,
        system.tellsWhoLeads());
  }

  private static Generator load(Test test, Workload workload, Workload.Options options, Seed seed) {
    Generator load = workload.generator(options);
    OptionalInt reads = options.settings().readsPerNode();
    return reads.isEmpty()
        ? load
        : new NodeSwitches(seed, reads.getAsInt(), test.nodeNames(), load);
  }

  private static Generator finalReads(Test test, Workload workload, Workload.Options options) {
    Generator reads =
        test.clients()
            .ops()
            .map(OpScript::finalReads)
            .orElseGet(() -> {
              Generator once = workload.finalGenerator(options);
              return options.settings().readsPerNode().isEmpty()
                  ? once
                  : NodeSwitches.atEachNode(test.nodeNames(), once);
            });
    long pause = workload.pauseBeforeFinalReads().toNanos();
    return pause == 0 ? reads : Generators.delay(pause, reads);
  }

  static List<NamedFaults> kinds(Test test, FaultSupport support) {
    return test.faults()
        .script()
        .map(FaultScript::kinds)
        .orElseGet(() ->
            test.faults()
                .timing()
                .pattern()
                .used(NamedFaults.of(test.faults().kinds(), support), support.nodes()));
  }
}
