package minos.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.results.SampleRun;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The result of a hunt for a flaw")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FlawResultBuilderTest {
  private static final TrialConditions QUEUE = new TrialConditions("queue", "kill");
  private static final TrialConditions SET = new TrialConditions("set", "pause");

  private final FlawResultBuilder tally = new FlawResultBuilder("XX01");

  @Test
  void counts_what_each_catch_took_since_the_last() {
    add(QUEUE, 1, Set.of());
    add(SET, 1, Set.of());
    add(QUEUE, 2, Set.of(BugDetector.HISTORY)); // 3 trials
    add(SET, 2, Set.of(BugDetector.HISTORY, BugDetector.NODE)); // 1
    add(QUEUE, 3, Set.of());
    add(SET, 3, Set.of(BugDetector.LIVENESS)); // 2
    add(QUEUE, 4, Set.of());

    FlawResult row = tally.result();

    assertEquals(3, row.caught());
    assertEquals(7, row.trials());
    assertEquals(Optional.of(new FlawResult.Cost(2, 20, 2)), row.medianCost());
    assertEquals(
        Map.of(BugDetector.HISTORY, 2L, BugDetector.NODE, 1L, BugDetector.LIVENESS, 1L),
        row.catchesByDetector());
    assertEquals(
        List.of(
            new FlawResult.ConditionsResult(QUEUE, 1, 4),
            new FlawResult.ConditionsResult(SET, 2, 3)),
        row.conditions());
    assertTrue(
        row.conditions().contains(new FlawResult.ConditionsResult(SET, 2, 3)), row::toString);
    assertEquals(
        Optional.of(
            new FlawResult.Example(
                QUEUE,
                seeded(2),
                Set.of(BugDetector.HISTORY),
                BugDetector.HISTORY,
                "as it should not be")),
        row.firstExample());
  }

  @Test
  void keeps_what_proves_nothing_apart_from_what_was_not_caught() {
    addUnknown(1, "No read succeeded.");
    addUnknown(2, "Fault kill-n1 at 4.5 s was not proven.");
    addUnknown(3, "Fault partition-leader at 12.0 s was not proven.");
    add(QUEUE, 4, Set.of());

    FlawResult row = tally.result();

    assertEquals(3, row.unknownTrials());
    assertEquals(
        List.of(
            new FlawResult.Doubt(2, seeded(2), "Fault kill-n1 at 4.5 s was not proven."),
            new FlawResult.Doubt(1, seeded(1), "No read succeeded.")),
        row.doubts());
    assertEquals(0, row.caught());
    assertEquals(Optional.empty(), row.medianCost());
  }

  @Test
  void counts_the_trials_in_which_the_flaw_was_reached_if_the_nodes_know() {
    add(QUEUE, 1, Set.of());
    assertEquals(OptionalLong.empty(), tally.result().trialsWithFlawTriggered());

    for (long deviations : new long[] {0, 17, 0, 1}) {
      tally.add(
          SET,
          seeded(deviations),
          new Trial.Result(Outcome.EMPTY, List.of(), OptionalLong.of(deviations), 10, 1));
    }

    assertEquals(OptionalLong.of(2), tally.result().trialsWithFlawTriggered());
    assertTrue(HuntResultJson.toJson(List.of(tally.result())).contains("\"reached\" : 2"));
  }

  @Test
  void is_read_back_as_far_as_a_later_hunt_needs_it() {
    add(QUEUE, 1, Set.of(BugDetector.HISTORY));
    add(QUEUE, 2, Set.of());

    String json = HuntResultJson.toJson(List.of(tally.result()));

    assertEquals(
        Map.of("XX01", new HuntResultJson.PreviousResult(1, 2)),
        HuntResultJson.read("hunt.json", json));
  }

  private void addUnknown(long seed, String reason) {
    tally.add(
        QUEUE,
        seeded(seed),
        new Trial.Result(Outcome.aborted(reason), List.of(), OptionalLong.empty(), 10, 1));
  }

  private void add(TrialConditions ground, long seed, Set<BugDetector> caughtBy) {
    Map<BugDetector, RunCheck> checks =
        Map.of(
            BugDetector.HISTORY,
            RunCheck.RUN,
            BugDetector.NODE,
            RunCheck.NODES,
            BugDetector.LIVENESS,
            RunCheck.LIVENESS);
    List<Finding> seen =
        checks.entrySet().stream()
            .filter(it -> caughtBy.contains(it.getKey()))
            .map(it -> Finding.of(it.getValue(), true, List.of("as it should not be")))
            .toList();
    tally.add(
        ground,
        seeded(seed),
        new Trial.Result(
            Outcome.EMPTY.withFindings(seen),
            caughtBy.stream().sorted().toList(),
            OptionalLong.empty(),
            10,
            1));
  }

  private static minos.run.Test seeded(long seed) {
    return SampleRun.TEST.withSeed(seed);
  }
}
