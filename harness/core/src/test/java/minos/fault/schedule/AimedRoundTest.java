package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import minos.cluster.ClockSetting;
import minos.cluster.FaultBounds;
import minos.cluster.Roles;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An aimed round")
class AimedRoundTest {
  private static Set<String> samples(
      String faults, int nodes, Function<AimedRound, List<RoundStep>> round) {
    return RoundSamples.describe(
        faults, nodes, (targets, steps) -> round.apply(new AimedRound(targets, steps)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk-flip-log", "disk-truncate-snapshot", "wipe-restart"})
  void damages_a_holder_while_the_leader_and_a_follower_that_lags_are_cut_off(String damage) {
    for (String round : samples("partition," + damage, 3, AimedRound::damageHolder)) {
      assertTrue(round.startsWith("partition follower, partition leader, " + damage), round);
    }
  }

  @Test
  void damages_a_file_also_without_partitions() {
    for (String round : samples("disk-flip-log", 3, AimedRound::damageHolder)) {
      assertTrue(round.matches("disk-flip-log \\w+, [\\w-]+"), round);
    }
  }

  @Test
  void keeps_clocks_and_delays_within_what_the_store_promises_to_survive() {
    FaultBounds bounds =
        new FaultBounds(Optional.of(Duration.ofMillis(250)), Optional.of(Duration.ofMillis(6)));
    StoreView view =
        new StoreView(
            Roles.singleRole(List.of("n1")),
            Optional.of("n1"),
            Map.of(),
            List.of(),
            Duration.ofSeconds(3).toNanos(),
            StoreView.TestCoverage.EMPTY,
            bounds);

    DenseTargets targets = new DenseTargets(view.roles(), List.of(), view, new Seed(1));

    Fault fault = AimedRound.setClockBack(targets, BuiltInFaultType.CLOCK_JUMP);
    Fault delay = targets.delayPackets(BuiltInFaultType.PACKETS_DELAY, view.failoverNanos());

    assertEquals(
        Map.of("n1", new NodeChange.Clock(new ClockSetting.Jump(-250))),
        ((Fault.Resolved) fault).value().changes());
    assertEquals(
        new FaultValue.PacketFaultAmounts(Map.of("n1", 5L)), ((Fault.Resolved) delay).value());
  }

  @Test
  void restarts_the_nodes_while_their_clocks_are_behind() {
    assertEquals(
        Set.of("clock-jump leader, kill leader, start, reset-clock"),
        samples("clock-jump,kill", 1, AimedRound::restartInThePast));
  }
}
