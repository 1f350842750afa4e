package minos.fault.schedule;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import minos.fault.schedule.FaultSchedule.Next;
import minos.fault.schedule.FaultSchedule.Step;
import minos.fault.schedule.SequentialSchedule.Pace;
import minos.generate.Seed;

/**
 * Injects faults in rounds, and draws each round when the previous one is over; several faults of a
 * round may be active at once. Ends with the pace's last begin.
 *
 * @param needed number of rounds until each selected fault has had its turn
 * @param number of the next round, from 0
 */
record RoundSchedule(Draw draw, Pace pace, Seed seed, int needed, int number, CurrentRound current)
    implements FaultSchedule {

  /** Draws the faults of a round. */
  interface Draw {
    Round round(int number, Seed seed);
  }

  /**
   * @param steps in the order of their times, which are relative to the begin of the round
   * @param nanos how long it takes
   */
  record Round(List<Step> steps, long nanos) {
    /** These steps by their times, and then a pause. Steps of the same time keep their order. */
    static Round withPause(List<Step> steps, Pace pace, Seed seed) {
      List<Step> sorted = steps.stream().sorted(Comparator.comparingLong(Step::nanos)).toList();
      long quiet = seed.child("quiet").between(pace.quietMin(), pace.quietMax());
      return new Round(sorted, sorted.getLast().nanos() + quiet);
    }
  }

  /**
   * How far the current round has come.
   *
   * @param left its remaining steps, with times since the run began
   * @param isFresh whether no step of it has begun
   * @param over when it is over
   * @param asking when the last step began, until it has completed; empty if it is not awaited
   */
  record CurrentRound(List<Step> left, boolean isFresh, long over, OptionalLong asking) {
    CurrentRound afterStep(OptionalLong began) {
      return new CurrentRound(left.subList(1, left.size()), false, over, began);
    }

    /**
     * Delays the remaining steps by the time that the previous step took, so that the intervals
     * between them stay the same.
     */
    CurrentRound later(long nanos) {
      List<Step> rest = left.stream().map(step -> step.later(nanos)).toList();
      return new CurrentRound(rest, isFresh, over + nanos, OptionalLong.empty());
    }
  }

  static FaultSchedule of(Draw draw, Pace pace, Seed seed) {
    return of(draw, pace, seed, 0);
  }

  static FaultSchedule of(Draw draw, Pace pace, Seed seed, int needed) {
    CurrentRound none = new CurrentRound(List.of(), false, pace.first(), OptionalLong.empty());
    return new RoundSchedule(draw, pace, seed, needed, 0, none);
  }

  @Override
  public boolean hasFaultsToCome() {
    return number < needed || (number == needed && !current.left().isEmpty());
  }

  @Override
  public Next next(long nanos) {
    if (current.asking().isPresent()) {
      return with(current.later(nanos - current.asking().getAsLong())).next(nanos);
    }
    if (current.left().isEmpty()) {
      return current.over() > pace.last() && number >= needed
          ? new Next.Done()
          : nextRound().next(nanos);
    }
    Step step = current.left().getFirst();
    OptionalLong asking = step.awaited() ? OptionalLong.of(nanos) : OptionalLong.empty();
    return nanos < step.nanos()
        ? new Next.Wait(step.nanos(), this)
        : new Next.Begin(
            step.action(), step.awaited(), current.isFresh(), with(current.afterStep(asking)));
  }

  private RoundSchedule with(CurrentRound round) {
    return new RoundSchedule(draw, pace, seed, needed, number, round);
  }

  private RoundSchedule nextRound() {
    Round round = draw.round(number, seed);
    CurrentRound fresh = new CurrentRound(round.steps(), true, round.nanos(), OptionalLong.empty());
    return new RoundSchedule(
        draw, pace, seed.next(), needed, number + 1, fresh.later(current.over()));
  }
}
