package minos.results;

import java.util.List;
import minos.check.Verdict;
import minos.fault.FaultRecord;
import minos.history.History;
import minos.outcome.Outcome;
import minos.run.Coverage;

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
}
