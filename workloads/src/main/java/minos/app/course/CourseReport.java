package minos.app.course;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.app.course.CourseMetric.Grade;
import minos.check.Validity;
import minos.cli.Console;
import minos.report.file.RunReportWriter;
import minos.report.run.RunReport;
import minos.report.terminal.TerminalReport;
import minos.report.terminal.VerdictLine;
import minos.results.FileAccessException;
import minos.text.TextTable;

/** Prints a line for each test of the CS3700 course, a report of each failure, and the totals. */
final class CourseReport {
  /** The column widths; a negative width means right-aligned. */
  private static final TextTable TABLE = new TextTable(14, -6, 16, -11, -11, -11, -14);

  private final Console console;
  private final List<Validity> verdicts = new ArrayList<>();
  private final Map<Grade, Integer> gradeCounts = new EnumMap<>(Grade.class);

  /** A test to run, and its random seed. */
  record PlannedTest(CourseTestConfiguration config, long seed) {}

  /** The result of a test: its scores, or the reason why there are none. */
  record TestOutcome(PlannedTest planned, Optional<ScoredRun> scored, String failure) {}

  CourseReport(Console console) {
    this.console = console;
  }

  void printHeading() {
    List<Object> titles = new ArrayList<>(List.of("test", "seed", "verdict"));
    Stream.of(CourseMetric.values()).map(CourseMetric::title).forEach(titles::add);
    printRow(titles);
  }

  static String formatCount(int tests) {
    return tests == 1 ? "1 test" : tests + " tests";
  }

  /** The test's name; if that is a path, only the file name. */
  private static String name(CourseTestConfiguration config) {
    return config.name().substring(config.name().lastIndexOf('/') + 1);
  }

  void print(TestOutcome result) throws FileAccessException {
    if (result.scored().isEmpty()) {
      verdicts.add(Validity.UNKNOWN);
      printRow(List.of(name(result.planned().config()), result.planned().seed(), "UNKNOWN"));
      console.say("  why     " + result.failure());
      return;
    }
    ScoredRun run = result.scored().get();
    verdicts.add(run.validity());
    run.grades().values().forEach(grade -> gradeCounts.merge(grade, 1, Integer::sum));
    List<Object> cells =
        new ArrayList<>(
            List.of(name(run.config()), run.seed(), VerdictLine.verdict(run.validity())));
    Stream.of(CourseMetric.values()).map(metric -> scoreCell(run, metric)).forEach(cells::add);
    printRow(cells);
    run.shortfalls().forEach(line -> console.say("  why     " + line));
    RunReport report = RunReportWriter.write(run.finished());
    if (run.finished().verdict().validity() != Validity.VALID) {
      console.print(
          TerminalReport.of(report, console.paint(), console.columns(), /* isRepeatable= */ true));
    }
  }

  private static String scoreCell(ScoredRun run, CourseMetric metric) {
    double value = run.scores().valueOf(metric);
    String formatted =
        metric == CourseMetric.MEDIAN_LATENCY
            ? formatLatency(value)
            : String.format(Locale.ROOT, "%,.0f", value);
    Grade grade = run.grades().get(metric);
    return grade == null ? formatted : formatted + " (" + grade.number() + ")";
  }

  private static String formatLatency(double seconds) {
    return Double.isInfinite(seconds)
        ? "none"
        : String.format(Locale.ROOT, "%.2f ms", 1e3 * seconds);
  }

  private void printRow(List<Object> cells) {
    console.say(TABLE.formatRow(cells.toArray()));
  }

  void printTotals(int plannedCount) {
    String gradeSummary =
        Stream.of(Grade.values())
            .map(grade ->
                "%s (%d) %d"
                    .formatted(grade.label(), grade.number(), gradeCounts.getOrDefault(grade, 0)))
            .collect(Collectors.joining(", "));
    console.say("scores: " + gradeSummary);
    console.say(
        "%s: %d passed, %d not linearizable, %d unknown"
            .formatted(
                verdicts.size() == plannedCount
                    ? formatCount(plannedCount)
                    : "stopped after " + verdicts.size() + " of " + formatCount(plannedCount),
                Collections.frequency(verdicts, Validity.VALID),
                Collections.frequency(verdicts, Validity.INVALID),
                Collections.frequency(verdicts, Validity.UNKNOWN)));
  }

  /** The worst verdict of all planned tests; a test that did not run counts as unknown. */
  Validity worstValidity(int plannedCount) {
    Validity combined = verdicts.stream().reduce(Validity.VALID, Validity::and);
    return verdicts.size() == plannedCount ? combined : combined.and(Validity.UNKNOWN);
  }
}
