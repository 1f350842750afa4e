package minos.run;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.ComposedChecker;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.knossos.Knossos;
import minos.check.knossos.KnossosMissingException;
import minos.check.knossos.KnossosModel;
import minos.check.linear.Linearizability;
import minos.check.proof.Witness;
import minos.history.Columns;
import minos.history.History;
import minos.outcome.Outcome;
import minos.outcome.UnwrittenValues;
import minos.time.RealTime;

/**
 * Runs a checker on a history within limits, and measures its time. Runs, hunts, shrinking and
 * {@code minos check} all check through this class. The check can be cancelled.
 */
public final class TimedCheck {
  /** How far the check's clock jumps when it is cancelled: past every deadline. */
  private static final long CANCEL_JUMP_NANOS = Long.MAX_VALUE / 2;

  private final Limits limits;
  private final RealTime clock = new RealTime();
  private volatile boolean cancelled;

  public TimedCheck(Limits limits) {
    this.limits = limits;
  }

  /** Ends a running check as if its time limit had been reached. Thread-safe. */
  public void cancel() {
    cancelled = true;
  }

  /** A verdict and the duration of the check. */
  public record TimedVerdict(Verdict verdict, long elapsedNanos) {}

  /** Checks a history; if the checker crashes, the verdict is unknown. */
  public TimedVerdict check(History history, Checker checker) {
    return timed(checker, () -> checker.check(history, budget()));
  }

  /**
   * Checks a history that is stored in columns, because a list of all its operations may not fit
   * into memory.
   */
  public TimedVerdict check(Columns columns, Checker checker) {
    return timed(checker, () -> checker.check(columns, budget()));
  }

  /**
   * Looks for another violation behind the values out of nowhere in a history. No further check
   * begins once the time limit has passed a second time.
   */
  public Optional<UnwrittenValues.Rest> findRest(History whole, Verdict verdict, Checker checker) {
    BooleanSupplier isTimeUp = budget().startTimer();
    return UnwrittenValues.findRest(
        whole,
        verdict,
        rest ->
            isTimeUp.getAsBoolean()
                ? Verdict.unknown(checker.name(), "The time limit has passed.")
                : check(rest, checker).verdict());
  }

  /** Adds the findings in a history to an outcome, without their causes. */
  public Outcome addTo(Outcome outcome, History history, Verdict verdict, Checker checker) {
    if (verdict.validity() != Validity.INVALID) {
      return outcome.withHistoryVerdict(verdict, /* operations= */ List.of());
    }
    Outcome whole = outcome.withHistoryVerdict(verdict, history.operations());
    return findRest(history, verdict, checker)
        .map(rest -> whole.withFindingsOfRest(rest.outcome()))
        .orElse(whole);
  }

  private TimedVerdict timed(Checker checker, Supplier<Verdict> check) {
    long startNanos = clock.nanos();
    Verdict verdict = ComposedChecker.verdictOrUnknown(checker.name(), check);
    return new TimedVerdict(verdict, clock.nanos() - startNanos);
  }

  /** Finds a linearization of one object's operations; empty if time or memory ran out. */
  public Optional<Witness> findWitness(Columns columns, Linearizability checker, int object) {
    return checker.witness(columns, object, budget());
  }

  /** Checks a history with Knossos. */
  public TimedVerdict check(Columns columns, KnossosModel model, Knossos knossos)
      throws KnossosMissingException {
    long startNanos = clock.nanos();
    Verdict verdict = knossos.check(columns, model, budget());
    return new TimedVerdict(verdict, clock.nanos() - startNanos);
  }

  private Budget budget() {
    return new Budget(limits, () -> clock.nanos() + (cancelled ? CANCEL_JUMP_NANOS : 0));
  }
}
