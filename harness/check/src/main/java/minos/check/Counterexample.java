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
 * Operations on one object that contradict each other, with an explanation.
 *
 * @param refused the first operation to return that no order explains
 * @param possible descriptions of the states that the object could have been in when that operation
 *     returned. States left by an operation of unknown outcome that explains nothing are omitted,
 *     and a very long list is cut off; empty if the states are not known
 * @param certificate the contradiction, by a named rule
 * @param explanation the contradiction step by step, in sentences; computed on demand
 * @param order a longest legal order of the counterexample's operations; empty if none is known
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
        List::of);
  }

  /**
   * A copy with a detailed explanation, computed from the model and all operations on the object.
   */
  public Counterexample explained(Model<?> model, Supplier<List<Operation>> history) {
    Certificate named = ViolationExplainer.refine(certificate, history);
    return new Counterexample(
        refused,
        possible,
        named,
        () -> Reasons.of(ViolationExplainer.explainInFull(model, named, refused, history.get())),
        () -> ViolationExplainer.longestLegalPrefix(model, named, refused));
  }

  /**
   * The few operations that contradict each other, in the order of their invocation; {@code
   * refused} is one of them. Nothing else in the history can explain them.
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
