package minos.model;

import java.util.List;
import java.util.Optional;

/**
 * A model whose steps run in an external program. An unexpected line in the program's output may go
 * unnoticed until the program ends, so checkers must call {@link #whyUntrustworthy} before giving a
 * verdict.
 */
public interface ExternalModel<S> extends Model<S> {
  /**
   * Returns why the steps so far cannot be trusted; empty if they can. May block, so call it
   * rarely.
   */
  Optional<String> whyUntrustworthy();

  /**
   * Announces the steps that the checker will request next, so that one round trip can fetch them
   * all.
   */
  void prefetch(S state, List<Call> calls);

  /** The {@link #whyUntrustworthy} of a model, if it is an external one. */
  static Optional<String> failureOf(Model<?> model) {
    return model instanceof ExternalModel<?> external
        ? external.whyUntrustworthy()
        : Optional.empty();
  }
}
