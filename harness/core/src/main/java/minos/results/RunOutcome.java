package minos.results;

import java.util.List;
import minos.check.Verdict;
import minos.fault.FaultRecord;
import minos.history.History;
import minos.run.Coverage;

/**
 * The result of a run.
 *
 * @param history empty if it does not fit in memory
 * @param faults empty if the run was aborted
 */
public record RunOutcome(
    RunFolder folder,
    RunInfo info,
    History history,
    Verdict verdict,
    List<FaultRecord> faults,
    Coverage coverage,
    long checkNanos) {

  /**
   * Marks the run as the smallest that shrinking found, in {@code run.json} and in the returned
   * copy.
   */
  public RunOutcome shrunk(String how) throws FileAccessException {
    RunInfo smallest = info.shrunk(how);
    smallest.writeTo(folder);
    return new RunOutcome(folder, smallest, history, verdict, faults, coverage, checkNanos);
  }
}
