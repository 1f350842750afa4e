package minos.recorded;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import minos.check.Validity;
import minos.check.Verdict;
import minos.history.Columns;
import minos.model.FifoQueue;
import minos.recorded.infer.AggregateCheckInference;
import minos.recorded.infer.IgnoredResults;

/**
 * Checks a history with every model that fits its operations, so that a wrong guess never hides a
 * violation. With an inferred model, the verdict is unknown if the fitting models disagree. A pass
 * also becomes unknown if the model ignored what operations returned, or had too little to check.
 * The verdict's reason then names the option that selects a model.
 */
public final class AmbiguousModelCheck {
  private AmbiguousModelCheck() {}

  /**
   * The verdict, with its checker and model.
   *
   * @param isDecided false if doubt about the model made the verdict unknown
   */
  public record Result(ChosenChecker choice, Verdict verdict, boolean isDecided) {}

  /** Runs a checker on the history; the CLI may also run Knossos. */
  public interface CheckerRunner<E extends Exception> {
    Verdict check(ChosenChecker choice) throws E;
  }

  /**
   * Runs the checkers and combines their verdicts.
   *
   * @param choices one checker per model, the most likely first; only the first explains violations
   */
  public static <E extends Exception> Result check(
      CheckerRunner<E> runner, Columns columns, List<ChosenChecker> choices) throws E {
    ChosenChecker first = choices.getFirst();
    List<Result> results =
        new ArrayList<>(List.of(new Result(first, runner.check(first), /* isDecided= */ true)));
    // Assume that queues are FIFO; try other orders only if FIFO is violated.
    boolean isFifoQueue = first.model().name().equals(new FifoQueue().name());
    if (isFifoQueue && validity(results.getFirst()) == Validity.VALID) {
      return downgradeIfDoubtful(results.getFirst(), columns, List.of(first));
    }
    for (ChosenChecker other : choices.subList(1, choices.size())) {
      if (validity(results.getLast()) == Validity.UNKNOWN) {
        break;
      }
      results.add(
          new Result(other, runner.check(other.withoutExplanations()), /* isDecided= */ true));
    }
    Validity firstValidity = validity(results.getFirst());
    boolean modelsAgree = results.stream().allMatch(result -> validity(result) == firstValidity);
    return modelsAgree
        ? downgradeIfDoubtful(results.getFirst(), columns, choices)
        : ambiguousResult(results, choices);
  }

  /**
   * Downgrades the result to unknown if the inferred model ignored results or had too little to
   * check.
   */
  private static Result downgradeIfDoubtful(
      Result result, Columns columns, List<ChosenChecker> choices) {
    AssumedModel model = result.choice().model();
    IgnoredResults ignored = new IgnoredResults(columns);
    boolean isValid = validity(result) == Validity.VALID;
    Optional<String> doubt =
        isValid ? doubtAboutPass(model, ignored, choices) : doubtAboutViolation(result, ignored);
    if (doubt.isEmpty()) {
      return result;
    }
    String reason =
        "Minos inferred %s, which found %s violation, but %s. If that model is correct, add %s %1$s; see minos list for others."
            .formatted(model.name(), isValid ? "no" : "a", doubt.get(), model.option());
    return new Result(
        result.choice(),
        Verdict.unknown(result.verdict().checker(), reason),
        /* isDecided= */ false);
  }

  /** Why a pass with an inferred model cannot be trusted; empty if it can. */
  private static Optional<String> doubtAboutPass(
      AssumedModel model, IgnoredResults ignored, List<ChosenChecker> choices) {
    return switch (model.source()) {
      case ASKED, JEPSEN, RUN -> Optional.empty(); // the model was given, not inferred
      case WORKLOAD ->
          ignored
              .findForCheck(model.name())
              .or(() -> AggregateCheckInference.missingEvidence(ignored.columns(), model.name()));
      case OPERATIONS -> {
        Optional<String> doubt = ignored.findForModel(model.name());
        boolean allModelsIgnoreResults =
            doubt.isPresent()
                && choices.stream()
                    .skip(1)
                    .allMatch(other -> ignored.findForModel(other.model().name()).isPresent());
        yield allModelsIgnoreResults ? doubt : Optional.empty();
      }
    };
  }

  /** Doubts a violation if the inferred model ignores that a cas returned 0 (refused). */
  private static Optional<String> doubtAboutViolation(Result result, IgnoredResults ignored) {
    AssumedModel model = result.choice().model();
    boolean isInferred = model.source() == AssumedModel.Source.OPERATIONS;
    if (validity(result) != Validity.INVALID || !isInferred) {
      return Optional.empty();
    }
    Optional<String> refusedCas = ignored.findRefusedCas();
    boolean modelIgnoresRefusal =
        refusedCas.isPresent() && ignored.findForModel(model.name()).isPresent();
    return modelIgnoresRefusal ? refusedCas : Optional.empty();
  }

  private static Validity validity(Result result) {
    return result.verdict().validity();
  }

  private static Result ambiguousResult(List<Result> results, List<ChosenChecker> choices) {
    List<String> names = choices.stream().map(choice -> choice.model().name()).toList();
    String verdictPerModel =
        results.stream()
            .map(result ->
                "as %s it is %s".formatted(result.choice().model().name(), verdictWord(result)))
            .collect(Collectors.joining(", "));
    String reason =
        "The operations fit more than one model, and the verdict depends on the model: %s. Choose one: %s."
            .formatted(
                verdictPerModel,
                choices.stream()
                    .map(choice -> choice.model().option() + " " + choice.model().name())
                    .collect(Collectors.joining(" or ")));
    Verdict first = results.getFirst().verdict();
    List<Verdict> modelVerdicts =
        results.stream().map(AmbiguousModelCheck::withoutCounterexample).toList();

    return new Result(
        choices.getFirst().withModelName(String.join(" or ", names)),
        new Verdict(Validity.UNKNOWN, first.checker(), List.of(reason), modelVerdicts),
        /* isDecided= */ false);
  }

  private static String verdictWord(Result result) {
    String property = result.choice().property();
    return switch (validity(result)) {
      case VALID -> property;
      case INVALID -> "not " + property;
      case UNKNOWN -> "unknown";
    };
  }

  /**
   * Drops the counterexample: it holds for one model only, but reports would show it as definite.
   */
  private static Verdict withoutCounterexample(Result result) {
    Verdict verdict = result.verdict();
    return new Verdict(
        verdict.validity(),
        verdict.checker() + " as " + result.choice().model().name(),
        verdict.reasons(),
        List.of());
  }
}
