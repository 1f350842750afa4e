package minos.shrink;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import minos.run.series.Footprint;
import minos.run.series.TestRunner;

/**
 * Runs the shrinker's candidates in the simulation, where a schedule that fails with a seed always
 * fails with that seed.
 */
public final class SimulatedTrials implements Trials {
  private final Predicate<RunSchedule> fails;

  private final TestRunner runner;
  private long runCount;

  /** The shrinker offers the same candidates again after each reduction, and with more seeds. */
  private final Set<RunSchedule> passed = new HashSet<>();

  /**
   * Creates the trials.
   *
   * @param fails whether a schedule fails in the same way as the original run; called on several
   *     threads
   * @param runner at the end of its budget, the smallest schedule so far is the result
   */
  public SimulatedTrials(Predicate<RunSchedule> fails, TestRunner runner) {
    this.fails = fails;

    this.runner = runner;
  }

  /** Tries all candidates with one seed before the next seed. */
  @Override
  public Optional<Failure> findFailing(List<Reduction> candidates, int seeds) {
    List<Failure> tries = new ArrayList<>();
    for (int seedOffset = 0; seedOffset < seeds; seedOffset++) {
      for (int index = 0; index < candidates.size(); index++) {
        RunSchedule schedule = candidates.get(index).schedule();
        tries.add(new Failure(index, schedule.withSeed(schedule.seed() + seedOffset)));
      }
    }
    List<Failure> failed = new ArrayList<>();
    runner.<Failure, Boolean, RuntimeException>runInOrder(
        tries.stream().filter(it -> !passed.contains(it.executed())).iterator(),
        Footprint.SIMULATED,
        tried -> () -> fails.test(tried.executed()),
        (tried, hasFailed, nanos) -> {
          runCount++;
          if (hasFailed) {
            failed.add(tried);
          } else {
            passed.add(tried.executed());
          }
          return failed.isEmpty();
        });
    return failed.stream().findFirst();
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
    return runner.isOver();
  }

  @Override
  public long runCount() {
    return runCount;
  }
}
