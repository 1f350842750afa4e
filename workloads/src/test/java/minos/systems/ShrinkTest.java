package minos.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.fault.schedule.FaultTiming;
import minos.history.History;
import minos.hunt.BugDetector;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.Signature;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.loop.SimulatedRun;
import minos.run.series.TestRunner;
import minos.shrink.FailureReproducer;
import minos.shrink.RecordedSchedules;
import minos.shrink.RunSchedule;
import minos.shrink.Shrinker;
import minos.shrink.SimulatedTrials;
import minos.shrink.WantedBug;
import minos.workload.ObjectWorkloads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A run of the reference that fails")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class ShrinkTest {
  private static final RaftKv SYSTEM = new RaftKv();

  /** Enough, and the same on every machine. */
  private static final int TRIALS = 1_500;

  @Test
  void happens_again_op_by_op_from_its_schedule() throws Exception {
    minos.run.Test test = test("RD01", 4);
    SimulatedRun first = run(test);

    RunSchedule schedule =
        RecordedSchedules.extract(test, new History(first.history()), first.faults(), true);
    SimulatedRun again = run(schedule.toTest(test));

    assertEquals(client(first), client(again));
  }

  @ParameterizedTest
  @CsvSource("SM01, 1")
  void shrinks_to_a_handful_of_operations_and_faults(String flaw, long seed) throws Exception {
    minos.run.Test test = test(flaw, seed);
    SimulatedRun run = run(test);
    FailureReproducer.Reproduction found =
        FailureReproducer.reproduce(
                test,
                new History(run.history()),
                run.faults(),
                ObjectWorkloads.REGISTER,
                SYSTEM,
                () -> false)
            .orElseThrow();
    assertEquals(BugDetector.HISTORY, found.reproducer().detector());
    AtomicInteger trials = new AtomicInteger();
    TestRunner runner = new TestRunner(1);

    RunSchedule least =
        new Shrinker(
                found.schedule(),
                new SimulatedTrials(
                    it -> {
                      if (trials.incrementAndGet() >= TRIALS) {
                        runner.stop();
                      }
                      return found.reproducer().test(it);
                    },
                    runner),
                true,
                false,
                (what, before, after, runs) -> {})
            .run();

    assertTrue(found.reproducer().test(least), least::toString);
    assertTrue(least.operationCount() <= 10, least::toString);
    assertTrue(least.faults().size() <= 5, least::toString);
  }

  @ParameterizedTest
  @CsvSource({"RD01, 4", "RP01, 4"})
  @Tag("nightly")
  void shrinks_as_far_with_other_flaws(String flaw, long seed) throws Exception {
    shrinks_to_a_handful_of_operations_and_faults(flaw, seed);
  }

  @Test
  void with_another_contradiction_is_the_same_bug_unless_that_belongs_elsewhere() throws Exception {
    minos.run.Test test = test("SM01", 1);
    SimulatedRun run = run(test);
    RunSchedule schedule =
        RecordedSchedules.extract(test, new History(run.history()), run.faults(), true);
    Finding wanted =
        Finding.of(RunCheck.HISTORY, true, List.of("A cycle."))
            .with(new Signature("G0", List.of()), Finding.Evidence.of(Optional.empty()));
    Function<Boolean, FailureReproducer> reproducer =
        belongsElsewhere ->
            new FailureReproducer(
                test,
                ObjectWorkloads.REGISTER,
                SYSTEM,
                BugDetector.HISTORY,
                Optional.of(new WantedBug(wanted, any -> belongsElsewhere)),
                new TreeMap<>(),
                () -> false);
    FailureReproducer failing = reproducer.apply(true);

    assertTrue(reproducer.apply(false).test(schedule));
    assertFalse(failing.test(schedule));
    assertEquals(
        Set.of("contradiction cbcc9ee2: a value out of nowhere"), failing.otherFailures().keySet());
  }

  @Test
  void that_is_of_the_rules_of_the_paper_does_not_fail() throws Exception {
    minos.run.Test test = test("", 4);
    SimulatedRun run = run(test);

    assertEquals(
        Optional.empty(),
        FailureReproducer.reproduce(
            test,
            new History(run.history()),
            run.faults(),
            ObjectWorkloads.REGISTER,
            SYSTEM,
            () -> false));
  }

  private static minos.run.Test test(String flaw, long seed) {
    return new minos.run.Test(
        new Deployment("raft-kv", World.SIM, 5, flaw.isEmpty() ? List.of() : List.of(flaw), ""),
        new ClientPlan("register", 10, 100, 5),
        new FaultSelection(
            List.of("partition", "kill", "pause"), Optional.empty(), FaultTiming.DEFAULT),
        Duration.ofSeconds(30),
        seed);
  }

  private static SimulatedRun run(minos.run.Test test) throws ClusterFailed {
    return SimulatedRun.execute(test, ObjectWorkloads.REGISTER, SYSTEM);
  }

  /** What clients did in the first twenty seconds; numbers count the lines of faults, too. */
  private static List<String> client(SimulatedRun run) {
    return run.history().stream()
        .filter(op -> !op.isByNemesis() && op.time() < Duration.ofSeconds(20).toNanos())
        .map(op ->
            List.of(op.time(), op.process(), op.type(), op.f(), String.valueOf(op.value()))
                .toString())
        .toList();
  }
}
