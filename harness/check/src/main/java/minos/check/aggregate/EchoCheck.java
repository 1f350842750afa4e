package minos.check.aggregate;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/** Checks that each {@code echo} returns the payload that it sent. */
final class EchoCheck {
  private EchoCheck() {}

  static CheckFindings of(ObjectHistory part) {
    part.each("echo", List.of("echo"), operation -> {});
    CheckFindings tally = new CheckFindings(part);
    int[] answered = part.operations().filter(part::isOk).toArray();
    for (int echo : answered) {
      if (!isEchoed(part.argument(echo), part.result(echo))) {
        tally.wrong(
            Reason.of("%s sent %s, but got %s back.")
                .formatted(part.describe(echo), part.argument(echo), part.result(echo)),
            echo);
      }
    }
    long unanswered =
        part.operations().filter(echo -> part.hasEnded(echo) && !part.isOk(echo)).count();
    if (answered.length == 0) {
      tally.unsure("Not checked: no echo came back.");
    } else if (unanswered > 0) {
      tally.note(
          "%,d of the echoes got no answer or an error. Maelstrom counts that as a violation."
              .formatted(unanswered));
    }
    return tally;
  }

  /** Maelstrom records the whole reply, whose field {@code echo} has the payload. */
  private static boolean isEchoed(@Nullable Object sent, @Nullable Object reply) {
    return Objects.equals(sent, reply)
        || (reply instanceof Map<?, ?> body
            && body.containsKey("echo")
            && Objects.equals(sent, body.get("echo")));
  }
}
