package minos.library;

import java.util.List;
import java.util.Optional;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.ComposedChecker;
import minos.check.Limits;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.linear.Linearizability;
import minos.history.Columns;
import minos.history.History;
import minos.history.Operation;
import minos.model.Model;
import minos.report.picture.Contradiction;
import minos.report.picture.ContradictionChart;
import minos.report.picture.RecordedTimes;

/** Whether a history is linearizable, and if not, the few operations that show it. */
public final class LinearizabilityCheck {
  private final Verdict verdict;
  private final Optional<Contradiction> smallest;

  private LinearizabilityCheck(Verdict verdict, RecordedTimes times) {
    this.verdict = verdict;
    this.smallest = Contradiction.of(verdict).map(times::of);
  }

  /** Checks a history within {@link Limits#DEFAULT}. */
  public static LinearizabilityCheck of(Model<?> model, History history) {
    return of(model, history, Limits.DEFAULT);
  }

  /**
   * Checks each object of a history against the model, on all processors. The verdict is unknown if
   * the history is empty, a limit is reached, or the model throws.
   */
  public static LinearizabilityCheck of(Model<?> model, History history, Limits limits) {
    Checker checker =
        Linearizability.ofRecorded(model).onThreads(Runtime.getRuntime().availableProcessors());
    Columns columns = Columns.of(history);
    Budget budget = new Budget(limits, System::nanoTime);
    return new LinearizabilityCheck(
        ComposedChecker.guarded(checker.name(), () -> checker.check(columns, budget)),
        RecordedTimes.drawn(columns));
  }

  /** Valid, invalid or unknown, with the reasons in sentences. */
  public Verdict verdict() {
    return verdict;
  }

  /**
   * The smallest set of operations that contradict each other; empty unless the history is invalid.
   */
  public List<Operation> contradiction() {
    return Verdicts.contradiction(verdict);
  }

  /** The contradiction as the text of an SVG file; empty unless the history is invalid. */
  public Optional<String> picture() {
    return smallest.map(found -> ContradictionChart.image(found, List.of()));
  }

  /** The validity and its reasons, as for the message of an assertion. */
  @Override
  public String toString() {
    return (verdict.validity() + "\n" + String.join("\n", verdict.reasons())).strip();
  }
}
