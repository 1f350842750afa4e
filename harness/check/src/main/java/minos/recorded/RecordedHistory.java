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
 * An externally recorded history. It passes only if enough operations succeeded and the verdict
 * depends on neither a guessed model nor a skipped line.
 *
 * @param omissions the events that are missing because lines were skipped
 */
public record RecordedHistory(Columns columns, MissingEventCounts omissions) {
  /**
   * Rejects a history without values, because built-in models would pass writes and reads that are
   * all nil.
   */
  public void requireValues() throws UncheckableHistoryException {
    Optional<String> problem = UnusedInput.noValuesError(columns);
    if (problem.isPresent()) {
      throw new UncheckableHistoryException(problem.get());
    }
  }

  /**
   * Checks the history, and makes the verdict unknown if it cannot be trusted.
   *
   * @param choices one checker for each model that fits, the most likely first
   * @param needsCompletions whether the user has named a check that can fail because of a missing
   *     completion
   */
  public <E extends Exception> AmbiguousModelCheck.Result check(
      List<ChosenChecker> choices,
      boolean needsCompletions,
      AmbiguousModelCheck.CheckerRunner<E> runner)
      throws E {
    AmbiguousModelCheck.Result result = AmbiguousModelCheck.check(runner, columns, choices);
    boolean isAggregate = result.choice().model().source() == AssumedModel.Source.WORKLOAD;
    Verdict verdict = HistoryTrustCheck.checkSuccessRate(result.verdict(), SuccessRate.of(columns));
    if (!result.choice().hasCustomModel()) {
      verdict = HistoryTrustCheck.checkTransactionSteps(verdict, new TransactionSteps(columns));
    }
    verdict =
        HistoryTrustCheck.checkSkippedLines(omissions, verdict, needsCompletions || isAggregate);
    return new AmbiguousModelCheck.Result(result.choice(), verdict, result.isDecided());
  }

  /** Returns warnings about input that the check did not use. */
  public List<String> warnings(List<ChosenChecker> choices, AmbiguousModelCheck.Result result) {
    List<String> warnings = new ArrayList<>(SuccessRate.of(columns).noSuccessReasons().toList());
    if (result.choice().hasCustomModel()) {
      return warnings;
    }
    String model = result.choice().model().name();
    UnusedInput.missingValuesWarning(columns, model).ifPresent(warnings::add);
    if (result.isDecided() && choices.size() == 1) {
      new IgnoredResults(columns)
          .byModel(model)
          .ifPresent(what ->
              warnings.add(
                  "the model %s %s; if that is an old value, a version or an error, choose a model for it (see minos list), or record the operation as fail or info"
                      .formatted(model, what)));
    }
    return warnings;
  }
}
