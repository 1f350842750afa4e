package minos.check.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import minos.history.Operation;

/**
 * Explains a violation of a user-defined model, without assuming what its operations mean.
 *
 * @param operations the operations that the explanation lists
 * @param refused the non-linearizable operation
 * @param possibleStates the last states in which the non-linearizable operation was tried
 * @param isConfirmed whether a second, exhaustive search confirmed the violation
 */
public record CustomModelExplanation(
    OmittedPrefix omitted,
    List<Operation> operations,
    Operation refused,
    List<String> possibleStates,
    Optional<ModelRejection> rejection,
    boolean isConfirmed) {
  private static final String ANOMALY_NAME = "no order";
  private static final int STATES_SHOWN_MAX = 3;

  /**
   * A summary of the earlier, unlisted operations.
   *
   * @param states their possible end states; empty if time ran out
   * @param unknownCount the number of unlisted operations of unknown outcome, which may take effect
   *     later
   */
  public record OmittedPrefix(int operationCount, List<String> states, int unknownCount) {}

  /** The model's own reason for refusing the operation in a state. */
  public record ModelRejection(String state, String reason) {}

  public Certificate certificate() {
    Reason explanation =
        Reason.format(
            "%s, which fits no order. When it returned, the state was %s.%s%s",
            OperationFormatter.genericPhrase(refused),
            formatStates(possibleStates),
            rejection.map(this::quoteRejection).orElse(""),
            describeOmitted());
    return new Certificate.InProse(ANOMALY_NAME, operations, explanation, /* isTitled= */ true);
  }

  /**
   * Explains the violation step by step.
   *
   * @param order a legal order of the operations that returned before the refused one
   */
  public List<Reason> explainInFull(List<Step> order) {
    List<Reason> lines =
        new ArrayList<>(List.of(Reason.of("Cause: " + ANOMALY_NAME + "." + describeOmitted())));
    for (Step step : order) {
      boolean isFirstStep = lines.size() == 1;
      lines.add(
          Reason.format(
              "%s %s; the state is then %s.",
              isFirstStep ? "In one legal order," : "Next,",
              OperationFormatter.genericPhrase(step.operation()),
              OperationFormatter.truncate(step.state())));
    }
    lines.add(
        Reason.of(
            "This operation cannot be linearized: ",
            OperationFormatter.genericPhrase(refused),
            ".",
            rejection.map(this::quoteRejection).orElse("")));
    if (omitted.unknownCount() > 0) {
      lines.add(
          Reason.format(
              "Earlier operations of unknown outcome (%d) may have happened at any time, but"
                  + " cannot explain this.",
              omitted.unknownCount()));
    }
    lines.add(
        Reason.of(
            isConfirmed
                ? "A second search, through all orders of the listed operations, confirms this."
                : "The listed operations have too many orders to try them all again."));
    return lines;
  }

  private String quoteRejection(ModelRejection modelRejection) {
    String sentenceStart =
        possibleStates.size() == 1
            ? " The"
            : " In " + OperationFormatter.truncate(modelRejection.state()) + ", the";
    return "%s model says: \"%s\"."
        .formatted(sentenceStart, OperationFormatter.truncate(modelRejection.reason()));
  }

  private String describeOmitted() {
    if (omitted.operationCount() == 0) {
      return "";
    }
    String earlier =
        String.format(
            Locale.ROOT, " Earlier operations (%,d) are not listed", omitted.operationCount());
    return earlier
        + (omitted.states().isEmpty()
            ? "."
            : "; they leave the state " + formatStates(omitted.states()) + ".");
  }

  private static String formatStates(List<String> states) {
    Stream<String> others = states.size() > STATES_SHOWN_MAX ? Stream.of("others") : Stream.empty();
    return OperationFormatter.joinWithOr(
        Stream.concat(
                states.stream().limit(STATES_SHOWN_MAX).map(OperationFormatter::truncate), others)
            .toList());
  }
}
