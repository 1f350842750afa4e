package minos.check.proof;

import static minos.check.proof.RealTimeOrder.precedes;

import java.util.List;
import minos.history.Mismatch;
import minos.history.Operation;
import minos.model.Call;
import minos.model.MismatchCalls;
import minos.model.OneValue;

/** Explains and verifies a contradiction that involves a {@link Mismatch}. */
final class RefusedCas {
  private RefusedCas() {}

  static boolean isIn(Certificate.NoOrder certificate) {
    return !mismatches(certificate).isEmpty();
  }

  private static List<Operation> mismatches(Certificate.NoOrder certificate) {
    return certificate.operations().stream().filter(it -> Mismatch.of(it) != Mismatch.NO).toList();
  }

  static Reason sentence(Certificate.NoOrder certificate) {
    List<Operation> mismatches = mismatches(certificate);
    List<Operation> others =
        certificate.operations().stream().filter(it -> !mismatches.contains(it)).toList();
    return Reason.format(
        "%s, but the value cannot have differed%s: %s",
        OperationFormatter.formatList(mismatches),
        mismatches.size() == 1 ? "" : " each time",
        others.isEmpty() ? "nobody had changed it" : OperationFormatter.formatList(others));
  }

  /**
   * Whether a listed cas was refused between two moments at which the register had the expected
   * value, although it got that value only once.
   */
  static boolean liesWithinItsValue(
      Certificate.NoOrder certificate, OperationEffects effects, List<Operation> history) {
    if (!(effects.model() instanceof OneValue register)) {
      return false;
    }
    List<Operation> listed = certificate.operations();
    return mismatches(certificate).stream()
        .anyMatch(mismatch -> {
          Object value = MismatchCalls.excludedValue(Call.forModel(register, mismatch));
          boolean isInitial = !effects.fitsInitialState(mismatch);
          long writeCount = history.stream().filter(it -> effects.mayHaveAdded(it, value)).count();
          boolean hadItBefore =
              listed.stream()
                  .filter(it -> precedes(it, mismatch))
                  .anyMatch(it -> effects.observed(it, value) || effects.mayHaveAdded(it, value));
          return (isInitial ? writeCount == 0 : writeCount == 1 && hadItBefore)
              && listed.stream()
                  .anyMatch(it -> precedes(mismatch, it) && effects.observed(it, value));
        });
  }
}
