package minos.run.trust;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import minos.check.Counts;
import minos.check.Verdict;
import minos.cluster.Deployment;
import minos.cluster.ServerExit;
import minos.cluster.StoreEvent;
import minos.cluster.SystemCalls;
import minos.cluster.World;
import minos.fault.Fault;
import minos.fault.FaultExposure;
import minos.fault.FaultRecord;
import minos.fault.FaultSupport;
import minos.fault.FaultValue;
import minos.fault.NamedFaults;
import minos.fault.Situation;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.OpeningCoverage;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.outcome.Outcome;
import minos.run.BackgroundResults;
import minos.run.BackgroundResults.Ballast;
import minos.run.BackgroundResults.Replicas;
import minos.run.Coverage;
import minos.run.Coverage.Successes;
import minos.run.ErrorPathTable;
import minos.run.FaultPlan;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.RunResult;
import minos.run.StoreMemory;
import minos.run.Test;

/** The result of a made-up run, which passes until a test changes a field. */
final class MadeUpRun {
  static final long SECOND = 1_000_000_000;
  static final FaultRecord.StoreAvailability FAILED_OVER = withMajority(true, 5);

  int nodes = 3;
  String selected = "none";
  String unscheduled = "none";
  boolean isUserSelected = true;
  boolean isDense;
  boolean isStopped;
  boolean wasStuck;
  boolean hasMismatch;
  boolean reportsLeader = true;
  long changes = 100;
  OptionalInt leaderChanges = OptionalInt.of(1);
  Coverage.ReadBack readBack = new Coverage.ReadBack(3, 3, Map.of("n1", 3L));
  Ballast ballast = Ballast.NONE;
  Replicas replicas = Replicas.NONE;
  Optional<RunResult.Overload> overload = Optional.empty();
  final Map<String, Counts> counts = new TreeMap<>();
  final Map<StoreEvent.Kind, Long> maintenance = new HashMap<>();
  final Map<Situation, Integer> situations = new HashMap<>();
  final Set<SystemCalls.Spared> spared = new HashSet<>();
  final Map<String, String> persistentErrors = new HashMap<>();
  final Set<String> damaged = new HashSet<>();
  final Set<String> reliable = new HashSet<>();
  final List<String> growth = new ArrayList<>();
  final List<Invocation> missingReads = new ArrayList<>();
  final List<FaultRecord> faults = new ArrayList<>();
  final List<ServerExit> exits = new ArrayList<>();
  final List<Verdict> verdicts = new ArrayList<>();

  MadeUpRun() {
    succeed("read", 100, 100);
    succeed("write", 100, 100);
  }

  void succeed(String f, long ok, long invoked) {
    counts.put(f, new Counts(invoked, ok, invoked - ok, 0));
  }

  void exit(String node, long second, String output) {
    exits.add(
        new ServerExit(
            node,
            node + " exited",
            "exited with code 1",
            OptionalLong.of(second * SECOND),
            output,
            ""));
  }

  static FaultRecord.StoreAvailability withMajority(boolean hasAckedWrite, long lateWrites) {
    return new FaultRecord.StoreAvailability(
        10, 0, /* leavesMajority= */ true, new FaultRecord.Failover(hasAckedWrite, lateWrites));
  }

  void inject(String label) {
    inject(label, FaultExposure.FULL);
  }

  void inject(String label, FaultExposure exposure) {
    inject(label, exposure, FaultRecord.StoreAvailability.NONE);
  }

  /** A fault from second 2 to 5, at n1 unless it is for all nodes. */
  void inject(String label, FaultExposure exposure, FaultRecord.StoreAvailability availability) {
    faults.add(
        new FaultRecord(
            Fault.byLabel(label).orElseThrow(),
            new FaultValue.Nodes(Deployment.nodeNames(label.endsWith("-all") ? nodes : 1)),
            2 * SECOND,
            new FaultRecord.Proof(2 * SECOND, List.of("seen")),
            new FaultRecord.Proof(5 * SECOND, List.of("seen")),
            /* errors= */ List.of(),
            availability,
            exposure));
  }

  FaultSupport support() {
    return new FaultSupport(nodes, Map.of());
  }

  Test test() {
    return Test.of(
        RunDescription.EMPTY
            .with(RunOptions.WORLD, World.SIM)
            .with(RunOptions.SEED, 1L)
            .with(RunOptions.NODES, Map.of("", nodes)));
  }

  private record Schedule(boolean reactsToStore) implements FaultSchedule {
    @Override
    public FaultSchedule.Next next(long nanos) {
      return new FaultSchedule.Next.Done();
    }
  }

  FaultPlan faultPlan() {
    return new FaultPlan(
        NamedFaults.parse(selected, support()),
        new Schedule(isDense),
        /* script= */ Optional.empty(),
        new Seed(1),
        reportsLeader,
        isUserSelected,
        NamedFaults.parse(unscheduled, support()),
        new StoreMemory(),
        OpeningCoverage.NONE);
  }

  /** Only n1 has served clients. */
  RunResult result() {
    var background =
        new BackgroundResults(
            ballast,
            maintenance,
            new SystemCalls.Kinds(0, 0, spared),
            ErrorPathTable.EMPTY,
            situations,
            replicas,
            verdicts);
    Coverage coverage =
        Coverage.of(
            Deployment.nodeNames(nodes),
            Map.of("n1", new Successes(100, changes)),
            leaderChanges,
            readBack,
            background);
    return new RunResult(
        new RunResult.Operations(counts, Map.of(), coverage, hasMismatch),
        faultPlan(),
        faults,
        new RunResult.Servers(
            exits, damaged, reliable, growth, overload, 3 * SECOND, reportsLeader),
        List.of(new RunResult.Span(RunResult.Phase.LOAD, 0, 20 * SECOND)),
        new RunResult.Recovery(
            new RunResult.Reads(3, missingReads, SECOND, Optional.empty(), Map.of()),
            persistentErrors,
            30 * SECOND,
            /* isRequired= */ false,
            /* allNodesExited= */ false,
            wasStuck,
            /* lastLeaderChange= */ Optional.empty()),
        isStopped,
        /* innerFindings= */ List.of());
  }

  Outcome outcome() {
    return RunTrustCheck.check(result());
  }
}
