package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Verdict;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.cluster.capability.ClientRouting;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultTiming;
import minos.generate.Generator;
import minos.generate.Generator.Context;
import minos.generate.Generator.Next;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.history.Columns;
import minos.history.Op;
import minos.run.PartSeeds.Part;
import minos.run.loop.Runner;
import minos.time.VirtualTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("The plan of a test")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class RunPlanTest {
  private static final Context START = new Context(0, 0);

  @Test
  void paces_the_load_where_a_rate_is_asked_for() {
    Next.Invoke paced =
        assertInstanceOf(Next.Invoke.class, plan(100, 1).operations().load().next(START));
    Next.Invoke free =
        assertInstanceOf(Next.Invoke.class, plan(0, 1).operations().load().next(START));

    assertInstanceOf(Next.Wait.class, paced.rest().next(START));
    assertInstanceOf(Next.Invoke.class, free.rest().next(START));
  }

  @Test
  void holds_the_kinds_of_faults_and_the_time_of_its_test() {
    RunPlan plan = plan(100, 1);

    assertEquals(
        List.of("partition", "kill"),
        plan.faults().kinds().stream().map(NamedFaults::name).toList());
    assertEquals(Duration.ofSeconds(20), plan.loadDuration());
    assertEquals(4, plan.clients().concurrency());
  }

  @Test
  void refuses_faults_that_would_do_nothing() {
    Asked small = new Asked(1, 0, 1);

    assertThrows(
        IllegalArgumentException.class,
        () ->
            RunPlan.of(
                small.test(), new Reads(), new FaultSupport(1, Map.of()), new ClientRouting() {}));
  }

  @Test
  void is_the_same_run_for_the_same_seed_only() {
    assertEquals(history(plan(100, 5)), history(plan(100, 5)));
    assertNotEquals(history(plan(100, 5)), history(plan(100, 6)));
  }

  @Test
  void draws_only_the_part_again_that_has_another_seed() {
    minos.run.Test test = new Asked(5, 100, 5).test();

    List<Op> before = history(plan(100, 5));
    List<Op> otherOperations = history(plan(test.with(PartSeeds.NONE.with(Part.OPERATIONS, 6))));
    List<Op> otherFaults = history(plan(test.with(PartSeeds.NONE.with(Part.FAULTS, 6))));

    assertEquals(firstFault(before), firstFault(otherOperations));
    assertNotEquals(firstOperations(before), firstOperations(otherOperations));
    assertEquals(firstOperations(before), firstOperations(otherFaults));
    assertNotEquals(firstFault(before), firstFault(otherFaults));
  }

  private static List<Op> firstOperations(List<Op> history) {
    return history.subList(0, 20);
  }

  private static String firstFault(List<Op> history) {
    Op first = history.stream().filter(Op::isByNemesis).findFirst().orElseThrow();
    return first.time() + " " + first.f() + " " + first.value();
  }

  private static RunPlan plan(minos.run.Test test) {
    return RunPlan.of(test, new Reads(), new FaultSupport(5, Map.of()), new ClientRouting() {});
  }

  private static List<Op> history(RunPlan plan) {
    VirtualTime time = new VirtualTime();
    List<Op> history = new ArrayList<>();
    new Runner(plan, new MapSystem(time, 5), time, history::add, status -> {}).run();
    return history;
  }

  private static RunPlan plan(double rate, long seed) {
    return RunPlan.of(
        new Asked(5, rate, seed).test(),
        new Reads(),
        new FaultSupport(5, Map.of()),
        new ClientRouting() {});
  }

  /** What sets the tests of this class apart. */
  private record Asked(int nodes, double rate, long seed) {
    minos.run.Test test() {
      return new minos.run.Test(
          new Deployment("map", World.SIM, nodes, List.of(), ""),
          new ClientPlan("reads", 4, rate, 2),
          new FaultSelection(List.of("partition", "kill"), Optional.empty(), FaultTiming.DEFAULT),
          Duration.ofSeconds(20),
          seed);
    }
  }

  private static final class Reads implements Workload {
    @Override
    public String name() {
      return "reads";
    }

    @Override
    public String summary() {
      return "Reads and writes.";
    }

    @Override
    public Generator generator(Options options) {
      return SimulatedMapRun.readsAndWrites(new Seed(options.seed()));
    }

    @Override
    public Generator finalGenerator(Options options) {
      return Generators.each(SimulatedMapRun.reads());
    }

    @Override
    public Checker checker(Options options) {
      return new Checker() {
        @Override
        public String name() {
          return "anything goes";
        }

        @Override
        public Verdict check(Columns history, Budget budget) {
          return Verdict.valid(name());
        }
      };
    }
  }
}
