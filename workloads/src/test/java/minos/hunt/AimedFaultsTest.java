package minos.hunt;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import minos.generate.Seed;
import minos.raft.RaftRules;
import minos.raft.flaw.Flaws;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("computing")
@DisplayName("The gate's aimed faults")
@DisplayNameGeneration(ReplaceUnderscores.class)
class AimedFaultsTest {
  /** Random faults take about 150 s for each. */
  @ParameterizedTest
  @CsvSource({"CM03, 15", "RD11, 60"})
  void show_an_early_acknowledgement_and_a_lease_on_the_wall_clock(String flaw, int secondsMax)
      throws Exception {
    for (int seed = 1; seed <= 3; seed++) {
      SimulatedGate gate =
          new SimulatedGate(Flaws.byId(flaw).orElseThrow(), /* isSlow= */ false, new Seed(seed));

      assertTrue(gate.search(Duration.ofSeconds(secondsMax)));
      assertTrue(gate.simulatedTime().toSeconds() <= secondsMax, gate.simulatedTime()::toString);
    }
  }

  @Test
  @Tag("nightly")
  void raise_no_false_alarm_on_a_fast_or_a_slow_store() throws Exception {
    for (boolean isSlow : List.of(false, true)) {
      assertFalse(
          new SimulatedGate(RaftRules.OF_THE_PAPER, isSlow, new Seed(1))
              .search(Duration.ofMinutes(10)));
    }
  }
}
