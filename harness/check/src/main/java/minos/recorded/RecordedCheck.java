package minos.recorded;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.ComposedChecker;
import minos.check.SuccessRate;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.anomaly.transaction.TransactionSteps;
import minos.history.Columns;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.format.ReadingOption;
import minos.history.order.ProcessOrder;
import minos.history.read.LoadedHistory;
import minos.history.read.event.Ambiguity;
import minos.model.NilReads;
import minos.recorded.infer.IgnoredResults;
import minos.recorded.infer.UnusedInput;

/**
 * Checks an externally recorded history in each of its plausible {@link Readings}. The verdict is
 * also unknown if too few operations succeeded, or if a skipped line could change it.
 */
public record RecordedCheck<E extends Exception>(
    Chooser<E> chooser, CheckerRunner<E> runner, Settings settings) {

  /** Finds a checker for each model that fits a history, the most likely first. */
  public interface Chooser<E extends Exception> {
    List<ChosenChecker> choose(Columns columns) throws UncheckableHistoryException, E;
  }

  /**
   * What the user asked for.
   *
   * @param needsCompletions whether a missing completion can make the check report a violation
   * @param measuresDurations whether the check depends on the unit of the times
   * @param nilReads what a read of nil means; empty if the user has not said it
   */
  public record Settings(
      boolean needsCompletions, boolean measuresDurations, Optional<NilReads> nilReads) {
    public static final Settings DEFAULT = new Settings(false, false, Optional.empty());
  }

  /** Creates a check that runs Minos's own checkers, each within the limits. */
  public static RecordedCheck<RuntimeException> within(
      Budget budget, Chooser<RuntimeException> chooser) {
    return new RecordedCheck<>(
        chooser,
        (columns, checker) ->
            ComposedChecker.verdictOrUnknown(checker.name(), () -> checker.check(columns, budget)),
        Settings.DEFAULT);
  }

  /** Rejects a history whose values are all nil, since it would pass trivially. */
  public static void requireValues(Columns columns) throws UncheckableHistoryException {
    Optional<String> problem = UnusedInput.noValuesError(columns);
    if (problem.isPresent()) {
      throw new UncheckableHistoryException(problem.get());
    }
  }

  public Decision check(LoadedHistory loaded) throws UncheckableHistoryException, E {
    Decision decision = checkReadings(loaded, loaded.otherReadings().names(), ambiguities(loaded));
    return decision.withVerdict(HistoryTrustCheck.checkDoubts(decision.verdict(), loaded.doubts()));
  }

  /**
   * For callers that keep only the first reading of a file: says which option is needed, unless all
   * readings have the same definite verdict.
   */
  public Optional<String> findUnsettled(LoadedHistory loaded) throws E {
    List<Ambiguity> open = ambiguities(loaded);
    FieldNames names = loaded.otherReadings().names();
    if (open.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> advice =
        Optional.of(
            open.getFirst().question() + ". " + Readings.choose(options(open.getFirst(), names)));
    try {
      return checkReadings(loaded, names, open).validity() == Validity.UNKNOWN
          ? advice
          : Optional.empty();
    } catch (UncheckableHistoryException e) {
      return advice;
    }
  }

  private List<Ambiguity> ambiguities(LoadedHistory loaded) {
    List<Ambiguity> relevant = new ArrayList<>();
    for (Ambiguity ambiguity : loaded.otherReadings().ambiguities()) {
      if (settings.measuresDurations() || !ambiguity.isAboutUnit()) {
        relevant.add(ambiguity);
      }
    }
    return relevant;
  }

  private static List<String> options(Ambiguity ambiguity, FieldNames names) {
    return ambiguity.entries().stream().map(entry -> names.with(entry).option()).toList();
  }

  /** Checks every combination of answers to the open questions. */
  private Decision checkReadings(LoadedHistory loaded, FieldNames names, List<Ambiguity> open)
      throws UncheckableHistoryException, E {
    if (open.isEmpty()) {
      return checkModels(loaded, names);
    }
    Ambiguity ambiguity = open.getFirst();
    Decision first =
        checkReadings(
            loaded, names.with(ambiguity.entries().getFirst()), open.subList(1, open.size()));
    return Readings.requireAgreement(
        ambiguity.question(),
        options(ambiguity, names),
        first,
        reading -> {
          FieldNames otherNames = names.with(ambiguity.entries().get(reading));
          try {
            LoadedHistory other = loaded.otherReadings().source().load(otherNames);
            return Optional.of(checkReadings(other, otherNames, ambiguities(other)));
          } catch (UncheckableHistoryException e) {
            return Optional.empty();
          } catch (IOException | MalformedHistoryException e) {
            return Optional.of(first.undecided("Not checked: " + e.getMessage()));
          }
        });
  }

  private Decision checkModels(LoadedHistory loaded, FieldNames names)
      throws UncheckableHistoryException, E {
    Columns columns = loaded.columns();
    Decision decision =
        AmbiguousModelCheck.check(
            chooser.choose(columns), choice -> checkNilReads(columns, choice, names));
    Verdict verdict =
        HistoryTrustCheck.checkSuccessRate(decision.verdict(), SuccessRate.of(columns));
    if (!decision.choice().hasCustomModel()) {
      verdict = HistoryTrustCheck.checkTransactionSteps(verdict, new TransactionSteps(columns));
    }
    boolean isInferredAggregateCheck =
        decision.choice().model().source() == AssumedModel.Source.WORKLOAD;
    return decision.withVerdict(
        HistoryTrustCheck.checkSkippedLines(
            loaded.missingEvents(),
            verdict,
            settings.needsCompletions() || isInferredAggregateCheck));
  }

  private Decision checkNilReads(Columns columns, ChosenChecker choice, FieldNames names) throws E {
    Optional<Columns> withEmptyReads =
        settings.nilReads().equals(Optional.of(NilReads.ANY))
            ? Optional.empty()
            : NilReadCheck.withEmptyReads(columns, choice);
    Decision first = checkOnce(withEmptyReads.orElse(columns), choice, names);
    // An empty object is one of the states that a read without a result allows.
    return withEmptyReads.isEmpty()
            || settings.nilReads().isPresent()
            || first.validity() == Validity.VALID
        ? first
        : Readings.requireAgreement(
            NilReadCheck.QUESTION,
            NilReadCheck.OPTIONS,
            first,
            any -> Optional.of(checkOnce(columns, choice, names)));
  }

  private Decision checkOnce(Columns columns, ChosenChecker choice, FieldNames names) throws E {
    return ProcessOrder.hasTies(columns) && names.reading(ReadingOption.TIES).isEmpty()
        ? ProcessOrderCheck.check(
            runner, columns, choice, names.with(ReadingOption.TIES.with("concurrent")).option())
        : new Decision(choice, columns, runner.check(columns, choice));
  }

  /** Returns warnings about input that the check did not use. */
  public static List<String> warnings(LoadedHistory loaded, Decision decision) {
    Columns columns = loaded.columns();
    List<String> warnings = new ArrayList<>(SuccessRate.of(columns).noSuccessReasons().toList());
    if (decision.validity() == Validity.INVALID) {
      warnings.addAll(loaded.doubts());
    }
    if (decision.choice().hasCustomModel()) {
      return warnings;
    }
    AssumedModel model = decision.choice().model();
    UnusedInput.missingValuesWarning(columns, model.name()).ifPresent(warnings::add);
    if (decision.isDecided() && model.source() == AssumedModel.Source.ASKED) {
      new IgnoredResults(columns)
          .findForModel(model.name())
          .ifPresent(ignoredResult ->
              warnings.add(
                  "the model %s %s; if that is an old value, a version or an error, choose a model for it (see minos list), or record the operation as fail or info"
                      .formatted(model.name(), ignoredResult)));
    }
    return warnings;
  }

  /** Runs checkers within the user's limits. */
  public interface CheckerRunner<E extends Exception> {
    Verdict check(Columns columns, Checker checker);

    /** Runs a chosen checker; the CLI may ask Knossos instead, or as well. */
    default Verdict check(Columns columns, ChosenChecker choice) throws E {
      return check(columns, choice.checker());
    }
  }
}
