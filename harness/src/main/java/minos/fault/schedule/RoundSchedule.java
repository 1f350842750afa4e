package minos.fault.schedule;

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
 * @param left steps of the current round, with times since the run began
 * @param isFresh whether no step of the current round has begun
 * @param over when the current round is over
 * @param asking when the last step began, until it has completed; empty if it is not awaited
 */
record RoundSchedule(
    Draw draw,
    Pace pace,
    Seed seed,
    int needed,
    int number,
    List<Step> left,
    boolean isFresh,
    long over,
    OptionalLong asking)
    implements FaultSchedule {

  /** Draws the faults of a round. */
  interface Draw {
    Round round(int number, Seed seed);
  }

  /**
   * @param steps in the order of their times, which are relative to the begin of the round
   * @param nanos how long it takes
   */
  record Round(List<Step> steps, long nanos) {}

  static FaultSchedule of(Draw draw, Pace pace, Seed seed) {
    return of(draw, pace, seed, 0);
  }

  static FaultSchedule of(Draw draw, Pace pace, Seed seed, int needed) {
    return new RoundSchedule(
        draw, pace, seed, needed, 0, List.of(), false, pace.first(), OptionalLong.empty());
  }

  @Override
  public boolean hasFaultsToCome() {
    return number < needed || (number == needed && !left.isEmpty());
  }

  @Override
  public Next next(long nanos) {
    if (asking.isPresent()) {
      return later(nanos - asking.getAsLong()).next(nanos);
    }
    if (left.isEmpty()) {
      return over > pace.last() && number >= needed ? new Next.Done() : nextRound().next(nanos);
    }
    Step step = left.getFirst();
    return nanos < step.nanos()
        ? new Next.Wait(step.nanos(), this)
        : step.begin(
            isFresh, after(step.awaited() ? OptionalLong.of(nanos) : OptionalLong.empty()));
  }

  private RoundSchedule after(OptionalLong asking) {
    return new RoundSchedule(
        draw, pace, seed, needed, number, left.subList(1, left.size()), false, over, asking);
  }

  /**
   * Delays the remaining steps by the time that the previous step took, so that the intervals
   * between them stay the same.
   */
  private RoundSchedule later(long nanos) {
    List<Step> rest = left.stream().map(step -> step.later(nanos)).toList();
    return new RoundSchedule(
        draw, pace, seed, needed, number, rest, isFresh, over + nanos, OptionalLong.empty());
  }

  private RoundSchedule nextRound() {
    Round round = draw.round(number, seed);
    List<Step> steps = round.steps().stream().map(step -> step.later(over)).toList();
    return new RoundSchedule(
        draw,
        pace,
        seed.next(),
        needed,
        number + 1,
        steps,
        true,
        over + round.nanos(),
        OptionalLong.empty());
  }
}
