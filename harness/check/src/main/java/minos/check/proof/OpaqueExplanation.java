package minos.check.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import minos.history.Operation;

/**
 * Explains a violation of a user's model, in words that assume nothing about its operations.
 *
 * @param possible the states in which the refused operation was tried last
 * @param isConfirmed whether all orders of the operations were tried a second time
 */
public record OpaqueExplanation(
    Before before,
    List<Operation> operations,
    Operation refused,
    List<String> possible,
    Optional<Objection> objection,
    boolean isConfirmed) {
  private static final String RULE = "no order";
  private static final int STATES_MAX = 3;

  /**
   * The operations before the listed ones.
   *
   * @param states that they can lead to; empty if time ran out
   * @param unknown further ones of unknown outcome, which may take effect later
   */
  public record Before(int operations, List<String> states, int unknown) {}

  /** The model's own reason for refusing the operation in a state. */
  public record Objection(String state, String reason) {}

  public Certificate certificate() {
    Reason evidence =
        Reason.of(
                possible.size() == 1
                    ? "%s, but the state was %s in every possible order.%s%s"
                    : "%s, which fits no possible state: %s.%s%s")
            .formatted(
                OperationFormatter.neutralPhrase(refused),
                either(possible),
                objection.map(this::quoted).orElse(""),
                start());
    return new Certificate.Told(RULE, operations, evidence, true);
  }

  /**
   * @param order a legal one of the operations that returned before the refused one
   */
  public List<Reason> inFull(List<Step> order) {
    List<Reason> lines = new ArrayList<>(List.of(Reason.of("Cause: " + RULE + "." + start())));
    for (Step step : order) {
      lines.add(
          Reason.of("%s %s; the state is then %s.")
              .formatted(
                  lines.size() == 1 ? "In one legal order," : "Next,",
                  OperationFormatter.neutralPhrase(step.operation()),
                  OperationFormatter.cut(step.state())));
    }
    lines.add(
        Reason.of(
            "No order has a place for this: ",
            OperationFormatter.neutralPhrase(refused),
            ".",
            objection.map(this::quoted).orElse("")));
    if (before.unknown() > 0) {
      lines.add(
          Reason.of(
                  "Earlier operations of unknown outcome (%d) may have happened at any time, but"
                      + " cannot explain this.")
              .formatted(before.unknown()));
    }
    lines.add(
        Reason.of(
            isConfirmed
                ? "A second search, through all orders of the listed operations, confirms this."
                : "The listed operations have too many orders to try them all again."));
    return lines;
  }

  private String quoted(Objection it) {
    String opening =
        possible.size() == 1 ? " The" : " In " + OperationFormatter.cut(it.state()) + ", the";
    return "%s model says: \"%s\".".formatted(opening, OperationFormatter.cut(it.reason()));
  }

  private String start() {
    if (before.operations() == 0) {
      return "";
    }
    String earlier =
        String.format(Locale.ROOT, " Earlier operations (%,d) are not listed", before.operations());
    return earlier
        + (before.states().isEmpty()
            ? "."
            : "; they leave the state " + either(before.states()) + ".");
  }

  private static String either(List<String> states) {
    Stream<String> others = states.size() > STATES_MAX ? Stream.of("others") : Stream.empty();
    return OperationFormatter.either(
        Stream.concat(states.stream().limit(STATES_MAX).map(OperationFormatter::cut), others)
            .toList());
  }
}
