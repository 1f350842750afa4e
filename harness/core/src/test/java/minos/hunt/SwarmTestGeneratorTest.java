package minos.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.results.SampleRun;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A swarm of tests")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class SwarmTestGeneratorTest {
  /** Simulated nodes have no versions, and no store can notice an older copy of its files. */
  private static final EnumSet<BuiltInFaultType> NOT_HUNTED =
      EnumSet.of(
          BuiltInFaultType.UPGRADE,
          BuiltInFaultType.DISK_REVERT_LOG,
          BuiltInFaultType.DISK_REVERT_SNAPSHOT);

  private static final List<minos.run.Test> MANY =
      LongStream.range(0, 2_000).mapToObj(SwarmTestGeneratorTest::drawn).toList();

  @Test
  void draws_the_same_test_from_the_same_seed() {
    assertEquals(drawn(7), drawn(7));
  }

  @Test
  void draws_every_kind_of_fault_some_time_but_a_few_at_a_time() {
    for (BuiltInFaultType group : EnumSet.complementOf(NOT_HUNTED)) {
      assertTrue(
          MANY.stream().anyMatch(test -> test.faults().names().contains(group.label())),
          group::label);
    }
    assertTrue(MANY.stream().allMatch(test -> test.faults().names().size() <= 5));
    assertTrue(MANY.stream().noneMatch(test -> test.faults().names().isEmpty()));
  }

  @Test
  void never_lets_members_leave_while_disks_forget() {
    MANY.forEach(test ->
        assertFalse(
            test.faults().names().contains("wipe")
                && test.faults().names().stream().anyMatch(fault -> fault.startsWith("members")),
            test::toString));
  }

  @Test
  void hurts_a_node_and_then_takes_the_leader_away_while_it_is_hurt() {
    List<minos.run.Test> inOrder =
        MANY.stream()
            .filter(test -> test.faults().timing().pattern() == SchedulePattern.IN_ORDER)
            .toList();

    assertTrue(
        inOrder.stream()
            .map(test -> test.faults().names())
            .anyMatch(faults ->
                faults.getFirst().equals("clock-slow-leader")
                    && faults.getLast().equals("partition-leader")));
    for (minos.run.Test test : inOrder) {
      List<NamedFaults> kinds =
          NamedFaults.resolveNames(
              test.faults().names(), new FaultSupport(test.deployment().nodes(), Map.of()));
      assertEquals(
          Optional.empty(), SchedulePattern.IN_ORDER.findConflict(kinds, 5), test::toString);
      assertTrue(kinds.size() > 1, test::toString);
    }
  }

  private static minos.run.Test drawn(long seed) {
    return SwarmTestGenerator.draw(SampleRun.TEST.withSeed(seed), Map.of());
  }
}
