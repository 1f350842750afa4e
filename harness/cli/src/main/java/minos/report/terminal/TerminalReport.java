package minos.report.terminal;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.check.proof.Reasons;
import minos.cluster.Deployment;
import minos.local.ShellText;
import minos.outcome.Cause;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.report.Paint;
import minos.report.WordWrap;
import minos.report.picture.Contradiction;
import minos.report.run.RunReport;
import minos.report.run.Story;
import minos.text.MinosCommandName;
import minos.text.TextTable;
import minos.untested.NotTestedText;

/**
 * Formats the report of a run for a terminal. {@link Paint#harmless} escapes control characters in
 * untrusted text.
 */
public final class TerminalReport {

  private static final String INDENT = "  ";
  private static final String FULL_LIST_HINT =
      "all are in " + RunReport.COUNTEREXAMPLE_FILE + " in the run's folder";
  private static final int POWER_LOSSES_MAX = 3;
  private static final String LABEL_FORMAT = INDENT + "%-7s ";
  private static final int EVENTS_MAX = 16;
  private static final int TABLE_NODES_MAX = 7;
  private static final int UNLIMITED_WIDTH = Integer.MAX_VALUE;

  private TerminalReport() {}

  /**
   * Formats the report of a single run.
   *
   * @param columns maximum line width; paths and commands are never wrapped
   * @param repeatCommand the command that repeats the run; empty if there is none
   * @param isVerbose whether to include statistics and full coverage
   */
  public static String of(
      RunReport run, Paint paint, int columns, Optional<String> repeatCommand, boolean isVerbose) {
    List<String> lines = new ArrayList<>();
    String headline = VerdictLine.verdict(run);
    lines.add(
        paint.verdict(run.outcome().validity(), headline)
            + Paint.harmless(VerdictLine.details(run)));
    lines.addAll(labelled("why", run.mainReasons(), columns));
    lines.addAll(findings(run, columns));
    lines.addAll(cause(run, columns));
    lines.addAll(knownBug(run));
    Optional<Contradiction> contradiction = run.contradiction();
    if (contradiction.isPresent()) {
      lines.add("");
      int width = columns - INDENT.length();
      ContradictionText.briefTable(contradiction.get(), FULL_LIST_HINT, paint, width)
          .forEach(line -> lines.add(INDENT + line));
      faultContext(run, contradiction.get(), width).forEach(line -> lines.add(INDENT + line));
      lines.add("");
    } else {
      eventTable(run).forEach(line -> lines.add(INDENT + line));
    }
    lines.addAll(labelled("disk", powerLossDamage(run), columns));
    lines.addAll(labelled("also", run.doubts(), columns));
    run.missedFlawNote()
        .ifPresent(message -> lines.addAll(labelled("flaw", List.of(message), columns)));
    run.knossosOpinion()
        .ifPresent(message -> lines.addAll(labelled("checker", List.of(message), columns)));
    lines.addAll(isVerbose ? verboseStatistics(run, columns) : briefStatistics(run, columns));
    lines.addAll(folderAndCommands(run, repeatCommand));
    if (repeatCommand.isPresent()) {
      lines.addAll(labelled("next", nextCommand(run).stream().toList(), UNLIMITED_WIDTH));
    }
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  /** Formats the verbose report, with the command that is stored with the run. */
  public static String of(RunReport run, Paint paint, int columns, boolean isRepeatable) {
    return of(run, paint, columns, storedCommand(run, isRepeatable), /* isVerbose= */ true);
  }

  private static Optional<String> storedCommand(RunReport run, boolean isRepeatable) {
    return isRepeatable ? Optional.of(run.info().repeatCommand(run.folder())) : Optional.empty();
  }

  private static List<String> briefStatistics(RunReport run, int columns) {
    List<String> lines =
        new ArrayList<>(
            labelled("faults", StatisticsText.faultCounts(run).stream().toList(), columns));
    // Maelstrom's challenges set targets for the replication statistics.
    if (run.test().deployment().system().equals("maelstrom")) {
      lines.addAll(replicationLines(run, columns));
    }
    if (run.outcome().validity() == Validity.VALID) {
      lines.addAll(labelled("tested", CoverageText.briefLines(run.finished().coverage()), columns));
      lines.addAll(
          notTested(
              "not tested",
              NotTestedText.topCauses(run.finished().coverage().notTested(), "report.html"),
              columns));
    }
    return lines;
  }

  /**
   * Suggests {@code shrink} after a failure, or the {@code store-gate} suite after a user's store
   * passes.
   */
  private static Optional<String> nextCommand(RunReport run) {
    String minos = MinosCommandName.get();
    if (!run.outcome().findings().isEmpty() && run.info().withShrinkNote().isEmpty()) {
      return Optional.of(minos + " shrink " + ShellText.quote(run.folder()));
    }
    Deployment deployment = run.test().deployment();
    boolean isUsersLocalStore =
        deployment.system().equals("exec") && !deployment.world().isRemote();
    return run.outcome().validity() == Validity.VALID && isUsersLocalStore
        ? Optional.of(
            minos + " suite store-gate --program " + ShellText.quoteAll(deployment.program()))
        : Optional.empty();
  }

  private static List<String> replicationLines(RunReport run, int columns) {
    List<String> lines = new ArrayList<>();
    run.replication()
        .lines()
        .forEach((label, line) -> lines.addAll(labelled(label, List.of(line), columns)));
    return lines;
  }

  private static List<String> verboseStatistics(RunReport run, int columns) {
    List<String> lines =
        new ArrayList<>(
            labelled("ops", List.of(StatisticsText.operations(run.statistics())), columns));
    lines.addAll(replicationLines(run, columns));
    if (run.test().roles().areNamed()) {
      lines.addAll(labelled("roles", List.of(run.test().roles().describe()), columns));
    }
    lines.addAll(labelled("faults", StatisticsText.faults(run), columns));
    lines.addAll(labelled("tested", CoverageText.testedLines(run), columns));
    lines.addAll(notTested("not tested", CoverageText.notTestedLines(run), columns));
    return lines;
  }

  /** Formats a short report, for one of many runs: reasons, folder and command. */
  public static String brief(RunReport run, int columns, boolean isRepeatable) {
    List<String> lines = new ArrayList<>(labelled("why", run.mainReasons(), columns));
    lines.addAll(findings(run, columns));
    lines.addAll(cause(run, columns));
    lines.addAll(knownBug(run));
    lines.addAll(labelled("also", run.doubts(), columns));
    lines.addAll(folderAndCommands(run, storedCommand(run, isRepeatable)));
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  private static List<String> findings(RunReport run, int columns) {
    String workload = run.test().clients().workload();
    List<Finding> all = run.outcome().distinctFindings();
    Function<Finding, String> title = it -> Paint.harmless(it.title(it.identity(workload)));
    Stream<String> first =
        all.stream().filter(it -> it.kind() == Finding.Kind.CONTRADICTION).limit(1).map(title);
    Stream<String> later =
        all.stream()
            .filter(it -> it.causeSignature().isPresent())
            .filter(it -> !it.evidence().cause().equals(run.outcome().cause()))
            .map(it ->
                title.apply(it)
                    + (it.check() == RunCheck.BALLAST ? ", in ballast" : ", later in the run"));
    Stream<String> others = run.serverFindings().stream().map(title);
    return labelled(
        "finding",
        Stream.of(first, later, others).flatMap(Function.identity()).distinct().toList(),
        columns);
  }

  private static List<String> knownBug(RunReport run) {
    return run.info().knownBug().stream()
        .flatMap(bug -> Stream.of("known bug: " + bug.violation(), "           " + bug.report()))
        .map(line -> INDENT + Paint.harmless(line))
        .toList();
  }

  private static List<String> cause(RunReport run, int columns) {
    int width = columns - LABEL_FORMAT.formatted("").length();
    List<String> lines = new ArrayList<>();
    run.outcome()
        .cause()
        .ifPresent(cause ->
            CauseText.lines(cause, width)
                .forEach(line ->
                    lines.add(LABEL_FORMAT.formatted(lines.isEmpty() ? "cause" : "") + line)));
    return lines;
  }

  private static List<String> folderAndCommands(RunReport run, Optional<String> repeatCommand) {
    List<String> lines =
        new ArrayList<>(labelled("folder", List.of(run.folder()), UNLIMITED_WIDTH));
    lines.addAll(labelled("repeat", repeatCommand.stream().toList(), UNLIMITED_WIDTH));
    lines.addAll(labelled("logs", run.showLogsCommand().stream().toList(), UNLIMITED_WIDTH));
    return lines;
  }

  /** Formats the content of {@code counterexample.txt}. */
  public static String counterexample(RunReport run, Contradiction contradiction) {
    List<String> lines = new ArrayList<>(List.of(Paint.harmless(VerdictLine.of(run)), ""));
    Reasons.fromSentences(run.verdict().reasons())
        .forEach(it -> lines.add(Paint.harmless(run.formatWithTimes(it))));
    lines.add("");
    lines.addAll(ContradictionText.table(contradiction, contradiction.operations(), Paint.NONE));
    lines.addAll(faultContext(run, contradiction, UNLIMITED_WIDTH));
    lines.add("");
    lines.addAll(
        ContradictionText.explanation(contradiction, run::formatWithTimes, UNLIMITED_WIDTH));
    lines.addAll(ContradictionText.requestsAndResponses(contradiction));
    lines.addAll(List.of("", "repeat: " + run.info().repeatCommand(run.folder())));
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  /** Formats what was not tested as a list below a heading; returns no lines without entries. */
  public static List<String> notTested(String heading, List<String> entries, int columns) {
    List<String> lines = new ArrayList<>(entries.isEmpty() ? List.of() : List.of(INDENT + heading));
    entries.forEach(entry ->
        lines.addAll(WordWrap.hanging(" ".repeat(8) + "- ", Paint.harmless(entry), columns)));
    return lines;
  }

  /** Formats values with a label in front; each value has its own line. */
  public static List<String> labelled(String label, List<String> values, int columns) {
    List<String> lines = new ArrayList<>();
    for (String value : values) {
      String prefix = LABEL_FORMAT.formatted(lines.isEmpty() ? label : "");
      lines.addAll(WordWrap.hanging(prefix, value, columns));
    }
    return lines;
  }

  /**
   * The table of events or, if there is none, a description of the faults near the contradiction.
   */
  private static List<String> faultContext(
      RunReport run, Contradiction contradiction, int columns) {
    List<String> table = eventTable(run);
    return table.isEmpty()
        ? WordWrap.wrap(Paint.harmless(run.timeline().describeFaultsAround(contradiction)), columns)
        : table;
  }

  /** Lists the files that a power loss changed. They often show where an fsync is missing. */
  private static List<String> powerLossDamage(RunReport run) {
    // Most power losses discard some bytes, which would point at syncs for any bug.
    if (run.outcome().cause().filter(Cause::clearsPowerLoss).isPresent()) {
      return List.of();
    }
    List<String> notes = Story.of(run.timeline(), EVENTS_MAX).powerLossNotes();
    Stream<String> overflowNote =
        notes.size() > POWER_LOSSES_MAX ? Stream.of("more in faults.json") : Stream.of();
    return Stream.concat(notes.stream().limit(POWER_LOSSES_MAX).map(Paint::harmless), overflowNote)
        .toList();
  }

  /**
   * Lists events with the state of each node; empty if there are too few faults or too many nodes.
   */
  private static List<String> eventTable(RunReport run) {
    Story story = Story.of(run.timeline(), EVENTS_MAX);
    // A contradiction with a single fault needs no table; the fault is just named.
    boolean needsTable =
        run.contradiction().isEmpty() ? story.hasFault() : story.hasSeveralFaults();
    if (!needsTable || story.nodes().size() > TABLE_NODES_MAX) {
      return List.of();
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(Stream.of(List.of("at"), story.nodes(), List.of("")).flatMap(List::stream).toList());
    for (Story.Event event : story.events()) {
      String description =
          Paint.harmless(event.description())
              + (event.kind() == Story.Kind.REFUSED_OPERATION ? "   <- fits no order" : "");
      rows.add(
          Stream.of(List.of(formatSeconds(event.timeNanos())), event.states(), List.of(description))
              .flatMap(List::stream)
              .toList());
    }
    List<String> lines = new ArrayList<>(List.of("what happened"));
    TextTable.formatRows(rows).forEach(line -> lines.add(INDENT + line.stripTrailing()));
    story.omissionNote().ifPresent(lines::add);
    return List.copyOf(lines);
  }
}
