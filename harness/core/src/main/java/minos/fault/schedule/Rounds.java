package minos.fault.schedule;

import java.util.List;
import java.util.Optional;

/**
 * Draws the rounds (short sequences of waits, injections and healings) of a {@link RoundSchedule},
 * as a {@link SchedulePattern} or a {@link FaultScript} says. Immutable.
 */
interface Rounds {
  /** The steps of one round, and the source of the later rounds. */
  record DrawnRound(List<RoundStep> steps, Rounds laterRounds) {}

  /**
   * Draws the next round; empty if the schedule has ended.
   *
   * @param position the schedule's progress at the end of the previous round
   * @param nanos the time since the run began
   */
  Optional<DrawnRound> draw(StoreView view, RoundPosition position, long nanos);

  /** Whether a selected fault is still to come; the run is then extended for a while. */
  boolean hasPendingFaults(StoreView view, RoundPosition position);

  /** Whether the rounds depend on what the store does, and so need a current view of it. */
  default boolean reactsToStore() {
    return false;
  }

  /** See {@link FaultSchedule#shiftNanos}. */
  default long shiftNanos() {
    return 0;
  }
}
