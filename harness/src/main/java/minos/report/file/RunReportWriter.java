package minos.report.file;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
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
  private static final int LINKED_MAX = 200;

  private RunReportWriter() {}

  /**
   * Writes {@code report.html} and {@code figures.json}, and {@code counterexample.*} for a
   * contradiction.
   */
  public static RunReport write(FinishedRun finished) throws FileAccessException {
    RunFolder folder = finished.folder();
    RunReport outside = RunReport.of(finished);
    RunReport report =
        outside.withContext(NodeActivity.of(outside), EarlierOccurrences.of(outside));
    if (report.contradiction().isPresent()) {
      Contradiction found = report.contradiction().get();
      folder.write(RunReport.COUNTEREXAMPLE, TerminalReport.counterexample(report, found));
      folder.write("counterexample.jsonl", jsonLines(found, report.spans()));
      folder.write("counterexample.svg", ContradictionChart.image(found, report.faultPeriods()));
    }
    folder.write(StatisticsJson.FILE, StatisticsJson.of(report));
    report = report.withFiles(linked(folder.path()));
    folder.write("report.html", HtmlReport.of(report));
    return report;
  }

  /** Writes only {@code figures.json}, for runs that can be reproduced from their seed. */
  public static RunReport writeFigures(FinishedRun finished) throws FileAccessException {
    RunReport report = RunReport.of(finished);
    finished.folder().write(StatisticsJson.FILE, StatisticsJson.of(report));
    return report;
  }

  /**
   * Formats the operations of the contradiction as a separate history, which {@code minos check}
   * finds invalid for the same reason.
   */
  public static String jsonLines(Contradiction found, List<OperationSpan> all) {
    List<Operation> core = found.core().stream().map(OperationSpan::operation).toList();
    List<Operation> object =
        all.stream()
            .map(OperationSpan::operation)
            .filter(operation -> Objects.equals(operation.key(), found.key()))
            .toList();
    List<Op> ops = new ArrayList<>();
    for (Operation operation : MissingWrites.added(core, object)) {
      ops.add(operation.invocation());
      operation.completion().ifPresent(ops::add);
    }
    ops.sort(Comparator.comparingLong(Op::index));
    return ops.stream().map(op -> JsonLines.line(op) + "\n").collect(Collectors.joining());
  }

  private static List<String> linked(Path folder) throws FileAccessException {
    return FileAccessException.readOrThrow(folder, Folders::files).stream()
        .map(file -> folder.relativize(file).toString().replace('\\', '/'))
        .filter(file -> !file.startsWith(".") && !file.startsWith("data/"))
        .sorted()
        .limit(LINKED_MAX)
        .toList();
  }
}
