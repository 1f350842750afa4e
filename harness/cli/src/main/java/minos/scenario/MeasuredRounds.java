package minos.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.fault.FaultRecord;
import minos.fault.schedule.FaultScript;
import minos.results.FinishedRun;
import minos.shrink.FailedRun;

/**
 * The rounds of faults in the failed runs of a scenario; all figures are sums.
 *
 * @param failures 0 if the scenario has no faults that repeat
 * @param toFailure the rounds that had begun when the runs failed
 * @param whole the rounds after which another began
 * @param wholeNanos the time that those took
 */
record MeasuredRounds(int failures, int toFailure, int whole, long wholeNanos) {
  private static final MeasuredRounds NONE = new MeasuredRounds(0, 0, 0, 0);

  static MeasuredRounds of(List<FailedRun<Optional<FinishedRun>>> failedRuns) {
    MeasuredRounds sum = NONE;
    for (FailedRun<Optional<FinishedRun>> failed : failedRuns) {
      Optional<FinishedRun> run = failed.recording().filter(it -> !it.faults().isEmpty());
      Optional<FaultScript> script =
          run.flatMap(it -> it.info().test().faults().script()).filter(FaultScript::repeats);
      if (script.isPresent()) {
        List<Long> starts =
            run.orElseThrow().faults().stream().map(FaultRecord::requestedNanos).toList();
        sum = sum.plusRun(script.get(), starts, failed.loadNanosToFailure());
      }
    }
    return sum;
  }

  /** Beside accepted findings, a run goes on after its failure. */
  MeasuredRounds plusRun(FaultScript script, List<Long> faultStarts, long failureNanos) {
    int faultsToFailure = (int) faultStarts.stream().filter(it -> it <= failureNanos).count();
    int ended = script.roundsBegun(faultStarts.size()) - 1;
    return new MeasuredRounds(
        failures + 1,
        toFailure + script.roundsBegun(faultsToFailure),
        whole + ended,
        wholeNanos + faultStarts.get(ended * script.entries().size()) - faultStarts.getFirst());
  }

  /**
   * The rounds that a run needs, however slowly the store recovers: twice those of a failure, since
   * a change may put the bug off. A late failure does not ask for more than fit into the load.
   */
  int neededIn(Duration load) {
    int mean = failures == 0 ? 0 : Math.ceilDiv(toFailure, failures);
    return Math.clamp(roundsIn(load), mean, 2 * mean);
  }

  /** How many rounds a run of this length has; 0 if no run has shown the length of a round. */
  int roundsIn(Duration load) {
    return wholeNanos == 0 ? 0 : (int) (whole * load.toNanos() / wholeNanos);
  }
}
