package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule.Next;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A schedule of faults")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class TurnRoundsTest {
  private static final List<NamedFaults> DEFAULTS =
      NamedFaults.parse("partition,kill,pause", new FaultSupport(5, Map.of()));

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void breaks_and_heals_in_turn_at_its_pace(long seed) {
    List<ScheduledAction> steps = steps(Pace.DEFAULT, new Seed(seed), 120);

    assertEquals(2.0, steps.getFirst().nanos() / 1e9, 0.001);
    for (int i = 0; i + 1 < steps.size(); i++) {
      double apart = (steps.get(i + 1).nanos() - steps.get(i).nanos()) / 1e9;
      boolean breaks = i % 2 == 0;
      assertEquals(breaks, steps.get(i).injects(), steps::toString);
      assertTrue(apart >= (breaks ? 3 : 2) && apart <= (breaks ? 6 : 4), "apart: " + apart);
    }
  }

  @ParameterizedTest(name = "{0} s")
  @ValueSource(ints = {5, 10, 15, 30, 60})
  void finds_time_for_every_kind_asked_for(int seconds) {
    Pace pace = Pace.fitToRun(Duration.ofSeconds(seconds), DEFAULTS.size());

    for (long seed = 0; seed < 200; seed++) {
      Map<String, Integer> counts = counts(steps(pace, new Seed(seed), seconds));
      assertEquals(3, counts.size(), counts::toString);
      int least = counts.values().stream().min(Integer::compare).orElseThrow();
      int most = counts.values().stream().max(Integer::compare).orElseThrow();
      assertTrue(most - least <= 1, counts::toString);
    }
  }

  @Test
  void gives_a_new_cluster_time_for_its_first_leader_however_many_faults_there_are() {
    assertEquals(500_000_000, Pace.fitToRun(Duration.ofSeconds(20), 30).firstStartNanos());
    assertEquals(2_000_000_000, Pace.fitToRun(Duration.ofSeconds(60), 3).firstStartNanos());
    assertEquals(
        250_000_000,
        Pace.fitToRun(Duration.ofSeconds(1), 3).firstStartNanos(),
        "a quarter at most");
  }

  @Test
  void shortens_quiet_for_a_kind_that_had_no_turn_yet() {
    Pace pace = Pace.fitToRun(Duration.ofSeconds(10), DEFAULTS.size());

    for (long seed = 0; seed < 200; seed++) {
      List<ScheduledAction> steps = steps(pace, new Seed(seed), 10, 750_000_000);
      assertEquals(3, counts(steps).size(), steps::toString);
    }
  }

  @ParameterizedTest(name = "{0} s")
  @ValueSource(ints = {5, 30, 60})
  void begins_nothing_that_would_end_with_the_run_before_clients_have_met_it(int seconds) {
    Pace pace = Pace.fitToRun(Duration.ofSeconds(seconds), DEFAULTS.size());
    long latest = seconds * 1_000_000_000L - pace.durationMinNanos();

    for (long seed = 0; seed < 200; seed++) {
      for (ScheduledAction step : steps(pace, new Seed(seed), seconds)) {
        assertTrue(!step.injects() || step.nanos() <= latest, step::toString);
      }
    }
  }

  @Test
  void is_the_same_from_the_same_seed_only() {
    List<ScheduledAction> steps = steps(Pace.DEFAULT, new Seed(1), 60);

    assertEquals(steps, steps(Pace.DEFAULT, new Seed(1), 60));
    assertTrue(!steps.equals(steps(Pace.DEFAULT, new Seed(2), 60)));
  }

  @Test
  void is_pure() {
    FaultSchedule schedule = TurnRounds.schedule(DEFAULTS, Pace.DEFAULT, new Seed(3));

    Next first = schedule.next(2_000_000_000L);
    schedule.next(50_000_000_000L);

    assertEquals(first, schedule.next(2_000_000_000L));
  }

  @Test
  void is_empty_where_no_kind_is_asked_for() {
    Next next = TurnRounds.schedule(List.of(), Pace.DEFAULT, new Seed(1)).next(0);

    assertEquals(new Next.Done(), next);
  }

  private static List<ScheduledAction> steps(Pace pace, Seed seed, int seconds) {
    return steps(pace, seed, seconds, 0);
  }

  private static List<ScheduledAction> steps(Pace pace, Seed seed, int seconds, long takes) {
    return ScheduledAction.of(
        TurnRounds.schedule(DEFAULTS, pace, seed), seconds * 1_000_000_000L, takes);
  }

  private static Map<String, Integer> counts(List<ScheduledAction> steps) {
    Map<String, Integer> counts = new TreeMap<>();
    steps.stream()
        .filter(step -> step.injects())
        .forEach(step -> counts.merge(step.action().operation().f(), 1, Integer::sum));
    return counts;
  }
}
