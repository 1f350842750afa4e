package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A catch-up round")
class CatchUpRoundTest {
  private static final String FAULTS = "partition,partition-reject,stall-at-call";
  private static final String CUT = "partition-reject follower, ";
  private static final String AT_RANDOM_TIME = "stop-partition, " + CUT;
  private static final String AT_CALL =
      "armed stall-at-call follower, stop-partition, " + CUT + "restart, ";

  @Test
  void cuts_a_follower_off_repeatedly_and_releases_its_thread_only_after_the_cut() {
    String pattern = "%s(%s|%s){4,}stop-partition.*".formatted(CUT, AT_CALL, AT_RANDOM_TIME);
    Set<String> rounds = drawnRounds(FAULTS, 3);

    rounds.forEach(round -> assertTrue(round.matches(pattern), round));
    assertTrue(rounds.stream().anyMatch(round -> round.contains(AT_CALL + AT_RANDOM_TIME)));
  }

  @Test
  void sometimes_replaces_the_leader_afterward() {
    Set<String> rounds = drawnRounds(FAULTS, 3);

    assertTrue(rounds.stream().anyMatch(round -> round.contains("leader")));
    assertFalse(rounds.stream().allMatch(round -> round.contains("leader")));
  }

  @Test
  void stalls_only_if_that_fault_is_selected() {
    for (String round : drawnRounds("partition-reject", 5)) {
      assertTrue(round.startsWith(CUT + AT_RANDOM_TIME), round);
      assertFalse(round.contains("stall"), round);
    }
  }

  @Test
  void needs_resets_and_a_majority_without_the_follower() {
    assertEquals(Set.of(""), drawnRounds("partition,stall-at-call", 3));
    assertEquals(Set.of(""), drawnRounds(FAULTS, 2));
  }

  private static Set<String> drawnRounds(String selected, int nodes) {
    return RoundSamples.describe(
        selected,
        nodes,
        (targets, steps) -> {
          CatchUpRound round = new CatchUpRound(targets, steps);
          return round.isPossible() ? round.draw() : List.of();
        });
  }
}
