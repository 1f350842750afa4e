package minos.recorded;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.check.SuccessRate;
import minos.check.Verdict;
import minos.check.anomaly.transaction.TransactionSteps;
import minos.history.Columns;
import minos.history.read.event.MissingEventCounts;
import minos.recorded.infer.IgnoredResults;
import minos.recorded.infer.UnusedInput;

/**
 * A history that Minos did not record, with the rules of its verdict: a pass needs enough
 * successes, and may rest on no guess and no skipped line.
 *
 * @param omissions what it lacks, since lines were skipped
 */
public record RecordedHistory(Columns columns, MissingEventCounts omissions) {
  /** Built-in models would pass writes and reads that are all nil. */
  public void requireValues() throws UncheckableHistoryException {
    Optional<String> lack = UnusedInput.noValues(columns);
    if (lack.isPresent()) {
      throw new UncheckableHistoryException(lack.get());
    }
  }

  /**
   * @param choices one for each model that fits, the most likely first
   * @param needsCompletions whether the user has named a check that a missing completion can fail
   */
  public <E extends Exception> AmbiguousModelCheck.Result check(
      List<ChosenChecker> choices,
      boolean needsCompletions,
      AmbiguousModelCheck.CheckerRunner<E> runner)
      throws E {
    AmbiguousModelCheck.Result result = AmbiguousModelCheck.check(runner, columns, choices);
    boolean isAggregate = result.choice().model().source() == AssumedModel.Source.WORKLOAD;
    Verdict verdict = HistoryTrustCheck.of(result.verdict(), SuccessRate.of(columns));
    if (!result.choice().hasOwnModel()) {
      verdict = HistoryTrustCheck.ofSteps(verdict, new TransactionSteps(columns));
    }
    verdict = HistoryTrustCheck.without(omissions, verdict, needsCompletions || isAggregate);
    return new AmbiguousModelCheck.Result(result.choice(), verdict, result.isDecided());
  }

  /** What the check has left unused, in sentences. */
  public List<String> warnings(List<ChosenChecker> choices, AmbiguousModelCheck.Result result) {
    List<String> warnings = new ArrayList<>(SuccessRate.of(columns).neverSucceeded().toList());
    if (result.choice().hasOwnModel()) {
      return warnings;
    }
    String model = result.choice().model().name();
    UnusedInput.missingValues(columns, model).ifPresent(warnings::add);
    if (result.isDecided() && choices.size() == 1) {
      new IgnoredResults(columns)
          .ofModel(model)
          .ifPresent(what ->
              warnings.add(
                  "the model %s %s; if that is an old value, a version or an error, choose a model for it (see minos list), or record the operation as fail or info"
                      .formatted(model, what)));
    }
    return warnings;
  }
}
