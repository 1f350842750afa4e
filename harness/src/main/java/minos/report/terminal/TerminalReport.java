package minos.report.terminal;

import static minos.report.picture.OperationSpan.seconds;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.proof.Reasons;
import minos.local.ShellText;
import minos.outcome.Finding;
import minos.report.Paint;
import minos.report.WordWrap;
import minos.report.picture.Contradiction;
import minos.report.run.RunReport;
import minos.report.run.StoreFailureTrace;
import minos.report.run.Story;
import minos.text.MinosCommandName;
import minos.text.TextTable;

/** Formats the report of a run for a terminal. */
public final class TerminalReport {

  private static final String INDENT = "  ";
  private static final int LOSSES_MAX = 3;
  private static final String LABEL = INDENT + "%-7s ";
  private static final int EVENTS_MAX = 16;
  private static final int LANES_MAX = 7;
  private static final int UNBROKEN = Integer.MAX_VALUE;

  private TerminalReport() {}

  /**
   * @param columns maximum line width; paths and commands are never wrapped
   * @param isRepeatable whether the command line can repeat the run, so that the report shows how
   */
  public static String of(RunReport run, Paint paint, int columns, boolean isRepeatable) {
    List<String> lines = new ArrayList<>();
    String word = VerdictLine.verdict(run);
    lines.add(
        paint.verdict(run.outcome().validity(), word) + Paint.harmless(VerdictLine.details(run)));
    lines.addAll(labelled("why", run.proof(), columns));
    lines.addAll(findings(run, columns));
    lines.addAll(knownBug(run));
    run.contradiction()
        .ifPresentOrElse(
            found -> {
              lines.add("");
              int width = columns - INDENT.length();
              Stream.concat(
                      ContradictionText.brief(found, whereToFindAll(run), paint, width).stream(),
                      faults(run, found, width).stream())
                  .forEach(line -> lines.add(INDENT + line));
              lines.add("");
            },
            () -> story(run).forEach(line -> lines.add(INDENT + line)));
    lines.addAll(labelled("disk", losses(run), columns));
    lines.addAll(labelled("also", run.doubts(), columns));
    run.undetectedFlaw()
        .ifPresent(words -> lines.addAll(labelled("flaw", List.of(words), columns)));
    lines.addAll(labelled("ops", List.of(StatisticsText.operations(run.statistics())), columns));
    run.secondOpinion()
        .ifPresent(words -> lines.addAll(labelled("checker", List.of(words), columns)));
    run.replication()
        .lines()
        .forEach((label, line) -> lines.addAll(labelled(label, List.of(line), columns)));
    if (run.test().roles().areNamed()) {
      lines.addAll(labelled("roles", List.of(run.test().roles().inWords()), columns));
    }
    lines.addAll(labelled("faults", StatisticsText.faults(run), columns));
    lines.addAll(labelled("tested", CoverageText.of(run), columns));
    lines.addAll(notTested("not tested", CoverageText.notTested(run), columns));
    lines.addAll(folderAndCommands(run, isRepeatable));
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  /** Formats a short report, for one of many runs: reasons, folder and command. */
  public static String brief(RunReport run, int columns, boolean isRepeatable) {
    List<String> lines = new ArrayList<>(labelled("why", run.proof(), columns));
    lines.addAll(findings(run, columns));
    lines.addAll(knownBug(run));
    lines.addAll(labelled("also", run.doubts(), columns));
    lines.addAll(folderAndCommands(run, isRepeatable));
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  private static List<String> findings(RunReport run, int columns) {
    return labelled(
        "finding",
        run.serverFindings().stream().map(Finding::title).map(Paint::harmless).toList(),
        columns);
  }

  private static List<String> knownBug(RunReport run) {
    return run.info().knownBug().stream()
        .flatMap(bug -> Stream.of("known bug: " + bug.violation(), "           " + bug.report()))
        .map(line -> INDENT + Paint.harmless(line))
        .toList();
  }

  private static List<String> folderAndCommands(RunReport run, boolean isRepeatable) {
    List<String> lines = new ArrayList<>(labelled("folder", List.of(run.folder()), UNBROKEN));
    if (isRepeatable) {
      lines.addAll(labelled("repeat", List.of(run.info().repeatCommand(run.folder())), UNBROKEN));
    }
    lines.addAll(labelled("logs", StoreFailureTrace.command(run).stream().toList(), UNBROKEN));
    return lines;
  }

  /** Tells where to find all operations, and how to find a smaller run. */
  private static String whereToFindAll(RunReport run) {
    return "all are in %s in the run's folder; %s shrink %s finds a smaller run"
        .formatted(RunReport.COUNTEREXAMPLE, MinosCommandName.get(), ShellText.word(run.folder()));
  }

  /** Formats the content of {@code counterexample.txt}. */
  public static String counterexample(RunReport run, Contradiction found) {
    List<String> lines = new ArrayList<>(List.of(Paint.harmless(VerdictLine.of(run)), ""));
    Reasons.in(run.verdict().reasons()).forEach(it -> lines.add(Paint.harmless(run.timed(it))));
    lines.add("");
    lines.addAll(ContradictionText.table(found, found.core(), Paint.NONE));
    lines.addAll(faults(run, found, UNBROKEN));
    lines.add("");
    lines.addAll(ContradictionText.explained(found, run::timed, UNBROKEN));
    lines.addAll(ContradictionText.exchanges(found));
    lines.addAll(List.of("", "repeat: " + run.info().repeatCommand(run.folder())));
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  /** Formats the limits of a verdict as a list below a heading; empty if there are none. */
  public static List<String> notTested(String heading, List<String> limits, int columns) {
    List<String> lines = new ArrayList<>(limits.isEmpty() ? List.of() : List.of(INDENT + heading));
    limits.forEach(limit ->
        lines.addAll(WordWrap.hanging(" ".repeat(8) + "- ", Paint.harmless(limit), columns)));
    return lines;
  }

  /** Formats values with a label in front; each value has its own line. */
  public static List<String> labelled(String label, List<String> values, int columns) {
    List<String> lines = new ArrayList<>();
    for (String value : values) {
      String first = LABEL.formatted(lines.isEmpty() ? label : "");
      lines.addAll(WordWrap.hanging(first, value, columns));
    }
    return lines;
  }

  private static List<String> faults(RunReport run, Contradiction found, int columns) {
    List<String> story = story(run);
    return story.isEmpty()
        ? WordWrap.of(Paint.harmless(run.timeline().faultsAround(found)), columns)
        : story;
  }

  /** The files that a power loss has changed often show where an fsync is missing. */
  private static List<String> losses(RunReport run) {
    List<String> all = Story.of(run, EVENTS_MAX).losses();
    Stream<String> more = all.size() > LOSSES_MAX ? Stream.of("more in faults.json") : Stream.of();
    return Stream.concat(all.stream().limit(LOSSES_MAX).map(Paint::harmless), more).toList();
  }

  private static List<String> story(RunReport run) {
    Story story = Story.of(run, EVENTS_MAX);
    // A single fault is named below a contradiction.
    boolean tellsMore = run.contradiction().isEmpty() ? story.hasFault() : story.hasSeveralFaults();
    if (!tellsMore || story.nodes().size() > LANES_MAX) {
      return List.of();
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(Stream.of(List.of("at"), story.nodes(), List.of("")).flatMap(List::stream).toList());
    for (Story.Event event : story.events()) {
      String what =
          Paint.harmless(event.what())
              + (event.kind() == Story.Kind.REFUSED_OPERATION ? "   <- fits no order" : "");
      rows.add(
          Stream.of(List.of(seconds(event.nanos())), event.states(), List.of(what))
              .flatMap(List::stream)
              .toList());
    }
    List<String> lines = new ArrayList<>(List.of("what happened"));
    TextTable.lines(rows).forEach(line -> lines.add(INDENT + line.stripTrailing()));
    story.cut().ifPresent(lines::add);
    return lines;
  }
}
