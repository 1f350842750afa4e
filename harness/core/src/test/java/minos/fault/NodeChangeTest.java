package minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import minos.cluster.ClockSetting;
import minos.fault.Fault.Family;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("What a fault does to a node")
@DisplayNameGeneration(ReplaceUnderscores.class)
class NodeChangeTest {
  private static final Set<Family> WITH_CHANGES =
      Set.of(
          Family.CLOCK, Family.DISK, Family.CRASH, Family.WIPE, Family.MEMBERS, Family.RESOURCES);

  @Test
  void is_read_back_as_it_was_drawn() {
    for (BuiltInFaultType type : BuiltInFaultType.values()) {
      for (long seed = 0; seed < 50 && WITH_CHANGES.contains(type.family()); seed++) {
        NodeChange drawn = type.drawChange(new Seed(seed).next());
        assertEquals(drawn, NodeChangeParser.parse(type.family(), drawn.label()));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "CLOCK, +250 ms",
    "CLOCK, -500 ms and back every 70 ms",
    "CLOCK, x1.6",
    "DISK, slow 40",
    "DISK, full",
    "DISK, fail",
    "DISK, flip-log by -17",
    "DISK, flip log-0000000001 at 514 bit 3",
    "DISK, cut raft.snapshot to 10",
    "CRASH, before-log-force",
    "WIPE, wipe",
    "WIPE, wipe and restart",
    "MEMBERS, demote",
    "RESOURCES, cpu 0.10",
    "RESOURCES, memory +4194304 bytes",
    "UPGRADE, 1.0 to 2.0"
  })
  void keeps_the_text_that_released_versions_stored(Family family, String text) {
    NodeChange read = NodeChangeParser.parse(family, text);

    assertFalse(read instanceof NodeChange.Unknown, text);
    assertEquals(text, read.label());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "5 ms", "+5", "x0", "x0.00", "x-1", "+5 ms and back every", "noon"})
  void to_a_clock_is_refused_with_examples_but_kept_if_it_means_nothing(String text) {
    NodeChange read = NodeChangeParser.parse(Family.CLOCK, text);

    assertEquals(text, read.label());
    assertEquals(
        "a clock setting is '+250 ms', '-250 ms and back every 50 ms' or 'x1.6', not '"
            + text
            + "'",
        read.unsupportedError().getMessage());
  }

  @Test
  void to_a_clock_goes_both_ways_and_far_enough_to_matter() {
    Set<Boolean> ahead = new HashSet<>();
    for (long seed = 0; seed < 20; seed++) {
      if (NodeChanges.clockJump(new Seed(seed))
              instanceof NodeChange.Clock(ClockSetting.Jump(long millis))
          && Math.abs(millis) >= 250) {
        ahead.add(millis > 0);
      }
    }
    assertEquals(Set.of(true, false), ahead);
  }

  @Test
  void never_drives_two_clocks_as_far_apart_as_leases_allow() {
    for (NodeChange change : List.of(NodeChanges.FAST_CLOCK, NodeChanges.SLOW_CLOCK)) {
      assertTrue(
          change instanceof NodeChange.Clock(ClockSetting.Rate(double factor))
              && Math.max(factor, 1 / factor) < 1.99,
          change::label);
    }
  }
}
