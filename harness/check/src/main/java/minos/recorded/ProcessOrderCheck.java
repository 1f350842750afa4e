package minos.recorded;

import java.util.Optional;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.weaker.SequentialConsistency;
import minos.history.Columns;
import minos.history.order.ProcessOrder;
import minos.recorded.RecordedCheck.CheckerRunner;

/**
 * Checks a history in which the order of events lacks some of the order within processes; see
 * {@link ProcessOrder}. One way to add that order can prove the history valid, and the history
 * without it can prove a violation. If neither does, slower checks close the gap.
 */
final class ProcessOrderCheck {
  private static final int EXPLAINED_OPERATIONS_MAX = 100;

  private ProcessOrderCheck() {}

  /**
   * Checks the history.
   *
   * @param option the option with which the user can drop the order at tied times
   */
  static <E extends Exception> Decision check(
      CheckerRunner<E> runner, Columns columns, ChosenChecker choice, String option) throws E {
    Columns ordered = ProcessOrder.restore(columns);
    Decision strict = new Decision(choice, ordered, runner.check(ordered, choice));
    Optional<Checker> bySession = withoutRealTime(choice);
    if (strict.validity() == Validity.VALID || bySession.equals(Optional.of(choice.checker()))) {
      return strict;
    }
    boolean hasRealTime = columns.time(0) < columns.time(columns.events() - 1);
    if (!hasRealTime && bySession.isPresent()) {
      return strict.withVerdict(runner.check(ordered, bySession.get()));
    }
    Decision weak = new Decision(choice, columns, runner.check(columns, choice));
    if (weak.validity() != Validity.VALID) {
      return weak;
    }
    Optional<Verdict> exact =
        choice.objectModel().map(model -> runner.check(columns, new TiedCalls(model)));
    Validity validity = exact.map(Verdict::validity).orElse(Validity.UNKNOWN);
    if (validity == Validity.VALID) {
      return weak;
    }
    // A checker of sessions explains a violation better, but is slow for long histories of objects.
    if (bySession.isPresent() && (exact.isEmpty() || columns.size() <= EXPLAINED_OPERATIONS_MAX)) {
      Verdict session = runner.check(ordered, bySession.get());
      if (session.validity() == Validity.INVALID) {
        return strict.withVerdict(session);
      }
    }
    return validity == Validity.INVALID
        ? weak.withVerdict(exact.orElseThrow())
        : weak.undecided(
            ("Operations of several processes begin exactly when their previous ones end, and the"
                 + " verdict may depend on their order. Record finer times, or add %s to let them"
                 + " overlap, as porcupine does.")
                .formatted(option));
  }

  /** The checker for the same promise without real time; the same one if it uses none. */
  private static Optional<Checker> withoutRealTime(ChosenChecker choice) {
    return choice.checker() instanceof IsolationChecker isolation
        ? Optional.of(isolation.withoutRealTime())
        : choice.objectModel().map(SequentialConsistency::new);
  }
}
