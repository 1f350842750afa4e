package minos.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.SplittableRandom;
import minos.raft.RaftRules;
import minos.raft.Role;
import minos.raft.flaw.Flaws;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The counter of deviations")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DeviationCounterTest {
  /** Half of the servers are enough for a majority. */
  private final DeviationCounter counter = of("EL09");

  private final RaftRules rules = counter.rules();

  @Test
  void counts_only_answers_that_the_paper_does_not_give() {
    assertEquals(2, rules.quorum(3, 3));
    assertEquals(0, counter.deviations());

    assertEquals(2, rules.quorum(4, 4));
    assertEquals(1, counter.deviations());
  }

  @Test
  void does_not_count_what_all_flawed_servers_have_in_common() {
    assertEquals(false, rules.stopsOnViolation());

    assertEquals(0, counter.deviations());
  }

  @Test
  void counts_other_random_answers_without_drawing_a_second_number() {
    DeviationCounter timeouts = of("EL13");
    SplittableRandom random = new SplittableRandom(1);

    timeouts.rules().electionTimeoutNanos(300, random);

    assertEquals(1, timeouts.deviations());
    assertEquals(new SplittableRandom(1).nextLong(), random.nextLong());
  }

  @Test
  void asks_the_flaw_for_all_other_rules() {
    assertEquals(true, rules.asksLeaderBeforeItReads(Role.FOLLOWER));
  }

  private static DeviationCounter of(String flaw) {
    return new DeviationCounter(Flaws.byId(flaw).orElseThrow());
  }
}
