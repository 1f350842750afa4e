package minos.check.online;

import java.util.List;
import java.util.Locale;
import minos.check.proof.OperationFormatter;
import minos.check.proof.Reason;
import minos.history.Operation;
import minos.model.Model;
import minos.model.Models;

/**
 * An operation whose result no order explains, found while the history was being recorded.
 *
 * @param refused the first operation to return that no order explains
 * @param possible states that the object could have been in by then, in words
 * @param seenNanos when it was found, in nanoseconds since the run began; not before it returned
 * @param isOfOwnModel whether the operation may mean something else than its name suggests
 */
public record LinearizabilityViolation(
    Operation refused, List<String> possible, long seenNanos, boolean isOfOwnModel) {
  private static final double NANOS_PER_SECOND = 1e9;

  LinearizabilityViolation(Operation refused, List<String> possible, long seenNanos) {
    this(refused, possible, seenNanos, false);
  }

  LinearizabilityViolation seenAt(long now, Model<?> model) {
    return new LinearizabilityViolation(refused, possible, now, !Models.isBuiltIn(model));
  }

  /** The time at which the violation was found, such as {@code 3.016 s}. */
  public String seen() {
    return String.format(Locale.ROOT, "%.3f s", seenNanos / NANOS_PER_SECOND);
  }

  /** Describes the violation in one sentence. */
  public String sentence() {
    return reason().toString();
  }

  public Reason reason() {
    return Reason.of("No order explains this result: %s%s%s.")
        .formatted(
            isOfOwnModel
                ? OperationFormatter.neutralPhrase(refused)
                : OperationFormatter.phrase(refused),
            refused.key() == null ? "" : " on key " + refused.key(),
            possible.isEmpty() ? "" : "; the state could be " + String.join(", ", possible));
  }
}
