package minos.check;

import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minos.check.proof.Certificate;
import minos.check.proof.Reasons;
import minos.check.proof.Step;
import minos.check.proof.ViolationExplainer;
import minos.history.Operation;
import minos.model.Model;

/**
 * Contradictory operations on one object, with an explanation.
 *
 * @param refused the first operation, by completion, that fits no legal order
 * @param possible the object's possible states when {@code refused} returned; empty if unknown. The
 *     list may be incomplete, and it ignores indeterminate operations that no result depends on
 * @param certificate the violated rule and the operations involved
 * @param explanation a step-by-step explanation; computed on demand
 * @param order the longest legal order of some of the contradictory operations; empty if none is
 *     known
 */
public record Counterexample(
    Operation refused,
    List<String> possible,
    Certificate certificate,
    Supplier<List<String>> explanation,
    Supplier<List<Step>> order) {

  /** Creates a counterexample that is explained by a single sentence. */
  public Counterexample(Operation refused, List<String> possible, Certificate certificate) {
    this(
        refused,
        possible,
        certificate,
        () -> Reasons.of(ViolationExplainer.sentence(certificate)),
        /* order= */ List::of);
  }

  /**
   * A copy with a detailed explanation, computed from the model and all operations on the object.
   */
  public Counterexample explained(Model<?> model, Supplier<List<Operation>> history) {
    Certificate refined = ViolationExplainer.refine(certificate, history);
    return new Counterexample(
        refused,
        possible,
        refined,
        () -> Reasons.of(ViolationExplainer.explainInFull(model, refined, refused, history.get())),
        () -> ViolationExplainer.longestLegalPrefix(model, refined, refused));
  }

  /**
   * The contradictory operations, including {@code refused}, in invocation order. The contradiction
   * holds regardless of the rest of the history.
   */
  public List<Operation> core() {
    return Stream.concat(certificate.operations().stream(), Stream.of(refused))
        .distinct()
        .sorted(Comparator.comparingLong(operation -> operation.invocation().index()))
        .toList();
  }

  /** Explains the contradiction in one sentence. */
  public String sentence() {
    return ViolationExplainer.sentence(certificate).toString();
  }
}
