package minos.fault.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import minos.fault.schedule.FaultSchedule.Step;
import minos.generate.Seed;

/**
 * Rounds of faults whose steps (injections and healings) have fixed times; several faults of a
 * round may be active at once.
 *
 * @param roundsNeeded the number of rounds after which each selected fault has been injected
 * @param nextRound the number of the next round, from 0
 * @param startNanos when the next round begins, as in {@link RoundStep.WaitUntil}
 */
record TimedRounds(
    RoundSource source, Pace pace, Seed seed, int roundsNeeded, int nextRound, long startNanos)
    implements Rounds {
  /** Draws the faults of a round. */
  interface RoundSource {
    Round round(int number, Seed seed);
  }

  /**
   * The faults of one round.
   *
   * @param steps sorted by their times, which are relative to the start of the round
   * @param durationNanos the length of the round
   */
  record Round(List<Step> steps, long durationNanos) {
    /** These steps, stably sorted by time, followed by a pause. */
    static Round withPause(List<Step> steps, Pace pace, Seed seed) {
      List<Step> sorted = steps.stream().sorted(Comparator.comparingLong(Step::nanos)).toList();
      long pauseNanos = seed.child("quiet").between(pace.quietMinNanos(), pace.quietMaxNanos());
      return new Round(sorted, sorted.getLast().nanos() + pauseNanos);
    }
  }

  /** Creates schedules that begin with round 0. */
  record Factory(Pace pace, Seed seed) {
    FaultSchedule of(RoundSource source) {
      return of(source, /* roundsNeeded= */ 0);
    }

    FaultSchedule of(RoundSource source, int roundsNeeded) {
      return RoundSchedule.of(
          new TimedRounds(
              source, pace, seed, roundsNeeded, /* nextRound= */ 0, pace.firstStartNanos()));
    }
  }

  @Override
  public boolean hasPendingFaults(StoreView view, RoundPosition position) {
    boolean isInLastNeededRound = nextRound == roundsNeeded && !position.remainingSteps().isEmpty();
    return nextRound < roundsNeeded || isInLastNeededRound;
  }

  @Override
  public Optional<DrawnRound> draw(StoreView view, RoundPosition position, long nanos) {
    boolean isTooLate = startNanos + position.nanosSpentInActions() > pace.latestStartNanos();
    if (isTooLate && nextRound >= roundsNeeded) {
      return Optional.empty();
    }
    Round round = source.round(nextRound, seed);
    List<RoundStep> steps = new ArrayList<>();
    for (Step step : round.steps()) {
      boolean isFirst = steps.isEmpty();
      steps.add(new RoundStep.WaitUntil(startNanos + step.nanos()));
      steps.add(
          new RoundStep.Perform(
              step.action(), step.waitsForCompletion(), /* deferrable= */ isFirst));
    }
    return Optional.of(
        new DrawnRound(
            steps,
            new TimedRounds(
                source,
                pace,
                seed.next(),
                roundsNeeded,
                nextRound + 1,
                startNanos + round.durationNanos())));
  }
}
