package minos.hunt;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;
import minos.check.Validity;
import minos.check.linear.Linearizability;
import minos.check.online.LinearizabilityMonitor;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.cli.options.ResolvedRun;
import minos.cli.suite.CaseParser;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.StateRequest;
import minos.cluster.SystemUnderTest;
import minos.cluster.UnexpectedReplyException;
import minos.cluster.World;
import minos.fault.FaultRecord;
import minos.generate.Seed;
import minos.raft.RaftRules;
import minos.raft.RaftTimeouts;
import minos.run.BallastLimits;
import minos.run.RunPlan;
import minos.run.RunnableTest;
import minos.run.StoreMemory;
import minos.run.loop.RunAbortedException;
import minos.run.loop.Runner;
import minos.sim.SimCluster;
import minos.suite.SuiteCase;
import minos.suite.SuitePlan;
import minos.suite.file.SuiteParser;
import minos.systems.RaftKv;
import minos.systems.simulated.RaftKvSimulation;
import minos.systems.simulated.SimulatedKvSettings;
import minos.time.Time;

/**
 * The cases of {@code store-gate} on the simulated reference store, with ballast and one memory,
 * until clients see a contradiction.
 */
final class SimulatedGate {
  private static final RaftKv STORE = new RaftKv();
  private static final InstalledExtensions EXTENSIONS = InstalledExtensions.fromClassPath();
  private static final List<Map<String, String>> CASES = readCases();
  private static final RaftTimeouts SLOW =
      RaftTimeouts.ofMillis(/* electionMin= */ 1000, /* heartbeat= */ 150);

  /** The reference store holds only integers. */
  private static final BallastLimits BALLAST =
      new BallastLimits(OptionalInt.of(0), /* supportsDeletes= */ true, Optional.empty());

  /** Ballast takes most of the processor time of its case. */
  private static final int BALLAST_ONE_IN = 4;

  private final RaftRules rules;
  private final boolean isSlow;
  private final Seed seed;
  private final StoreMemory memory = new StoreMemory();
  private long nanos;
  private boolean hasCaught;

  SimulatedGate(RaftRules rules, boolean isSlow, Seed seed) {
    this.rules = rules;
    this.isSlow = isSlow;
    this.seed = seed;
  }

  private static List<Map<String, String>> readCases() {
    SuiteParser parser =
        new SuiteParser(new SuiteParser.Options(CaseParser.optionNames(), Map.of()), file -> "");
    try {
      return SuitePlan.of(
              parser.read("store-gate.yaml", Files.readString(Path.of("suites/store-gate.yaml"))))
          .cases()
          .stream()
          .map(SuiteCase::options)
          .map(SimulatedGate::withResolvedWorkload)
          .filter(it -> STORE.refuses(it.getOrDefault("workload", "")).isEmpty())
          .toList();
    } catch (IOException | SuitePlan.DuplicateCase e) {
      throw new IllegalStateException(e);
    }
  }

  private static Map<String, String> withResolvedWorkload(Map<String, String> options) {
    Map<String, String> resolved = new LinkedHashMap<>(options);
    resolved.replace("workload", "available", "cas-register");
    return resolved;
  }

  /** Returns whether a contradiction has shown; starts no case after the limit. */
  boolean search(Duration limit) throws BadArguments, ClusterFailed {
    for (int at = 0; !hasCaught && nanos < limit.toNanos(); at++) {
      ResolvedRun resolved =
          ResolvedRun.of(ResolvedRun.parse(CASES.get(at % CASES.size())), STORE, EXTENSIONS);
      run(
          new RunnableTest(
              resolved.toTest(World.SIM, seed.child("case " + at).below(Integer.MAX_VALUE)),
              resolved.workload(),
              STORE));
    }
    return hasCaught;
  }

  Duration simulatedTime() {
    return Duration.ofNanos(nanos);
  }

  private void run(RunnableTest run) throws ClusterFailed {
    Time time = run.newEventLoop();
    SystemUnderTest.Setup setup =
        run.setup("gate", /* keep= */ false, /* checksInvariants= */ false);
    SimulatedKvSettings usual = SimulatedKvSettings.DEFAULT;
    SimulatedKvSettings settings =
        new SimulatedKvSettings(
            /* leases= */ true,
            usual.segmentBytes(),
            usual.batchBytes(),
            usual.compaction(),
            usual.sessionExpirySpeedup(),
            usual.slowToApply(),
            usual.serverTimeout(),
            isSlow ? SLOW : RaftTimeouts.DEFAULT);
    LinearizabilityMonitor monitor = LinearizabilityMonitor.ofRun((Linearizability) run.checker());
    try (Cluster cluster =
        SimCluster.start(
            new RaftKvSimulation(
                setup.nodes(), rules, settings, /* readsAnywhere= */ false, Optional.empty()),
            setup,
            time)) {
      AtomicReference<Runner> current = new AtomicReference<>();
      Runner runner =
          new Runner(
              plan(run, cluster),
              cluster,
              time,
              op -> abortIf(monitor.accept(op).isPresent()),
              status -> abortIf(Objects.requireNonNull(current.get()).hasBallastViolation()));
      current.set(runner);
      List<FaultRecord> faults = runner.run().faults();
      hasCaught |= runner.hasBallastViolation();
      memory.addTested(faults);
      memory.addOpeningCoverage(run.test(), faults, Validity.VALID);
    } catch (RunAbortedException | UnexpectedReplyException e) {
      hasCaught = true;
    }
    nanos += time.nanos();
  }

  private static void abortIf(boolean isContradicted) {
    if (isContradicted) {
      throw new RunAbortedException();
    }
  }

  private RunPlan plan(RunnableTest run, Cluster cluster) {
    RunPlan plain =
        run.plan(cluster).withStoreState(BallastLimits.NOT_REQUESTED, memory, run.test());
    if (run.test().seed() % BALLAST_ONE_IN != 0) {
      return plain;
    }
    return new RunPlan(
        plain.operations(),
        plain.clients(),
        plain.faults(),
        plain.loadDuration(),
        plain.timeouts(),
        new RunPlan.BackgroundPlan(
            BALLAST,
            /* clients= */ 1,
            /* forbidsStaleReads= */ true,
            /* awaitsConvergence= */ false,
            StateRequest.NONE,
            new Seed(run.test().seed())));
  }
}
