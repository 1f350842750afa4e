package minos.check;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;
import minos.history.Operation;
import minos.model.ExternalModel;
import minos.model.Model;

/** Internal helpers for {@link Verdict}, kept out of its public API. */
public final class Verdicts {
  private Verdicts() {}

  public static Verdict invalid(String checker, Reason reason) {
    return new Verdict(Validity.INVALID, checker, Reasons.of(reason), List.of());
  }

  public static Verdict unknown(String checker, Reason reason) {
    return new Verdict(Validity.UNKNOWN, checker, Reasons.of(reason), List.of());
  }

  /** Returns the verdict, or unknown if the model is a failed {@link ExternalModel}. */
  public static Verdict unknownIfModelFailed(Model<?> model, Verdict verdict) {
    return ExternalModel.failureOf(model)
        .map(why -> Verdict.unknown(verdict.checker(), "Not checked: " + why + "."))
        .orElse(verdict);
  }

  /** The counterexamples of the verdict and of all its parts, in order. */
  public static Stream<Counterexample> counterexamples(Verdict verdict) {
    return Stream.concat(
        verdict.counterexample().stream(),
        verdict.parts().stream().flatMap(Verdicts::counterexamples));
  }

  /**
   * The operations of the smallest counterexample in a verdict or its parts; empty if there is
   * none.
   */
  public static List<Operation> smallestContradiction(Verdict verdict) {
    return counterexamples(verdict)
        .map(Counterexample::core)
        .min(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }
}
