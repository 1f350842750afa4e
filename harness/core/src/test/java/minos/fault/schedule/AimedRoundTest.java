package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An aimed round")
class AimedRoundTest {
  private static Set<String> samples(
      String faults, int nodes, Function<AimedRound, List<RoundStep>> round) {
    return RoundSamples.describe(
        faults,
        nodes,
        (types, targets, steps) -> round.apply(new AimedRound(types, targets, steps)));
  }

  @Test
  void cuts_the_leader_off_before_the_node_with_the_failed_write_restarts() {
    assertEquals(
        Set.of(
            "partition follower, error-at-call follower, partition leader, restart, stop-partition,"
                + " stop-partition"),
        samples("partition,error-at-call", 3, AimedRound::failWrite));
  }

  @Test
  void needs_no_partition_for_a_single_server() {
    assertEquals(
        Set.of("power-loss-at-call leader, restart"),
        samples("power-loss-at-call", 1, AimedRound::losePowerAfterSkippedSync));
  }
}
