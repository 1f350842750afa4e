package minos.recorded;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import minos.check.Validity;
import minos.model.FifoQueue;
import minos.recorded.infer.AggregateCheckInference;
import minos.recorded.infer.IgnoredResults;
import minos.recorded.infer.QueueModelEvidence;

/**
 * Checks a history with every model that fits its operations. A pass with an inferred model also
 * becomes unknown if the model ignored what operations returned, or had too little to check.
 */
public final class AmbiguousModelCheck {
  private AmbiguousModelCheck() {}

  /** Checks the history with one model. */
  public interface OneModel<E extends Exception> {
    Decision check(ChosenChecker choice) throws E;
  }

  /**
   * Runs the checkers and combines their verdicts.
   *
   * @param choices one checker per model, the most likely first; only the first explains violations
   */
  public static <E extends Exception> Decision check(
      List<ChosenChecker> choices, OneModel<E> oneModel) throws E {
    Decision first = oneModel.check(choices.getFirst());
    if (first.validity() == Validity.UNKNOWN || choices.size() == 1) {
      return downgradeIfDoubtful(first, choices);
    }
    // A test of a priority queue does not enqueue serial numbers, but that cannot prove a
    // violation.
    if (first.validity() == Validity.VALID
        && first.choice().model().name().equals(new FifoQueue().name())
        && QueueModelEvidence.enqueuesSerialNumbers(first.columns())) {
      return downgradeIfDoubtful(first, List.of(first.choice()));
    }
    Decision agreed =
        Readings.requireAgreement(
            "The operations fit more than one model",
            choices.stream().map(it -> it.model().option() + " " + it.model().name()).toList(),
            first,
            other -> Optional.of(oneModel.check(choices.get(other).withoutExplanations())));
    if (agreed.isDecided()) {
      return downgradeIfDoubtful(agreed, choices);
    }
    String names =
        choices.stream().map(it -> it.model().name()).collect(Collectors.joining(" or "));
    return new Decision(
        agreed.choice().withModelName(names),
        agreed.columns(),
        agreed.verdict(),
        /* isDecided= */ false);
  }

  /**
   * Downgrades the result to unknown if the inferred model ignored results or had too little to
   * check.
   */
  private static Decision downgradeIfDoubtful(Decision result, List<ChosenChecker> choices) {
    AssumedModel model = result.choice().model();
    IgnoredResults ignored = new IgnoredResults(result.columns());
    boolean isValid = result.validity() == Validity.VALID;
    Optional<String> doubt =
        isValid ? doubtAboutPass(model, ignored, choices) : doubtAboutViolation(result, ignored);
    if (doubt.isEmpty()) {
      return result;
    }
    String reason =
        "Minos inferred %s, which found %s violation, but %s. If that model is correct, add %s %1$s; see minos list for others."
            .formatted(model.name(), isValid ? "no" : "a", doubt.get(), model.option());
    return result.undecided(reason);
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

  /**
   * Doubts a violation if the inferred model ignores what an update returned, which may be a
   * refusal.
   */
  private static Optional<String> doubtAboutViolation(Decision result, IgnoredResults ignored) {
    AssumedModel model = result.choice().model();
    boolean isInferred = model.source() == AssumedModel.Source.OPERATIONS;
    if (result.validity() != Validity.INVALID || !isInferred) {
      return Optional.empty();
    }
    Optional<String> refusal = ignored.findRefusal();
    boolean modelIgnoresRefusal =
        refusal.isPresent() && ignored.findForModel(model.name()).isPresent();
    return modelIgnoresRefusal ? refusal : Optional.empty();
  }
}
