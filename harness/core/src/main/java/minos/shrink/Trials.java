package minos.shrink;

import java.util.List;
import java.util.Optional;

/**
 * Tests which schedules reproduce the recorded failure, in the simulation or with real programs.
 */
public interface Trials {
  /**
   * A candidate (a reduced schedule) that reproduced the failure.
   *
   * @param candidateIndex its index in the list given to {@link Trials#findFailing}
   * @param executed the schedule as executed up to the failure
   */
  record Failure(int candidateIndex, RunSchedule executed) {}

  /**
   * Returns a failing candidate, preferring earlier ones; empty if none fails.
   *
   * @param seeds how many random seeds to try for each candidate
   */
  Optional<Failure> findFailing(List<Reduction> candidates, int seeds);

  /** Returns candidates that keep only the likely causes of the latest failure. */
  List<Reduction> reductionsToLikelyCauses();

  /**
   * Whether a run takes only milliseconds, so that small gains and thousands of candidates are
   * worth a try.
   */
  boolean areRunsCheap();

  boolean isTimeUp();

  /** The number of runs so far. */
  long runCount();
}
