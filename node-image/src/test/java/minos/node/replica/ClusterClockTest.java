package minos.node.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import minos.node.replica.AppliedState.ClusterClock;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The cluster's clock")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ClusterClockTest {
  @Test
  void begins_at_zero_whatever_the_machines_clock_says() {
    ClusterClock clock = new ClusterClock(-5_000, 1);

    assertEquals(0, clock.timeAt(-5_000));
    assertEquals(7, clock.timeAt(-4_993));
  }

  @Test
  void continues_from_the_latest_time_in_the_log() {
    ClusterClock clock = new ClusterClock(100, 1);
    clock.advanceTo(1_000, 110);
    clock.advanceTo(900, 120);

    assertEquals(1_015, clock.timeAt(125));
  }
}
