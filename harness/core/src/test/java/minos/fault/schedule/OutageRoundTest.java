package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An outage round")
class OutageRoundTest {
  private static final String FAULTS = "partition,crash-at-call,stall-at-call";
  private static final String RETURN =
      "partition leader, armed crash-at-call leader, stop-partition, restart";
  private static final String ELECTION =
      "partition leader, armed crash-at-call follower, restart, stop-partition";
  private static final String STALL =
      "partition follower, stall-at-call leader, stop-partition, restart";

  @Test
  void hits_the_returning_leader_or_a_voter_or_the_leader_of_an_absent_follower() {
    assertEquals(Set.of(RETURN, ELECTION, STALL), drawnRounds(FAULTS, 5));
  }

  @Test
  void kills_a_second_follower_while_a_voter_stalls_if_a_majority_remains() {
    String round =
        "partition leader, armed stall-at-call follower, kill follower, restart, start,"
            + " stop-partition";

    assertTrue(drawnRounds(FAULTS + ",kill", 5).contains(round));
    assertFalse(drawnRounds(FAULTS + ",kill", 3).contains(round));
  }

  @Test
  void does_not_stall_a_leader_whose_disk_the_majority_needs() {
    assertEquals(Set.of(RETURN, ELECTION), drawnRounds(FAULTS, 3));
  }

  @Test
  void injects_only_selected_faults() {
    assertEquals(Set.of(RETURN, ELECTION), drawnRounds("partition,crash-at-call", 5));
  }

  @Test
  void begins_the_catch_up_of_a_slow_store_anew_after_each_crash_but_not_after_an_error() {
    StoreView slow = RoundSamples.view(3, /* events= */ Map.of(), 10_000_000_000L);
    String again = "partition leader, restart, armed crash-at-call leader, stop-partition, ";

    Set<String> rounds =
        RoundSamples.draw(
                "partition,crash-at-call,error-at-call",
                slow,
                (targets, steps) -> new OutageRound(targets, steps).draw())
            .map(steps -> RoundSamples.describeSteps(steps, slow))
            .collect(Collectors.toSet());

    assertEquals(
        Set.of(
            RETURN.replace("restart", again.repeat(3) + "restart"),
            RETURN.replace("crash", "error"),
            ELECTION),
        rounds);
  }

  private static Set<String> drawnRounds(String selected, int nodes) {
    return RoundSamples.describe(
        selected, nodes, (targets, steps) -> new OutageRound(targets, steps).draw());
  }
}
