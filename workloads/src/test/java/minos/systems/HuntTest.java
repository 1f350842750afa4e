package minos.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.fault.schedule.FaultTiming;
import minos.hunt.BugDetector;
import minos.hunt.FlawResult;
import minos.hunt.Hunt;
import minos.hunt.Trial;
import minos.hunt.TrialConditions;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.series.TestRunner;
import minos.workload.ObjectWorkloads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A hunt on the reference")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class HuntTest {
  private static final Duration PLENTY = Duration.ofMinutes(5);
  private static final List<TrialConditions> GROUNDS =
      List.of(
          new TrialConditions("counter", "partition,kill,pause"),
          new TrialConditions("register", "none"),
          new TrialConditions("register", "kill-leader"));

  @Test
  void catches_a_flaw_as_often_as_asked() throws Exception {
    FlawResult flawed =
        hunt(List.of("CL01"), 2, PLENTY).run(new TestRunner(1), row -> {}).getFirst();

    assertEquals(2, flawed.caught(), flawed::toString);
    assertTrue(
        flawed.catchesByDetector().getOrDefault(BugDetector.HISTORY, 0L) > 0, flawed::toString);
    assertEquals("counter", flawed.firstExample().orElseThrow().conditions().workload());
    assertTrue(
        flawed.medianCost().orElseThrow().virtualNanos() > 10_000_000_000L, flawed::toString);
  }

  @Test
  void counts_only_trials_that_end_within_the_budget() throws Exception {
    List<String> told = new ArrayList<>();

    List<FlawResult> rows =
        hunt(List.of(Hunt.NO_FLAW, "CL01"), 9, Duration.ofNanos(1))
            .run(new TestRunner(1), row -> told.add(row.flaw()));

    assertEquals(List.of("none", "CL01"), told);
    assertEquals(0, rows.getFirst().trials());
    assertEquals(0, rows.getLast().caught());
  }

  @Test
  void catches_no_rules_of_the_paper() throws Exception {
    int runs = GROUNDS.size();
    Set<BugDetector> judges = EnumSet.allOf(BugDetector.class);
    FlawResult correct =
        hunt(new Hunt.Settings(List.of(Hunt.NO_FLAW), GROUNDS, 1, runs, PLENTY, judges))
            .run(new TestRunner(1), row -> {})
            .getFirst();

    assertEquals(runs, correct.trials(), correct::toString);
    assertEquals(0, correct.caught(), correct::toString);
    assertEquals(0, correct.unknownTrials(), correct::toString);
  }

  /** Only drawn runs have membership changes, wiped disks and the like. */
  @Test
  @Tag("nightly")
  void raises_no_alarm_in_drawn_runs_without_a_flaw() throws Exception {
    List<TrialConditions> drawn = List.of(new TrialConditions("counter", TrialConditions.SWARM));
    Set<BugDetector> judges = EnumSet.allOf(BugDetector.class);
    FlawResult correct =
        hunt(new Hunt.Settings(List.of(Hunt.NO_FLAW), drawn, 1, 50, PLENTY, judges))
            .run(new TestRunner(1), row -> {})
            .getFirst();

    assertEquals(50, correct.trials());
    assertEquals(List.of(), correct.examples());
  }

  @Test
  void sees_the_same_trials_however_many_flaws_are_hunted_at_once() throws Exception {
    List<String> flaws = List.of("CL01", "RD01");
    List<FlawResult> alone = hunt(flaws, 1, PLENTY).run(new TestRunner(1), row -> {});
    List<FlawResult> together = hunt(flaws, 1, PLENTY).run(new TestRunner(2), row -> {});

    assertEquals(alone.getFirst().conditions(), together.getFirst().conditions());
    assertEquals(alone.getLast().firstExample(), together.getLast().firstExample());
  }

  @Test
  void goes_on_until_the_history_alone_has_caught_what_clients_can_see() throws Exception {
    FlawResult flawed =
        hunt(List.of("RD01"), 1, PLENTY).run(new TestRunner(1), row -> {}).getFirst();

    assertEquals(
        1, flawed.catchesByDetector().getOrDefault(BugDetector.HISTORY, 0L), flawed::toString);
    assertTrue(flawed.caught() > 1, "others saw it before");
  }

  @Test
  void says_which_judge_was_the_first_to_see_what() throws Exception {
    FlawResult flawed =
        swarm("ST01", EnumSet.allOf(BugDetector.class))
            .run(new TestRunner(1), row -> {})
            .getFirst();

    FlawResult.Example example = flawed.firstExample().orElseThrow();
    assertEquals(BugDetector.INVARIANT, example.firstDetector(), flawed::toString);
    assertTrue(
        example.report().contains(", Entries must be durable before they are acknowledged: "),
        example::report);
    assertEquals(Set.of(BugDetector.INVARIANT), flawed.firstCatchesByDetector().keySet());
  }

  @Test
  void asks_only_the_judges_that_may_catch() throws Exception {
    FlawResult flawed =
        swarm("CL01", EnumSet.of(BugDetector.HISTORY)).run(new TestRunner(1), row -> {}).getFirst();

    assertEquals(Set.of(BugDetector.HISTORY), flawed.catchesByDetector().keySet());
  }

  @Test
  void tells_a_flaw_that_was_never_reached_from_one_that_was_not_caught() throws Exception {
    assertEquals(OptionalLong.of(0), withoutFaults("ST10").flawDeviations(), "needs a full disk");
    assertTrue(withoutFaults("ST02").flawDeviations().orElse(0) > 100, "skips every fsync");
    assertEquals(OptionalLong.empty(), withoutFaults().flawDeviations());
  }

  private static Trial.Result withoutFaults(String... flaws) throws Exception {
    return new Trial(
            new minos.run.Test(
                new Deployment("raft-kv", World.SIM, 3, List.of(flaws), ""),
                new ClientPlan("register", 10, 100, 5),
                new FaultSelection(List.of(), Optional.empty(), FaultTiming.DEFAULT),
                Duration.ofSeconds(3),
                1),
            ObjectWorkloads.REGISTER,
            new RaftKv())
        .run(EnumSet.allOf(BugDetector.class), () -> false)
        .orElseThrow();
  }

  /** Who asks the next server after 0.2 s never hears from a leader that gives up after 0.6 s. */
  @Test
  @Tag("nightly")
  void has_clients_that_wait_until_a_leader_gives_up_its_office() throws Exception {
    FlawResult flawed =
        swarm("CL07", EnumSet.of(BugDetector.HISTORY)).run(new TestRunner(1), row -> {}).getFirst();

    assertEquals(1, flawed.caught(), flawed::toString);
  }

  private static Hunt swarm(String flaw, Set<BugDetector> judges) {
    List<TrialConditions> grounds = List.of(new TrialConditions("counter", TrialConditions.SWARM));
    return hunt(new Hunt.Settings(List.of(flaw), grounds, 1, 1_000, PLENTY, judges));
  }

  private static Hunt hunt(List<String> flaws, int catches, Duration budget) {
    return hunt(
        new Hunt.Settings(
            flaws, GROUNDS, catches, 10_000, budget, EnumSet.allOf(BugDetector.class)));
  }

  private static Hunt hunt(Hunt.Settings aim) {
    minos.run.Test pattern =
        new minos.run.Test(
            new Deployment("raft-kv", World.SIM, 5, List.of(), ""),
            new ClientPlan("", 10, 100, 5),
            new FaultSelection(List.of(), Optional.empty(), FaultTiming.DEFAULT),
            Duration.ofSeconds(20),
            1);
    return new Hunt(
        new RaftKv(),
        Map.of("counter", ObjectWorkloads.COUNTER, "register", ObjectWorkloads.REGISTER),
        pattern,
        aim);
  }
}
