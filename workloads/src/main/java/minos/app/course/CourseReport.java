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
import minos.check.Validity;
import minos.cli.Console;
import minos.report.file.RunReportWriter;
import minos.report.run.RunReport;
import minos.report.terminal.TerminalReport;
import minos.report.terminal.VerdictLine;
import minos.results.FileAccessException;
import minos.text.TextTable;

/** Prints a line for each test, a report of each failure, and the totals. */
final class CourseReport {
  private static final TextTable TABLE = new TextTable(14, -6, 16, -11, -11, -11, -14);

  private final Console console;
  private final List<Validity> verdicts = new ArrayList<>();
  private final Map<Grade, Integer> tiers = new EnumMap<>(Grade.class);

  /** A test to run, and its random seed. */
  record Asked(CourseTestConfiguration course, long seed) {}

  /** The result of a test: its scores, or the reason why there are none. */
  record Done(Asked asked, Optional<ScoredRun> scored, String failure) {}

  CourseReport(Console console) {
    this.console = console;
  }

  void heading() {
    List<Object> titles = new ArrayList<>(List.of("test", "seed", "verdict"));
    Stream.of(CourseMetric.values()).map(CourseMetric::title).forEach(titles::add);
    row(titles);
  }

  static String count(int tests) {
    return tests == 1 ? "1 test" : tests + " tests";
  }

  /** Name of the test, or of the file without its folder. */
  private static String name(CourseTestConfiguration course) {
    return course.name().substring(course.name().lastIndexOf('/') + 1);
  }

  void print(Done done) throws FileAccessException {
    if (done.scored().isEmpty()) {
      verdicts.add(Validity.UNKNOWN);
      row(List.of(name(done.asked().course()), done.asked().seed(), "UNKNOWN"));
      console.say("  why     " + done.failure());
      return;
    }
    ScoredRun run = done.scored().get();
    verdicts.add(run.validity());
    run.tiers().values().forEach(grade -> tiers.merge(grade, 1, Integer::sum));
    List<Object> cells =
        new ArrayList<>(
            List.of(name(run.course()), run.seed(), VerdictLine.verdict(run.validity())));
    Stream.of(CourseMetric.values()).map(measure -> cell(run, measure)).forEach(cells::add);
    row(cells);
    run.shortfalls().forEach(line -> console.say("  why     " + line));
    RunReport report = RunReportWriter.write(run.finished());
    if (run.finished().verdict().validity() != Validity.VALID) {
      console.print(TerminalReport.of(report, console.paint(), console.columns(), true));
    }
  }

  private static String cell(ScoredRun run, CourseMetric measure) {
    double value = run.scores().of(measure);
    String shown =
        measure == CourseMetric.MEDIAN_LATENCY
            ? Double.isInfinite(value) ? "none" : String.format(Locale.ROOT, "%.2f ms", 1e3 * value)
            : String.format(Locale.ROOT, "%,.0f", value);
    Grade grade = run.tiers().get(measure);
    return grade == null ? shown : shown + " (" + grade.number() + ")";
  }

  private void row(List<Object> cells) {
    console.say(TABLE.line(cells.toArray()));
  }

  /**
   * Prints the totals.
   *
   * @param asked number of planned tests
   */
  void printTotals(int asked) {
    String graded =
        Stream.of(Grade.values())
            .map(grade ->
                "%s (%d) %d".formatted(grade.words(), grade.number(), tiers.getOrDefault(grade, 0)))
            .collect(Collectors.joining(", "));
    console.say("scores: " + graded);
    console.say(
        "%s: %d passed, %d not linearizable, %d unknown"
            .formatted(
                verdicts.size() == asked
                    ? count(asked)
                    : "stopped after " + verdicts.size() + " of " + count(asked),
                Collections.frequency(verdicts, Validity.VALID),
                Collections.frequency(verdicts, Validity.INVALID),
                Collections.frequency(verdicts, Validity.UNKNOWN)));
  }

  /** The worst verdict of all planned tests; a test that did not run counts as unknown. */
  Validity worst(int asked) {
    Validity seen = verdicts.stream().reduce(Validity.VALID, Validity::and);
    return verdicts.size() == asked ? seen : seen.and(Validity.UNKNOWN);
  }
}
