package minos.app.flaws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.fault.schedule.FaultTiming;
import minos.fault.schedule.SchedulePattern;
import minos.hunt.BugDetector;
import minos.hunt.FlawResult;
import minos.hunt.Hunt;
import minos.hunt.TrialConditions;
import minos.raft.flaw.Flaw;
import minos.raft.flaw.Flaws;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.series.TestRunner;
import minos.systems.RaftKv;
import minos.workload.ObjectWorkloads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The command that is named for a flaw")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ReproductionCommandFinderTest {
  private static final int SEEDS = 20;

  static Stream<String> promisedRuns() {
    return Flaws.all().stream()
        .map(Flaw::card)
        .map(Flaw.Card::id)
        .filter(id -> ReproductionCommandFinder.command(id).startsWith("./minos run"));
  }

  @Test
  void is_a_run_or_a_scene_only_for_flaws_of_the_catalogue() {
    assertEquals(ReproductionCommandFinder.FOUND_BY_RUN.size(), promisedRuns().count());
    assertEquals(
        List.of("SM02"),
        Flaws.all().stream()
            .map(flaw -> flaw.card().id())
            .filter(id -> ReproductionCommandFinder.command(id).startsWith("mvn"))
            .toList());
  }

  @ParameterizedTest
  @MethodSource("promisedRuns")
  @Tag("computing")
  @Tag("nightly")
  void shows_it(String flaw) throws Exception {
    FlawResult hunted = hunt(flaw).run(new TestRunner(1), row -> {}).getFirst();

    assertEquals(1, hunted.caught(), hunted::toString);
    assertTrue(hunted.trials() <= SEEDS, hunted::toString);
  }

  /** What {@code ./minos run --in sim --time 60s} does, until it fails. */
  private static Hunt hunt(String flaw) {
    minos.run.Test usual =
        new minos.run.Test(
            new Deployment("raft-kv", World.SIM, 5, List.of(), ""),
            new ClientPlan("", 10, 100, 5),
            new FaultSelection(
                List.of(),
                Optional.empty(),
                new FaultTiming(SchedulePattern.POWER_LOSS_FIRST, Optional.empty())),
            Duration.ofSeconds(60),
            1);
    List<TrialConditions> grounds =
        List.of(
            new TrialConditions(
                "register", "power-loss-all,partition,kill-leader,pause,clock-jump"));
    return new Hunt(
        new RaftKv(),
        Map.of("register", ObjectWorkloads.REGISTER),
        usual,
        new Hunt.Settings(
            List.of(flaw),
            grounds,
            1,
            1_000,
            Duration.ofMinutes(3),
            EnumSet.of(BugDetector.HISTORY)));
  }
}
