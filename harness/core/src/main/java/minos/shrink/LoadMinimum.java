package minos.shrink;

import java.util.List;
import java.util.function.ToLongFunction;
import minos.run.Test;

/**
 * How far a run of a scenario must get. A build that is slower, also to recover, or that refuses
 * changes, would otherwise pass with the bug still in it.
 */
public final class LoadMinimum {
  /** A build of the same speed needs no longer load, even on a somewhat slower machine. */
  private static final double SHARE_OF_RUN = 0.8;

  /** A race that showed at once must not demand the speed of a whole run from a slow fix. */
  private static final double FAILURES_PER_RUN_MAX = 25;

  private LoadMinimum() {}

  /**
   * The simulation needs no minimum: its time does not depend on the store's speed.
   *
   * @param rounds the rounds of faults that the failures needed
   */
  public static Test addTo(Test scenario, List<? extends FailedRun<?>> failures, int rounds) {
    if (scenario.isSimulated() || failures.isEmpty()) {
      return scenario;
    }
    return scenario.with(
        scenario
            .clients()
            .with(
                scenario
                    .clients()
                    .settings()
                    .withMinOperations((long) mean(failures, FailedRun::operationsToFailure))
                    .withMinChanges(changesNeeded(scenario, failures))
                    .withMinRounds(rounds)));
  }

  private static long changesNeeded(Test scenario, List<? extends FailedRun<?>> failures) {
    boolean hasFaults = failures.stream().anyMatch(it -> !it.schedule().faults().isEmpty());
    double changes = mean(failures, FailedRun::changesToFailure);
    // A race needs two changes at once, so half of them make it four times as rare. Without faults
    // there is no reason to refuse any, and a run must have about as many as a whole one had.
    double failuresPerRun =
        scenario.time().toNanos() / mean(failures, FailedRun::loadNanosToFailure);
    double factor = Math.clamp(SHARE_OF_RUN * failuresPerRun, 1, FAILURES_PER_RUN_MAX);
    return (long) (hasFaults ? changes : factor * changes);
  }

  private static double mean(
      List<? extends FailedRun<?>> failures, ToLongFunction<FailedRun<?>> measure) {
    return failures.stream().mapToLong(measure).average().orElseThrow();
  }
}
