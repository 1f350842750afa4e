package minos.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Limits;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.linear.WitnessSearch;
import minos.history.Columns;
import minos.history.History;
import minos.history.Operation;
import minos.history.format.FieldNames;
import minos.history.read.LoadedHistory;
import minos.recorded.AssumedModel;
import minos.recorded.CheckerChoice;
import minos.recorded.ChosenChecker;
import minos.recorded.Decision;
import minos.recorded.RecordedCheck;
import minos.recorded.UncheckableHistoryException;
import minos.recorded.infer.JepsenTest;
import minos.report.picture.Contradiction;
import minos.report.picture.ContradictionChart;
import minos.report.picture.RecordedTimes;
import minos.text.ClosestMatch;

/**
 * Checks a history as {@code minos check} does: against an inferred model, or an isolation level.
 */
public final class HistoryCheck {
  private static final String CHECKER_NAME = "recording";

  private final Columns columns;
  private final Verdict verdict;
  private final List<String> warnings;
  private final Optional<Contradiction> smallestContradiction;

  private HistoryCheck(Columns columns, Verdict verdict, List<String> warnings) {
    this.columns = columns;
    this.verdict = verdict;
    this.warnings = warnings;
    this.smallestContradiction =
        Contradiction.of(verdict).map(RecordedTimes.forCharts(columns)::forDisplay);
  }

  /**
   * Checks a history with an inferred model. The verdict is unknown if no model fits, or if the
   * fitting models disagree.
   */
  public static HistoryCheck of(History history) {
    return of(history, Limits.DEFAULT);
  }

  public static HistoryCheck of(History history, Limits limits) {
    return run(
        Histories.load(history, /* isForCustomModel= */ false),
        autoChooser(JepsenTest.NONE),
        limits);
  }

  /**
   * Checks a file with an inferred model. Also accepts the folder of a Jepsen run, whose log may
   * name the isolation level.
   */
  public static HistoryCheck of(Path path) throws IOException {
    return of(path, Limits.DEFAULT);
  }

  public static HistoryCheck of(Path path, Limits limits) throws IOException {
    Path file = Histories.locate(path);
    return run(Histories.loadWithWatches(file), autoChooser(JepsenTest.readNextTo(file)), limits);
  }

  /**
   * Checks transactions.
   *
   * @param level such as {@code serializable} or {@code snapshot-isolation}
   * @throws IllegalArgumentException if there is no such level
   */
  public static HistoryCheck ofIsolation(String level, History history) {
    return ofIsolation(level, history, Limits.DEFAULT);
  }

  public static HistoryCheck ofIsolation(String level, History history, Limits limits) {
    return run(Histories.load(history, /* isForCustomModel= */ false), levelChooser(level), limits);
  }

  /** Checks the transactions in a file. Also accepts formats without timestamps. */
  public static HistoryCheck ofIsolation(String level, Path path) throws IOException {
    return ofIsolation(level, path, Limits.DEFAULT);
  }

  public static HistoryCheck ofIsolation(String level, Path path, Limits limits)
      throws IOException {
    return run(
        Histories.load(Histories.locate(path), FieldNames.DEFAULT), levelChooser(level), limits);
  }

  static RecordedCheck.Chooser<RuntimeException> autoChooser(JepsenTest test) {
    return history -> {
      RecordedCheck.requireValues(history);
      return CheckerChoice.defaults().inferCheckers(history, test);
    };
  }

  private static RecordedCheck.Chooser<RuntimeException> levelChooser(String name) {
    Isolation level =
        Isolation.named(name)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    ClosestMatch.unknownMessage(
                        "isolation level",
                        name,
                        Isolation.all().stream().map(Isolation::name).toList())));
    return history ->
        explicitChoice(
            new IsolationChecker(level).trying(WitnessSearch::briefly), AssumedModel.TRANSACTIONS);
  }

  static List<ChosenChecker> explicitChoice(Checker checker, String model) {
    return List.of(
        new ChosenChecker(
            checker,
            new AssumedModel(model, /* initial= */ null, AssumedModel.Source.ASKED),
            checker.name()));
  }

  static HistoryCheck run(
      LoadedHistory loaded, RecordedCheck.Chooser<RuntimeException> chooser, Limits limits) {
    try {
      Decision decision =
          RecordedCheck.within(new Budget(limits, System::nanoTime), chooser).check(loaded);
      return new HistoryCheck(
          decision.columns(),
          decision.verdict(),
          Stream.concat(
                  loaded.warnings().stream(), RecordedCheck.warnings(loaded, decision).stream())
              .toList());
    } catch (UncheckableHistoryException e) {
      return new HistoryCheck(
          loaded.columns(),
          Verdict.unknown(CHECKER_NAME, "Not checked: " + e.getMessage()),
          loaded.warnings());
    }
  }

  /** The reading of the history that the verdict is about. */
  Columns columns() {
    return columns;
  }

  /** Valid, invalid or unknown, with human-readable reasons. */
  public Verdict verdict() {
    return verdict;
  }

  /** Warnings about assumptions and unused data, such as results that the model ignores. */
  public List<String> warnings() {
    return warnings;
  }

  /** The few operations that show a violation; empty if there is no violation. */
  public List<Operation> contradiction() {
    return Verdicts.smallestContradiction(verdict);
  }

  /** The contradiction as SVG source; empty if there is no contradiction. */
  public Optional<String> picture() {
    return smallestContradiction.map(
        contradiction -> ContradictionChart.toSvg(contradiction, /* faults= */ List.of()));
  }

  /** The validity and its reasons, suitable for an assertion message. */
  @Override
  public String toString() {
    return (verdict.validity() + "\n" + String.join("\n", verdict.reasons())).strip();
  }
}
