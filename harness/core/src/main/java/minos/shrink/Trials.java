package minos.shrink;

import java.util.List;
import java.util.Optional;

/**
 * Finds out which schedules fail as the recorded run did: in the simulation, or with real programs.
 */
public interface Trials {
  /**
   * @param candidate its index
   * @param executed what it has done until it failed
   */
  record Failure(int candidate, RunSchedule executed) {}

  /**
   * Returns a candidate that fails, an early one if several do; empty if none does.
   *
   * @param seeds how many random seeds each is worth
   */
  Optional<Failure> first(List<Reduction> candidates, int seeds);

  /**
   * What the latest failure suggests as its cause; far smaller schedules than single steps would
   * reach.
   */
  List<Reduction> likelyCauses();

  /**
   * Whether a run takes only milliseconds, so that small gains and thousands of candidates are
   * worth a try.
   */
  boolean areCheap();

  boolean isOver();

  /** The number of runs so far. */
  long count();
}
