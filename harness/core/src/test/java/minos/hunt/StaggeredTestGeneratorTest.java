package minos.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import minos.fault.schedule.SchedulePattern;
import minos.results.SampleRun;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A test that provokes what clients see")
@DisplayNameGeneration(ReplaceUnderscores.class)
class StaggeredTestGeneratorTest {
  private static final List<minos.run.Test> MANY =
      LongStream.range(0, 500).mapToObj(seed -> drawn(seed, true)).toList();

  @Test
  void is_the_same_from_the_same_seed() {
    assertEquals(drawn(7, true), drawn(7, true));
  }

  @Test
  void always_partitions_the_network_and_mostly_ends_processes() {
    assertTrue(MANY.stream().allMatch(test -> has(test, "partition")));
    assertTrue(MANY.stream().filter(test -> has(test, "kill")).count() > 100);
    assertTrue(
        MANY.stream()
            .allMatch(test -> test.faults().timing().pattern() == SchedulePattern.STAGGERED));
  }

  @Test
  void never_lets_members_leave_while_disks_forget() {
    MANY.forEach(test ->
        assertFalse(
            (has(test, "wipe") || has(test, "disk-flip")) && has(test, "members"), test::toString));
  }

  @Test
  void splits_an_even_number_of_nodes_into_halves() {
    List<minos.run.Test> even =
        MANY.stream().filter(test -> test.deployment().nodes() % 2 == 0).toList();

    assertTrue(even.size() > 50, even.size() + " of 500");
    assertTrue(even.stream().allMatch(test -> has(test, "partition-halves")));
  }

  @Test
  void changes_members_in_many_tests() {
    assertTrue(MANY.stream().filter(test -> has(test, "members")).count() > 150);
  }

  @Test
  void reads_from_all_servers_in_half_of_the_tests_if_clients_can() {
    long all = MANY.stream().filter(test -> test.clients().settings().readsFromAll()).count();

    assertTrue(all > 200 && all < 300, all + " of 500");
    assertFalse(
        LongStream.range(0, 50)
            .anyMatch(seed -> drawn(seed, false).clients().settings().readsFromAll()));
  }

  private static boolean has(minos.run.Test test, String fault) {
    return test.faults().names().stream().anyMatch(kind -> kind.startsWith(fault));
  }

  private static minos.run.Test drawn(long seed, boolean choosesServers) {
    return new TargetedTestGenerator(SampleRun.TEST.withSeed(seed), choosesServers, Map.of())
        .drawStaggeredFaults();
  }
}
