package minos.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.fault.schedule.FaultScript;
import minos.results.FinishedRun;
import minos.shrink.FailedRun;

/**
 * The rounds of faults that the runs of a scenario had begun when they failed, and the time that
 * these took; both in all.
 *
 * @param failures 0 if the scenario has no faults that repeat
 */
record RoundsToFailure(int failures, int rounds, long nanos) {
  private static final RoundsToFailure NONE = new RoundsToFailure(0, 0, 0);

  static RoundsToFailure of(List<FailedRun<Optional<FinishedRun>>> failedRuns) {
    return failedRuns.stream()
        .flatMap(it -> it.recording().map(run -> of(run, it.loadNanosToFailure())).stream())
        .reduce(NONE, RoundsToFailure::plus);
  }

  /** Beside accepted findings, a run goes on after its failure. */
  private static RoundsToFailure of(FinishedRun run, long nanos) {
    int faults = (int) run.faults().stream().filter(it -> it.requestedNanos() <= nanos).count();
    return run.info()
        .test()
        .faults()
        .script()
        .filter(FaultScript::repeats)
        .map(script -> new RoundsToFailure(1, script.roundsBegun(faults), nanos))
        .orElse(NONE);
  }

  private RoundsToFailure plus(RoundsToFailure more) {
    return new RoundsToFailure(failures + more.failures, rounds + more.rounds, nanos + more.nanos);
  }

  int mean() {
    return failures == 0 ? 0 : Math.ceilDiv(rounds, failures);
  }

  /** How many rounds a run of this length has. On average, a run fails in the middle of one. */
  int roundsIn(Duration load) {
    return nanos == 0 ? 0 : (int) ((rounds - failures / 2.0) * load.toNanos() / nanos);
  }
}
