package minos.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import minos.cluster.Deployment;
import minos.cluster.Mishap;
import minos.cluster.World;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultValue;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.FaultTiming;
import minos.history.History;
import minos.history.Op;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.series.TestRunner;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Shrinking a schedule")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ShrinkerTest {
  private static final long SECOND = 1_000_000_000;
  private static final RunSchedule WHOLE = whole();

  private final List<String> steps = new ArrayList<>();

  @Test
  void keeps_what_the_failure_needs_and_nothing_else() {
    RunSchedule least = shrink(it -> writes(it, 17) && reads(it, 1) && kills(it));

    assertEquals(2, least.operationCount());
    assertEquals(List.of(1L), least.keys());
    assertEquals(1, least.faults().size());
    assertEquals(1, least.nodeCount());
    assertEquals(1, least.clientCount());
    assertTrue(least.endNanos() < SECOND, () -> least.endNanos() + " ns");
  }

  @Test
  void says_what_each_step_left_out() {
    shrink(it -> writes(it, 17));

    assertEquals("time: 60 to 9", steps.getFirst());
    assertTrue(steps.contains("operations: 2 to 1"), steps::toString);
  }

  @Test
  void begins_with_a_few_seconds_that_fail_by_themselves() {
    List<RunSchedule> failed = new ArrayList<>();

    shrink(it -> writes(it, 21) && cuts(it) && failed.add(it));

    RunSchedule first = failed.getFirst();
    assertEquals(4 * SECOND, first.endNanos());
    assertEquals(
        List.of(SECOND), first.faults().stream().map(FaultScript.Entry::startNanos).toList());
  }

  @Test
  void keeps_events_that_are_far_apart() {
    assertEquals(2, shrink(it -> writes(it, 1) && writes(it, 59)).operationCount());
  }

  @Test
  void prefers_a_fault_of_who_leads_to_one_of_a_node_by_name() {
    RunSchedule least = shrink(ShrinkerTest::kills);

    assertEquals("kill-leader", least.faults().getFirst().fault().label());
    assertTrue(least.faults().getFirst().fault().type() == BuiltInFaultType.KILL, least::toString);
  }

  @Test
  void keeps_a_node_by_name_where_nobody_can_tell_who_leads() {
    RunSchedule least =
        new Shrinker(
                WHOLE,
                new SimulatedTrials(ShrinkerTest::kills, new TestRunner(1)),
                false,
                false,
                this::step)
            .run();

    assertEquals("kill-one", least.faults().getFirst().fault().label());
  }

  @Test
  void keeps_the_nodes_that_are_needed_and_the_names_of_those_in_faults_right() {
    Predicate<RunSchedule> hitsOneOfThree =
        it ->
            it.nodeCount() >= 3
                && it.faults().stream()
                    .anyMatch(entry ->
                        entry.fault() instanceof Fault.Resolved(Fault as, FaultValue value)
                            && value.storedForm().equals(Map.of("n3", List.of("n1", "n2"))));

    RunSchedule least =
        shrink(
            it -> it.equals(WHOLE) || hitsOneOfThree.test(it) || (it.nodeCount() == 5 && cuts(it)));

    assertEquals(3, least.nodeCount());
    assertTrue(hitsOneOfThree.test(least), least::toString);
  }

  @Test
  void keeps_the_numbers_of_nodes_that_begin_with_0() {
    minos.run.Test recorded =
        new minos.run.Test(
            new Deployment("any", World.PROCESS, 5, List.of(), "").numberedFrom(0),
            new ClientPlan("register", 6, 1, 1),
            new FaultSelection(List.of(), Optional.empty(), FaultTiming.DEFAULT),
            Duration.ofSeconds(1),
            1);
    RunSchedule whole =
        RecordedSchedules.extract(
            recorded, new History(List.of()), List.of(fault("kill-one", List.of("n4"), 2)), true);

    RunSchedule least =
        new Shrinker(
                whole,
                new SimulatedTrials(
                    it ->
                        it.faults().stream()
                            .anyMatch(entry -> entry.fault().family() == Fault.Family.KILL),
                    new TestRunner(1)),
                false,
                false,
                this::step)
            .run();

    assertEquals(1, least.nodeCount());
    assertEquals(List.of("n0"), least.toTest(recorded).nodeNames());
    assertEquals(fault("kill-one", List.of("n0"), 2).fault(), least.faults().getFirst().fault());
  }

  @Test
  void takes_another_seed_where_its_own_no_longer_fails() {
    RunSchedule least = shrink(it -> it.equals(WHOLE) || (it.seed() % 4 == 3 && reads(it, 2)));

    assertEquals(1, least.operationCount());
    assertEquals(3, least.seed() % 4);
  }

  @Test
  void keeps_the_mishaps_of_messages_that_are_needed_under_the_names_of_the_nodes_left() {
    List<Mishap> mishaps =
        LongStream.range(1, 30).mapToObj(n -> new Mishap("n2", "n5", n, List.of())).toList();
    Predicate<RunSchedule> losesTheNinth =
        it -> it.messageFaults().orElseThrow().stream().anyMatch(mishap -> mishap.number() == 9);

    RunSchedule least =
        new Shrinker(
                WHOLE.withMessageFaults(mishaps),
                new SimulatedTrials(losesTheNinth, new TestRunner(1)),
                true,
                false,
                this::step)
            .run();

    assertEquals(Optional.of(List.of(new Mishap("n1", "n2", 9, List.of()))), least.messageFaults());
  }

  @Test
  void gives_the_smallest_so_far_when_its_time_is_over() {
    int[] left = {9};
    TestRunner runner = new TestRunner(1);

    RunSchedule least =
        new Shrinker(
                WHOLE,
                new SimulatedTrials(
                    it -> {
                      if (--left[0] <= 0) {
                        runner.stop();
                      }
                      return writes(it, 17);
                    },
                    runner),
                true,
                false,
                this::step)
            .run();

    assertTrue(
        least.operationCount() < WHOLE.operationCount() && least.operationCount() > 1,
        steps::toString);
    assertTrue(writes(least, 17));
  }

  private RunSchedule shrink(Predicate<RunSchedule> fails) {
    return new Shrinker(
            WHOLE, new SimulatedTrials(fails, new TestRunner(1)), true, false, this::step)
        .run();
  }

  private void step(String what, RunSchedule before, RunSchedule after, long trials) {
    steps.add(
        what.equals("faults")
            ? "faults: " + before.faults().size() + " to " + after.faults().size()
            : what + ": " + before.operationCount() + " to " + after.operationCount());
  }

  private static boolean writes(RunSchedule it, long value) {
    return it.ops().stream().anyMatch(op -> Long.valueOf(value).equals(op.value()));
  }

  private static boolean reads(RunSchedule it, long key) {
    return it.ops().stream()
        .anyMatch(op -> op.value() == null && Long.valueOf(key).equals(op.key()));
  }

  private static boolean kills(RunSchedule it) {
    return it.faults().stream().anyMatch(entry -> entry.fault().label().startsWith("kill"));
  }

  private static boolean cuts(RunSchedule it) {
    return it.faults().stream().anyMatch(entry -> entry.fault().label().equals("partition-one"));
  }

  /**
   * A schedule of sixty operations on three objects by six clients, with three faults in thirty
   * seconds.
   */
  private static RunSchedule whole() {
    List<Op> ops = new ArrayList<>();
    for (int number = 0; number < 60; number++) {
      boolean write = number % 2 == 1;
      ops.add(
          new Op(
              0,
              number * SECOND / 2,
              number % 6,
              Op.Type.INVOKE,
              write ? "write" : "read",
              write ? (number / 2 + 2) % 3 : (number / 2) % 3,
              write ? (long) number : null,
              Map.of()));
    }
    return new RunSchedule(
        ops,
        List.of(),
        List.of(
            fault("kill-one", List.of("n2"), 2),
            fault("partition-one", Map.of("n5", List.of("n2", "n4")), 9),
            fault("pause-one", List.of("n1"), 16)),
        5,
        1,
        6,
        4,
        Optional.empty(),
        Optional.empty());
  }

  private static FaultScript.Entry fault(String label, Object value, long second) {
    return new FaultScript.Entry(
        Fault.Resolved.fromStored(Fault.byLabel(label).orElseThrow(), value),
        second * SECOND,
        OptionalLong.of((second + 3) * SECOND));
  }
}
