package minos.check.weaker;

import java.util.function.IntPredicate;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.linear.Linearizability;
import minos.history.Columns;
import minos.model.OneValue;
import org.jspecify.annotations.Nullable;

/**
 * Checks a store whose reads may return any past state. Updates must be linearizable, and the
 * {@linkplain #FINAL_FIELD final reads} must reflect all acknowledged updates.
 *
 * @param checksSessions whether to also require monotonic reads and read-your-writes; see {@link
 *     SessionOrder}
 */
public record StaleReads(Linearizability baseChecker, boolean checksSessions) implements Checker {
  /** The field that marks reads invoked after the nodes had time to converge. */
  public static final String FINAL_FIELD = "final";

  @Override
  public String name() {
    return checksSessions ? "sequential-reads" : "stale-reads";
  }

  @Override
  public Checker brief() {
    return new StaleReads(baseChecker.brief(), checksSessions);
  }

  @Override
  public Verdict check(Columns history, Budget budget) {
    try {
      IntPredicate isOkRead =
          op ->
              history.isOk(op)
                  && BoundedStaleness.isCompletedRead(baseChecker.model(), history, op);
      Verdict stateVerdict = checkStates(history, isOkRead, budget);
      if (!checksSessions || stateVerdict.validity() == Validity.INVALID) {
        return stateVerdict;
      }
      return new SessionOrder(history, isOkRead, initialValue())
          .violation()
          .map(reason -> Verdicts.invalid(name(), reason))
          .orElse(stateVerdict);
    } catch (IllegalArgumentException e) {
      return Verdict.unknown(name(), "Not checked: %s.".formatted(e.getMessage()));
    }
  }

  /**
   * Checks linearizability after moving the invocations of reads earlier. Ordinary reads move to
   * the start of the run. Final reads move to the first final read, since an update of unknown
   * outcome may still be spreading between nodes.
   */
  private Verdict checkStates(Columns history, IntPredicate isOkRead, Budget budget) {
    IntPredicate isFinalRead = op -> isOkRead.test(op) && isFinal(history, op);
    IntPredicate isOrdinaryRead =
        op ->
            BoundedStaleness.isCompletedRead(baseChecker.model(), history, op)
                && !isFinalRead.test(op);
    int firstFinalRead =
        history.operations().filter(isFinalRead).findFirst().orElse(history.size());
    // A read is final by its field, not by its time: ordinary reads of a lagging node can occur
    // even after the first final read.
    Columns backdated =
        history
            .withBeginsAt(isFinalRead, op -> history.time(history.invoked(firstFinalRead)))
            .withBeginsAt(isOrdinaryRead, op -> Long.MIN_VALUE);
    Verdict verdict =
        BoundedStaleness.withReasonPrefix(
            name(),
            "Even if reads may be stale: ",
            baseChecker.named(name()).check(backdated, budget));
    boolean hasReads = history.operations().anyMatch(isOkRead);
    boolean hasFinalReads = firstFinalRead < history.size();
    return verdict.validity() == Validity.VALID && hasReads && !hasFinalReads
        ? Verdict.unknown(
            name(), "No read ran after the nodes converged, so lost writes cannot be detected.")
        : verdict;
  }

  private @Nullable Object initialValue() {
    return baseChecker.model() instanceof OneValue register
        ? register.initial().orElse(null)
        : null;
  }

  private static boolean isFinal(Columns history, int op) {
    return history.furtherFields(history.invoked(op)).containsKey(FINAL_FIELD);
  }
}
