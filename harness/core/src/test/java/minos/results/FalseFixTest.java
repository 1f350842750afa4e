package minos.results;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
  private static final Duration LOAD = ROUND.multipliedBy(ROUNDS_PER_RUN);
  private static final minos.run.Test ANY_TEST =
      minos.run.Test.of(
          RunDescription.EMPTY.with(RunOptions.WORLD, World.SIM).with(RunOptions.SEED, 1L));

  private final SplittableRandom random = new SplittableRandom(1);

  /** Planning the runs for a rare bug takes longer than drawing them. */
  private final Map<Shrunk, ConfirmingRuns> knownRuns = new HashMap<>();

  /** The chances that a round fails: in the first rounds of a new cluster, and later. */
  private record Bug(int firstRounds, double first, double later) {}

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
      assertSeldomCalledFixed(new Bug(1, chance, Math.min(1, laterFactor * chance)), measuredRuns);
    }
  }

  @ParameterizedTest(name = "{0} measured runs, no failure in the first {1} rounds")
  @CsvSource({"4, 1", "4, 3", "10, 1", "10, 3", "10, 6"})
  void is_found_by_short_runs_if_it_needs_an_older_cluster(int measuredRuns, int safeRounds) {
    for (double chance : List.of(0.02, 0.1, 0.3, 0.5, 0.7, 1.0)) {
      assertSeldomCalledFixed(new Bug(safeRounds, 0, chance), measuredRuns);
    }
  }

  private void assertSeldomCalledFixed(Bug bug, int measuredRuns) {
    int falseFixes = 0;
    for (int tries = 0; tries < TRIES; tries++) {
      falseFixes += isCalledFixed(measure(bug, measuredRuns), bug) ? 1 : 0;
    }

    assertTrue(falseFixes <= TRIES / 100, bug + ": " + falseFixes + " of " + TRIES);
  }

  /** What shrinking has measured, and the time that it gives the scenario. */
  private record Shrunk(int failed, int runs, int rounds, Duration time) {
    ConfirmingRuns confirmingRuns() {
      var measured = new Scenario.Measured(rounds, roundsIn(time), List.of(), List.of());
      return ConfirmingRuns.shortest(
          new Scenario(
              List.of(), ANY_TEST.withTime(time), failed, runs, Optional.empty(), measured));
    }
  }

  private static int roundsIn(Duration time) {
    return (int) (time.toMillis() / ROUND.toMillis());
  }

  private Shrunk measure(Bug bug, int runs) {
    List<Long> failureNanos = new ArrayList<>();
    double rounds = 0;
    for (int run = 0; run < runs; run++) {
      Optional<Integer> failedRound = run(bug, ROUNDS_PER_RUN);
      failedRound.ifPresent(round -> failureNanos.add(round * ROUND.toNanos()));
      // A failure at the first of ten faults makes the bug look most frequent.
      rounds += failedRound.map(it -> Math.max(1, it - 0.9)).orElse((double) ROUNDS_PER_RUN);
    }
    int failed = failureNanos.size();
    var load = new MeasuredLoad(LOAD, ROUND.toNanos(), failureNanos, runs - failed);
    return new Shrunk(
        failed, runs, load.failsMostlyEarly() ? 0 : (int) Math.ceil(rounds), load.sufficient());
  }

  private boolean isCalledFixed(Shrunk shrunk, Bug bug) {
    ConfirmingRuns runs = knownRuns.computeIfAbsent(shrunk, Shrunk::confirmingRuns);
    PassedReplays passed = PassedReplays.NONE;
    while (shrunk.failed() > 0 && passed.runs() < ConfirmationRule.PASSES_MAX) {
      int rounds = roundsIn(ConfirmingRuns.timeOfRun(passed.runs(), runs.time()));
      if (run(bug, rounds).isPresent()) {
        return false;
      }
      // The last round may be cut short.
      passed = passed.plus(PassedReplays.ofRun(rounds - 1));
      if (runs.rule().isConfirmedBy(passed)) {
        return true;
      }
    }
    return false;
  }

  private Optional<Integer> run(Bug bug, int rounds) {
    for (int round = 1; round <= rounds; round++) {
      if (random.nextDouble() < (round <= bug.firstRounds() ? bug.first() : bug.later())) {
        return Optional.of(round);
      }
    }
    return Optional.empty();
  }
}
