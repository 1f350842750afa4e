package minos.check.aggregate;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks that each {@code echo} returns the payload that it sent. */
final class EchoCheck {
  private EchoCheck() {}

  static CheckFindings run(ObjectHistory history) {
    history.requireSupportedOperations("echo", List.of("echo"));
    CheckFindings findings = new CheckFindings(history);
    int[] answered = history.operations().filter(history::isOk).toArray();
    for (int echo : answered) {
      if (!isEchoed(history.argument(echo), history.result(echo))) {
        findings.report(
            "%s sent %s, but got %s back.",
            history.describe(echo), history.argument(echo), history.result(echo));
      }
    }
    long unanswered =
        history
            .operations()
            .filter(echo -> history.hasCompletion(echo) && !history.isOk(echo))
            .count();
    if (answered.length == 0) {
      findings.addDoubt("Not checked: no echo came back.");
    } else if (unanswered > 0) {
      findings.addNote(
          "%,d of the echoes got no answer or an error. Maelstrom counts that as a violation."
              .formatted(unanswered));
    }
    return findings;
  }

  /** Maelstrom records the whole reply, whose field {@code echo} has the payload. */
  private static boolean isEchoed(@Nullable Object sent, @Nullable Object reply) {
    return Objects.equals(sent, reply)
        || (reply instanceof Map<?, ?> body
            && body.containsKey("echo")
            && Objects.equals(sent, body.get("echo")));
  }
}
