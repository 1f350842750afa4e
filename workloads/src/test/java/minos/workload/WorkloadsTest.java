package minos.workload;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cli.InstalledExtensions;
import minos.cluster.Cluster;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.cluster.capability.ClientRouting;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.FaultTiming;
import minos.history.History;
import minos.history.Op;
import minos.run.ClientPlan;
import minos.run.Coverage;
import minos.run.FaultSelection;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.run.Workload;
import minos.run.loop.Runner;
import minos.run.trust.RunTrustCheck;
import minos.systems.RaftKv;
import minos.time.VirtualTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Each workload, on the reference in the simulation")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WorkloadsTest {
  private static final int NODES = 5;

  static List<Workload> all() {
    return InstalledExtensions.fromClassPath().workloads().stream()
        .filter(workload -> new RaftKv().refuses(workload.name()).isEmpty())
        .sorted(Comparator.comparing(Workload::name))
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("names")
  @Tag("computing")
  void finds_nothing_wrong_with_the_rules_of_the_paper(String name) throws Exception {
    for (long seed : new long[] {1, 2}) {
      Run run = run(named(name), List.of(), seed);

      assertEquals(
          Verdict.valid("run"),
          withoutParts(RunTrustCheck.check(run.result).runVerdict()),
          "seed " + seed);
      assertEquals(List.of(), run.verdict.reasons(), "seed " + seed);
      assertEquals(Validity.VALID, run.verdict.validity(), "seed " + seed);
      assertTrue(run.result.totalCounts().ok() > 300, () -> run.result.totalCounts().toString());
      Coverage.ReadBack read = run.result.operations().coverage().readBack();
      // The state of a lock without tokens cannot be read.
      assertEquals(name.equals("mutex") ? 0 : read.changed(), read.readAtAnyNode(), "seed " + seed);
    }
  }

  @ParameterizedTest(name = "{0} by {1}")
  @CsvSource({
    "register, CL01",
    "cas-register, CL01",
    "key-value, CL01",
    "set, RP01",
    "counter, CL01",
    "queue, CL01",
    "list-append, CL01",
    "lock, CL01",
    "mixed, CL09",
    "mixed, CL10"
  })
  @Tag("computing")
  void catches_a_flaw_within_twenty_seeds(String name, String flaw) throws Exception {
    List<Long> seeds = new ArrayList<>();
    for (long seed : LongStream.rangeClosed(1, 20).toArray()) {
      if (run(named(name), List.of(flaw), seed).verdict.validity() == Validity.INVALID) {
        seeds.add(seed);
        break;
      }
    }

    assertEquals(1, seeds.size());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("names")
  @Tag("computing")
  void does_the_same_again_from_the_same_seed(String name) throws Exception {
    assertEquals(run(named(name), List.of(), 3).history, run(named(name), List.of(), 3).history);
  }

  @Test
  void shows_clients_the_same_when_the_faults_of_a_run_are_injected_again() throws Exception {
    Run first = run(ObjectWorkloads.REGISTER, List.of(), 4);
    List<FaultScript.Entry> entries =
        first.result.faults().stream()
            .map(fault ->
                new FaultScript.Entry(
                    new Fault.Resolved(fault.fault().unresolved(), requireNonNull(fault.value())),
                    fault.requestedNanos(),
                    OptionalLong.of(requireNonNull(fault.healedNanos()))))
            .toList();

    Run again =
        run(
            ObjectWorkloads.REGISTER,
            List.of(),
            4,
            Optional.of(new FaultScript("faults.json", entries)));

    assertEquals(first.ofClients(), again.ofClients());
    assertEquals(first.result.faults().size(), again.result.faults().size());
    assertTrue(entries.size() >= 3, entries::toString);
  }

  static Stream<String> names() {
    return all().stream().map(Workload::name);
  }

  private static Workload named(String name) {
    return all().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
  }

  private static Verdict withoutParts(Verdict verdict) {
    return new Verdict(verdict.validity(), verdict.checker(), verdict.reasons(), List.of());
  }

  private record Run(RunResult result, List<Op> history, Verdict verdict) {
    /** Without their numbers, which count what the nemesis does, too. */
    List<String> ofClients() {
      return history.stream()
          .filter(op -> !op.isByNemesis())
          .map(op -> op.time() + " " + op.process() + " " + op.type() + op.f() + op.value())
          .toList();
    }
  }

  private static Run run(Workload workload, List<String> flaws, long seed) throws Exception {
    return run(workload, flaws, seed, Optional.empty());
  }

  private static Run run(
      Workload workload, List<String> flaws, long seed, Optional<FaultScript> script)
      throws Exception {
    minos.run.Test test =
        new minos.run.Test(
            new Deployment("raft-kv", World.SIM, NODES, flaws, ""),
            new ClientPlan(workload.name(), 10, 100, 5),
            new FaultSelection(List.of("partition", "kill", "pause"), script, FaultTiming.DEFAULT),
            Duration.ofSeconds(20),
            seed);
    SystemUnderTest.Setup setup = new SystemUnderTest.Setup("workloads", test.deployment(), seed);
    VirtualTime time = new VirtualTime();
    List<Op> history = new ArrayList<>();
    try (Cluster cluster = new RaftKv().start(setup, time)) {
      RunResult result =
          new Runner(
                  RunPlan.of(test, workload, new FaultSupport(5, Map.of()), new ClientRouting() {}),
                  cluster,
                  time,
                  history::add,
                  status -> {})
              .run();
      Workload.Options options = new Workload.Options(5, 10, seed);
      Budget budget = new Budget(Duration.ofMinutes(1), System::nanoTime);
      return new Run(
          result, history, workload.checker(options).check(new History(history), budget));
    }
  }
}
