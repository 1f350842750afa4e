package minos.model;

import java.util.List;
import java.util.Optional;

/**
 * A model that gets its steps from outside, and can tell only afterwards whether each answer
 * belonged to its question. A checker asks for that before it gives a verdict.
 */
public interface ExternalModel<S> extends Model<S> {
  /** Why the steps so far cannot be trusted; empty if they can. May wait, so ask seldom. */
  Optional<String> failure();

  /** Announces steps that are about to be asked for, so that one exchange can fetch them all. */
  void prefetch(S state, List<Call> calls);

  /** The {@link #failure} of a model, if it is an external one. */
  static Optional<String> failureOf(Model<?> model) {
    return model instanceof ExternalModel<?> external ? external.failure() : Optional.empty();
  }
}
