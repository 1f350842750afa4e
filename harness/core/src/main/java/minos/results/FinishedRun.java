package minos.results;

import java.util.List;
import java.util.Optional;
import minos.check.Verdict;
import minos.fault.FaultRecord;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.run.Coverage;
import minos.run.RunOptions;
import minos.run.Test;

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
  private static final int OPERATIONS_PER_ROUND = 100;

  public Verdict verdict() {
    return outcome.verdict();
  }

  /**
   * How often the faults of its script have begun. A load without faults has a round every so many
   * operations, and any other run is one round.
   */
  public int rounds() {
    Test test = info.test();
    if (test.faults().script().isPresent()) {
      return test.faults().script().get().roundsBegun(faults.size());
    }
    return test.drawsFaults() || test.clients().ops().isPresent()
        ? 1
        : Math.max(1, Math.ceilDiv(history.operations().size(), OPERATIONS_PER_ROUND));
  }

  /** See {@link FaultScript#roundsInjected}. */
  public double roundsInjected() {
    Optional<FaultScript> script = info.test().faults().script();
    return script.isPresent() ? script.get().roundsInjected(faults.size()) : rounds();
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

  /**
   * The rounds that count for a fix. One in which a fault hit nothing does not, nor one without the
   * election that the failure needed, unless a server rightly refused to take part in it.
   */
  public int countedRounds() {
    Optional<FaultScript> script = info.test().faults().script();
    if (!isConclusive() || script.isEmpty()) {
      return isConclusive() ? wholeRounds() : 0;
    }
    int rounds = script.get().roundsWithoutMiss(faults, wholeRounds());
    int refusals = (int) faults.stream().filter(FaultRecord::isRefusedDamage).count();
    return script.get().awaitsElection()
        ? Math.min(rounds, coverage.leaderChanges().orElse(rounds) + refusals)
        : rounds;
  }
}
