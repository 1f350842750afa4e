package minos.host.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import minos.cluster.FaultNotInjected;
import minos.local.LocalProgram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("The clock that shells share")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class HostClockTest {
  @Test
  void tells_how_far_things_were_apart() {
    List<Long> times = List.of(1_734_556_789_999_990L, 1_734_556_790_012_340L);

    assertEquals(12.35, HostClock.spreadMillis(times), 1e-9);
    assertEquals(times.getLast(), HostClock.latest(times));
  }

  @Test
  void is_read_whatever_the_decimal_sign() throws Exception {
    assertEquals(1_734_556_789_000_012L, HostClock.parseMicros("1734556789.000012\n"));
    assertEquals(1_734_556_789_000_012L, HostClock.parseMicros("1734556789,000012\n"));
  }

  @Test
  void lets_a_shell_wait_for_a_moment_but_not_for_one_that_is_over() throws Exception {
    long now = HostClock.parseMicros(bash(HostClock.PRINT_TIME));
    long soon = now + 300_000;

    assertTrue(
        HostClock.parseMicros(bash(HostClock.sleepUntilScript(soon) + HostClock.PRINT_TIME))
            >= soon);
    assertEquals(
        "sleep: none\n",
        bash("sleep() { echo slept; }\n" + HostClock.sleepUntilScript(now) + "echo sleep: none\n"));
  }

  @Test
  void is_missed_in_old_shells() {
    assertThrows(FaultNotInjected.class, () -> HostClock.parseMicros("\n"));
  }

  private static String bash(String script) {
    return LocalProgram.of("bash", "-s").run(Duration.ofSeconds(20), script).output();
  }
}
