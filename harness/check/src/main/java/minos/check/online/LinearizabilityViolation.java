package minos.check.online;

import java.util.List;
import java.util.Locale;
import minos.check.proof.OperationFormatter;
import minos.check.proof.Reason;
import minos.history.Operation;
import minos.model.Model;
import minos.model.Models;

/**
 * A non-linearizable operation, found while the history was being recorded.
 *
 * @param refused the earliest-completing operation that cannot be linearized
 * @param possibleStates describes the object's possible states at that point
 * @param detectedNanos when the violation was found, counted from the start of the run; never
 *     before the operation returned
 * @param hasCustomModel whether the model is user-defined, so that the operation may not mean what
 *     its name suggests
 */
public record LinearizabilityViolation(
    Operation refused, List<String> possibleStates, long detectedNanos, boolean hasCustomModel) {
  private static final double NANOS_PER_SECOND = 1e9;

  LinearizabilityViolation(Operation refused, List<String> possibleStates) {
    this(refused, possibleStates, /* detectedNanos= */ 0, /* hasCustomModel= */ false);
  }

  LinearizabilityViolation withDetectionTime(long now, Model<?> model) {
    return new LinearizabilityViolation(refused, possibleStates, now, !Models.isBuiltIn(model));
  }

  /** The time at which the violation was found, such as {@code 3.016 s}. */
  public String detectionTime() {
    return String.format(Locale.ROOT, "%.3f s", detectedNanos / NANOS_PER_SECOND);
  }

  /** Describes the violation in one sentence. */
  public String sentence() {
    return reason().toString();
  }

  public Reason reason() {
    return Reason.format(
        "No order explains this result: %s%s%s.",
        hasCustomModel
            ? OperationFormatter.genericPhrase(refused)
            : OperationFormatter.phrase(refused),
        refused.key() == null ? "" : " on key " + refused.key(),
        possibleStates.isEmpty()
            ? ""
            : "; the state could be " + String.join(", ", possibleStates));
  }
}
