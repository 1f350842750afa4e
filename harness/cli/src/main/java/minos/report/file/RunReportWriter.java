package minos.report.file;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import minos.check.Validity;
import minos.check.proof.MissingWrites;
import minos.history.Op;
import minos.history.Operation;
import minos.history.write.JsonLines;
import minos.local.Folders;
import minos.report.html.HtmlReport;
import minos.report.picture.Contradiction;
import minos.report.picture.ContradictionChart;
import minos.report.picture.OperationSpan;
import minos.report.run.EarlierOccurrences;
import minos.report.run.NodeActivity;
import minos.report.run.RunReport;
import minos.report.terminal.TerminalReport;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RunFolder;

/** Writes the reports of a run into its folder. */
public final class RunReportWriter {
  private static final int LINKED_FILES_MAX = 200;

  private RunReportWriter() {}

  /**
   * Writes {@code report.html} and {@code figures.json}, and {@code counterexample.*} for a
   * contradiction.
   */
  public static RunReport write(FinishedRun finished) throws FileAccessException {
    RunFolder folder = finished.folder();
    RunReport baseReport = RunReport.of(finished);
    RunReport report =
        baseReport.withContext(
            /* newFiles= */ List.of(),
            NodeActivity.read(baseReport),
            EarlierOccurrences.search(baseReport));
    if (report.contradiction().isPresent()) {
      Contradiction contradiction = report.contradiction().get();
      folder.write(
          RunReport.COUNTEREXAMPLE_FILE, TerminalReport.counterexample(report, contradiction));
      folder.write("counterexample.jsonl", jsonLines(contradiction, report.spans()));
      folder.write(
          "counterexample.svg", ContradictionChart.toSvg(contradiction, report.faultPeriods()));
    }
    folder.write(StatisticsJson.FILE, StatisticsJson.of(report));
    report =
        report.withContext(
            filesToLink(folder.path()), report.nodeActivity(), report.earlierOccurrences());
    folder.write("report.html", HtmlReport.of(report));
    return report;
  }

  /**
   * Writes the reports of one of many runs. A valid simulated run keeps only its summary, since its
   * seed reproduces the rest.
   */
  public static RunReport writeInSeries(FinishedRun finished) throws FileAccessException {
    if (finished.outcome().validity() != Validity.VALID || !finished.info().test().isSimulated()) {
      return write(finished);
    }
    RunReport report = RunReport.of(finished);
    finished.folder().write(StatisticsJson.FILE, StatisticsJson.of(report));
    finished.folder().deleteAllButSummary();
    return report;
  }

  /**
   * Formats the contradiction as a standalone history, with the writes of the values that it
   * mentions. {@code minos check} finds the same violation in it.
   */
  public static String jsonLines(Contradiction contradiction, List<OperationSpan> all) {
    List<Operation> contradictingOps =
        contradiction.operations().stream().map(OperationSpan::operation).toList();
    List<Operation> operationsOnKey =
        all.stream()
            .map(OperationSpan::operation)
            .filter(operation -> Objects.equals(operation.key(), contradiction.key()))
            .toList();
    List<Op> ops = new ArrayList<>();
    for (Operation operation : MissingWrites.addTo(contradictingOps, operationsOnKey)) {
      ops.add(operation.invocation());
      operation.completion().ifPresent(ops::add);
    }
    ops.sort(Comparator.comparingLong(Op::index));
    return ops.stream().map(op -> JsonLines.line(op) + "\n").collect(Collectors.joining());
  }

  private static List<String> filesToLink(Path folder) throws FileAccessException {
    return FileAccessException.readOrThrow(folder, Folders::files).stream()
        .map(file -> folder.relativize(file).toString().replace('\\', '/'))
        .filter(file -> !file.startsWith(".") && !file.startsWith("data/"))
        .sorted()
        .limit(LINKED_FILES_MAX)
        .toList();
  }
}
