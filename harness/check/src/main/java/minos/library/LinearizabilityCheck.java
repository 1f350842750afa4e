package minos.library;

import java.util.List;
import java.util.Optional;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.ComposedChecker;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.anomaly.transaction.TransactionSteps;
import minos.check.linear.Linearizability;
import minos.check.proof.Reason;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.History;
import minos.history.Operation;
import minos.history.read.HistoryPostProcessor;
import minos.model.Model;
import minos.model.Models;
import minos.model.MultiRegister;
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
   * no operation succeeded, a limit is reached, or the model throws.
   */
  public static LinearizabilityCheck of(Model<?> model, History history, Limits limits) {
    Checker checker =
        Linearizability.ofRecorded(model).onThreads(Runtime.getRuntime().availableProcessors());
    ColumnsBuilder events = new ColumnsBuilder();
    history.ops().forEach(events::addOrThrow);
    // A model of the user decides for itself what a result of false means.
    if (Models.isBuiltIn(model)) {
      HistoryPostProcessor.failRefused(events, warning -> {});
    }
    Columns columns = events.columns();
    Budget budget = new Budget(limits, System::nanoTime);
    Verdict verdict = ComposedChecker.guarded(checker.name(), () -> checker.check(columns, budget));
    if (verdict.validity() == Validity.VALID) {
      verdict =
          doubt(model, columns).map(why -> Verdicts.unknown(checker.name(), why)).orElse(verdict);
    }
    return new LinearizabilityCheck(verdict, RecordedTimes.drawn(columns));
  }

  private static Optional<Reason> doubt(Model<?> model, Columns columns) {
    if (columns.count(Columns.OK) == 0) {
      return Optional.of(Reason.of("No operation succeeded."));
    }
    return model instanceof MultiRegister
        ? new TransactionSteps(columns).firstIncomplete()
        : Optional.empty();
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
