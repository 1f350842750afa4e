package minos.fault.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import minos.fault.schedule.FaultSchedule.Step;
import minos.generate.Seed;

/**
 * Rounds whose steps have fixed times; several faults of a round may be active at once.
 *
 * @param needed the number of rounds after which each selected fault has been injected
 * @param number the number of the next round, from 0
 * @param startNanos when the next round begins, as in {@link RoundStep.Until}
 */
record TimedRounds(Draw source, Pace pace, Seed seed, int needed, int number, long startNanos)
    implements Rounds {
  /** Draws the faults of a round. */
  interface Draw {
    Round round(int number, Seed seed);
  }

  /**
   * The faults of one round.
   *
   * @param steps sorted by their times, which are relative to the start of the round
   * @param nanos the length of the round
   */
  record Round(List<Step> steps, long nanos) {
    /** These steps by their times, and then a pause. Steps of the same time keep their order. */
    static Round withPause(List<Step> steps, Pace pace, Seed seed) {
      List<Step> sorted = steps.stream().sorted(Comparator.comparingLong(Step::nanos)).toList();
      long quiet = seed.child("quiet").between(pace.quietMin(), pace.quietMax());
      return new Round(sorted, sorted.getLast().nanos() + quiet);
    }
  }

  static FaultSchedule schedule(Draw source, Pace pace, Seed seed) {
    return schedule(source, pace, seed, 0);
  }

  static FaultSchedule schedule(Draw source, Pace pace, Seed seed, int needed) {
    return RoundSchedule.of(new TimedRounds(source, pace, seed, needed, 0, pace.first()));
  }

  @Override
  public boolean hasFaultsToCome(StoreView view, RoundPosition position) {
    return number < needed || (number == needed && !position.steps().isEmpty());
  }

  @Override
  public Optional<Drawn> draw(StoreView view, RoundPosition position, long nanos) {
    if (startNanos + position.actionNanos() > pace.last() && number >= needed) {
      return Optional.empty();
    }
    Round round = source.round(number, seed);
    List<RoundStep> steps = new ArrayList<>();
    for (Step step : round.steps()) {
      boolean isFirst = steps.isEmpty();
      steps.add(new RoundStep.Until(startNanos + step.nanos()));
      steps.add(new RoundStep.Perform(step.action(), step.awaited(), isFirst));
    }
    return Optional.of(
        new Drawn(
            steps,
            new TimedRounds(
                source, pace, seed.next(), needed, number + 1, startNanos + round.nanos())));
  }
}
