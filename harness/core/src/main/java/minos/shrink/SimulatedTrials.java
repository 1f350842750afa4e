package minos.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs the shrinker's candidates in the simulation, where a schedule that fails with a seed always
 * fails with that seed.
 */
public final class SimulatedTrials implements Trials {
  private final Predicate<RunSchedule> fails;
  private final BooleanSupplier isTimeUp;
  private final int threads;
  private long runCount;

  /**
   * Creates the trials.
   *
   * @param fails whether a schedule fails in the same way as the original run; called on several
   *     threads
   * @param isTimeUp whether time is up; the smallest schedule so far is then the result
   */
  public SimulatedTrials(Predicate<RunSchedule> fails, BooleanSupplier isTimeUp, int threads) {
    this.fails = fails;
    this.isTimeUp = isTimeUp;
    this.threads = threads;
  }

  /** Tries all candidates with one seed before the next seed. */
  @Override
  public Optional<Failure> findFailing(List<Reduction> candidates, int seeds) {
    List<RunSchedule> tries = new ArrayList<>();
    for (int seedOffset = 0; seedOffset < seeds; seedOffset++) {
      for (Reduction candidate : candidates) {
        tries.add(candidate.schedule().withSeed(candidate.schedule().seed() + seedOffset));
      }
    }
    for (int from = 0; from < tries.size() && !isTimeUp(); from += threads) {
      List<RunSchedule> batch = tries.subList(from, Math.min(tries.size(), from + threads));
      runCount += batch.size();
      Stream<RunSchedule> schedules = threads > 1 ? batch.parallelStream() : batch.stream();
      int firstFailing = schedules.map(fails::test).toList().indexOf(true);
      if (firstFailing >= 0) {
        int candidateIndex = (from + firstFailing) % candidates.size();
        return Optional.of(new Failure(candidateIndex, batch.get(firstFailing)));
      }
    }
    return Optional.empty();
  }

  @Override
  public List<Reduction> reductionsToLikelyCauses() {
    return List.of();
  }

  @Override
  public boolean areRunsCheap() {
    return true;
  }

  @Override
  public boolean isTimeUp() {
    return isTimeUp.getAsBoolean();
  }

  @Override
  public long runCount() {
    return runCount;
  }
}
