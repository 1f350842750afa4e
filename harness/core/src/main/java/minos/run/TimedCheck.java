package minos.run;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.ComposedChecker;
import minos.check.Limits;
import minos.check.Verdict;
import minos.check.knossos.Knossos;
import minos.check.knossos.KnossosMissingException;
import minos.check.knossos.KnossosModel;
import minos.check.linear.Linearizability;
import minos.check.proof.Witness;
import minos.history.Columns;
import minos.history.History;
import minos.history.read.HistoryReader;
import minos.time.RealTime;

/**
 * Runs a checker on a history within limits, and measures its time. Runs, hunts, shrinking and
 * {@code minos check} all check through this class. The check can be cancelled.
 */
public final class TimedCheck {
  private static final long GIVEN_UP_NANOS = Long.MAX_VALUE / 2;

  private final Limits limits;
  private final RealTime clock = new RealTime();
  private volatile boolean givenUp;

  public TimedCheck(Limits limits) {
    this.limits = limits;
  }

  /**
   * A checked history, its verdict and the duration of the check.
   *
   * @param warnings what was ignored in the history and why, one line each
   */
  public record CheckedHistory(
      History history, Verdict verdict, long nanos, List<String> warnings) {
    public CheckedHistory withVerdict(Verdict other) {
      return new CheckedHistory(history, other, nanos, warnings);
    }
  }

  /** Ends the check as if its time limit had been reached. Thread-safe. */
  public void cancel() {
    givenUp = true;
  }

  public CheckedHistory check(HistoryReader.Reading reading, Checker checker) {
    TimedVerdict timed = check(reading.history(), checker);
    return new CheckedHistory(
        reading.history(), timed.verdict(), timed.nanos(), reading.warnings());
  }

  /** A verdict and the duration of the check. */
  public record TimedVerdict(Verdict verdict, long nanos) {}

  /** A checker that fails gives the verdict unknown. */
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

  private TimedVerdict timed(Checker checker, Supplier<Verdict> check) {
    long begin = clock.nanos();
    Verdict verdict = ComposedChecker.guarded(checker.name(), check);
    return new TimedVerdict(verdict, clock.nanos() - begin);
  }

  /**
   * Finds a legal order of the operations on an object, which proves them valid; empty if time or
   * memory ran out.
   */
  public Optional<Witness> witness(Columns columns, Linearizability checker, int object) {
    return checker.witness(columns, object, budget());
  }

  /** Checks a history with Knossos. */
  public TimedVerdict check(Columns columns, KnossosModel subject, Knossos knossos)
      throws KnossosMissingException {
    long begin = clock.nanos();
    Verdict verdict = knossos.check(columns, subject, budget());
    return new TimedVerdict(verdict, clock.nanos() - begin);
  }

  private Budget budget() {
    return new Budget(limits, () -> givenUp ? GIVEN_UP_NANOS : clock.nanos());
  }
}
