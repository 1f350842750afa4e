package minos.results;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.cluster.World;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.shrink.MeasuredLoad;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Draws the runs of shrinking and of the replay for a bug with a known rate, which nobody fixes.
 */
@Tag("computing")
@DisplayName("A bug that is still there")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FalseFixTest {
  private static final int TRIES = 20_000;
  private static final int ROUNDS_PER_RUN = 8;
  private static final Duration ROUND = Duration.ofMillis(2500);
  private static final minos.run.Test ANY_TEST =
      minos.run.Test.of(
          RunDescription.EMPTY.with(RunOptions.WORLD, World.SIM).with(RunOptions.SEED, 1L));

  private final SplittableRandom random = new SplittableRandom(1);

  /** The chances that a round fails: in a new cluster, and later. */
  private record Bug(double firstRound, double laterRounds) {}

  @ParameterizedTest(name = "{0} measured runs, later rounds fail {1} times as often as the first")
  @CsvSource({
    "2, 1",
    "4, 1",
    "10, 1",
    "2, 0",
    "4, 0",
    "10, 0",
    "4, 0.03",
    "10, 0.03",
    "10, 0.1",
    "4, 4",
    "10, 4"
  })
  void is_called_fixed_in_at_most_one_of_a_hundred_tries(int measuredRuns, double laterFactor) {
    for (double chance : List.of(0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.7)) {
      Bug bug = new Bug(chance, Math.min(1, laterFactor * chance));
      int falseFixes = 0;
      for (int tries = 0; tries < TRIES; tries++) {
        falseFixes += isCalledFixed(measure(bug, measuredRuns), bug) ? 1 : 0;
      }

      assertTrue(falseFixes <= TRIES / 100, bug + ": " + falseFixes + " of " + TRIES);
    }
  }

  /** The scenario, and the rounds of each of its replays. */
  private record Shrunk(Scenario scenario, int roundsPerRun) {}

  private Shrunk measure(Bug bug, int runs) {
    List<Long> failureNanos = new ArrayList<>();
    int rounds = 0;
    for (int run = 0; run < runs; run++) {
      Optional<Integer> failedRound = run(bug, ROUNDS_PER_RUN);
      failedRound.ifPresent(round -> failureNanos.add(ROUND.multipliedBy(round).toNanos()));
      rounds += failedRound.orElse(ROUNDS_PER_RUN);
    }
    int failed = failureNanos.size();
    var load =
        new MeasuredLoad(
            ROUND.multipliedBy(ROUNDS_PER_RUN), ROUND.toNanos(), failureNanos, runs - failed);
    var measured =
        new Scenario.Measured(load.failsMostlyEarly() ? 0 : rounds, List.of(), List.of());
    return new Shrunk(
        new Scenario(List.of(), ANY_TEST, failed, runs, Optional.empty(), measured),
        (int) load.sufficient().dividedBy(ROUND));
  }

  private boolean isCalledFixed(Shrunk shrunk, Bug bug) {
    PassedReplays passed = PassedReplays.NONE;
    while (shrunk.scenario().failedRuns() > 0 && passed.runs() < Scenario.PASSES_MAX) {
      if (run(bug, shrunk.roundsPerRun()).isPresent()) {
        return false;
      }
      // The last round may be cut short.
      passed = passed.plus(PassedReplays.ofRun(shrunk.roundsPerRun() - 1));
      if (shrunk.scenario().chanceOfPassing(passed) <= Scenario.FALSE_CONFIRMATION_RISK) {
        return true;
      }
    }
    return false;
  }

  private Optional<Integer> run(Bug bug, int rounds) {
    for (int round = 1; round <= rounds; round++) {
      if (random.nextDouble() < (round == 1 ? bug.firstRound() : bug.laterRounds())) {
        return Optional.of(round);
      }
    }
    return Optional.empty();
  }
}
