package minos.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.fault.FaultRecord;
import minos.fault.schedule.FaultScript;
import minos.results.FinishedRun;
import minos.shrink.FailedRun;

/**
 * The rounds in the failed runs of a scenario; all figures are sums.
 *
 * @param failures 0 if the scenario has no faults that repeat
 * @param toFailure the rounds until the runs failed
 * @param whole the rounds after which another began
 * @param wholeNanos the time that those took
 * @param failureNanos the time until the runs failed
 */
record MeasuredRounds(
    int failures, double toFailure, int whole, long wholeNanos, long failureNanos) {
  private static final MeasuredRounds NONE = new MeasuredRounds(0, 0, 0, 0, 0);

  static MeasuredRounds of(List<FailedRun<Optional<FinishedRun>>> failedRuns) {
    MeasuredRounds sum = NONE;
    for (FailedRun<Optional<FinishedRun>> failed : failedRuns) {
      FinishedRun run = failed.recording().orElseThrow();
      Optional<FaultScript> script =
          run.info().test().faults().script().filter(it -> it.repeats() && !run.faults().isEmpty());
      List<Long> starts = run.faults().stream().map(FaultRecord::requestedNanos).toList();
      sum =
          script.isPresent()
              ? sum.plusRun(script.get(), starts, failed.loadNanosToFailure())
              : sum.plusRounds(run.rounds());
    }
    return sum;
  }

  /** A run goes on after its failure beside accepted findings, or if only its logs show that. */
  MeasuredRounds plusRun(FaultScript script, List<Long> faultStarts, long nanosToFailure) {
    int faultsToFailure = (int) faultStarts.stream().filter(it -> it <= nanosToFailure).count();
    int ended = script.roundsBegun(faultStarts.size()) - 1;
    return new MeasuredRounds(
        failures + 1,
        toFailure + Math.max(1, script.roundsInjected(faultsToFailure)),
        whole + ended,
        wholeNanos + faultStarts.get(ended * script.entries().size()) - faultStarts.getFirst(),
        failureNanos + nanosToFailure);
  }

  private MeasuredRounds plusRounds(int rounds) {
    return new MeasuredRounds(failures, toFailure + rounds, whole, wholeNanos, failureNanos);
  }

  /**
   * The rounds that a run needs, however slowly the store recovers: twice those of a failure, since
   * a change may put the bug off. A late failure does not ask for more than fit into the load.
   */
  int neededIn(Duration load) {
    double mean = failures == 0 ? 0 : toFailure / failures;
    return Math.clamp(roundsIn(load), (int) Math.ceil(mean), (int) Math.ceil(2 * mean));
  }

  /**
   * How many rounds of faults a run of this length has; 0 if not known. If all runs have failed in
   * their first round, a round is taken to last until then.
   */
  int roundsIn(Duration load) {
    long roundNanos = whole > 0 ? wholeNanos / whole : failureNanos / Math.max(1, failures);
    return roundNanos == 0 ? 0 : (int) (load.toNanos() / roundNanos);
  }
}
