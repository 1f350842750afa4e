package minos.results;

import java.util.List;
import minos.check.Verdict;
import minos.fault.FaultRecord;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.run.Coverage;
import minos.run.RunOptions;

/**
 * The result of a run.
 *
 * @param history empty if it does not fit in memory
 * @param checkNanos how long the check took
 */
public record FinishedRun(
    RunFolder folder,
    RunInfo info,
    History history,
    Outcome outcome,
    List<FaultRecord> faults,
    Coverage coverage,
    long checkNanos) {

  public Verdict verdict() {
    return outcome.verdict();
  }

  /** How often the faults of its script have begun; 1 without a script. */
  public int rounds() {
    return info.test().faults().script().map(it -> it.roundsBegun(faults.size())).orElse(1);
  }

  /** The last round may be cut short. */
  public int wholeRounds() {
    return Math.max(1, rounds() - 1);
  }

  /** Whether nothing kept the run from showing a further bug: no doubt, and no early end. */
  public boolean isConclusive() {
    return outcome.doubts().isEmpty()
        && !(info.test().get(RunOptions.FAIL_FAST)
            && outcome.findings().stream().anyMatch(Finding::isSeenByClients));
  }

  /** The rounds that count for a fix. One without the election that the failure needed does not. */
  public int countedRounds() {
    if (!isConclusive()) {
      return 0;
    }
    return info.test().faults().script().filter(FaultScript::awaitsElection).isPresent()
        ? Math.min(wholeRounds(), coverage.leaderChanges().orElse(wholeRounds()))
        : wholeRounds();
  }
}
