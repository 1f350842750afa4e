package minos.report.html;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import minos.check.Validity;
import minos.cluster.KnownBug;
import minos.local.ShellText;
import minos.outcome.StoreFailure;
import minos.report.html.markup.MarkupWriter;
import minos.report.run.EarlierOccurrences;
import minos.report.run.RunReport;
import minos.report.terminal.CoverageText;
import minos.report.terminal.StatisticsText;
import minos.report.terminal.VerdictLine;
import minos.results.runs.RunSummary;
import minos.text.MinosCommandName;
import minos.time.Durations;

/** Shows the verdict, its reasons and commands for the next steps. */
final class VerdictSection {
  private static final int LINKED_RUNS_MAX = 8;

  private VerdictSection() {}

  static void write(MarkupWriter markup, RunReport run) {
    Validity validity = run.outcome().validity();
    String cssClass = validity.name().toLowerCase(Locale.ROOT);
    markup.open("header", "class", "verdict " + cssClass).open("h1");
    markup.textTag("span", VerdictLine.verdict(run), "class", "word");
    markup.text(VerdictLine.details(run)).close();
    run.mainReasons().forEach(reason -> markup.textTag("p", reason));
    run.info().knownBug().ifPresent(bug -> writeKnownBug(markup, bug));
    run.info().withShrinkNote().ifPresent(shrinkNote -> markup.textTag("p", shrinkNote));
    run.contradiction()
        .ifPresent(it -> writeAnomaly(markup, it.anomaly(), run.earlierOccurrences()));
    if (!run.doubts().isEmpty()) {
      markup.textTag("p", "Also: " + String.join(" ", run.doubts()), "class", "quiet");
    }
    if (validity != Validity.INVALID) {
      run.missedFlawNote().ifPresent(note -> markup.textTag("p", note));
      markup.textTag("p", StatisticsText.allFaults(run));
    }
    List<String> tested = CoverageText.testedLines(run);
    if (!tested.isEmpty()) {
      markup.textTag("p", "Tested: " + String.join(". ", tested));
    }
    List<String> notTested = CoverageText.notTestedLines(run);
    if (!notTested.isEmpty()) {
      markup.textTag("p", "Not tested:").open("ul");
      notTested.forEach(entry -> markup.textTag("li", entry));
      markup.close();
    }
    markup.textTag(
        "p",
        "started %s, %s in %s, checked in %s (checker: %s%s)"
            .formatted(
                formatTime(run.info().startTime()),
                Durations.label(run.test().time()),
                run.test().deployment().world().label(),
                Durations.readable(run.finished().checkNanos()),
                run.verdict().checker(),
                run.knossosOpinion().map("; "::concat).orElse("")),
        "class",
        "quiet");
    markup.close();
  }

  static void writeCommands(MarkupWriter markup, RunReport run) {
    markup.open("dl", "class", "commands");
    commands(run)
        .forEach((purpose, command) -> {
          markup.textTag("dt", purpose).open("dd").textTag("code", command).text(" ");
          String ariaLabel = "copy: " + command;
          // After the element and its text, attribute names and values alternate.
          markup.textTag(
              "button",
              "copy",
              "class",
              "copy",
              "type",
              "button",
              "hidden",
              "hidden",
              "aria-label",
              ariaLabel);
          markup.close();
        });
    markup.close();
  }

  private static void writeKnownBug(MarkupWriter markup, KnownBug bug) {
    markup.open("p").text("Known bug: " + bug.violation() + ": ");
    markup.textTag("a", bug.report(), "href", bug.report()).close();
  }

  /** Names the anomaly and links to earlier runs that had it. */
  private static void writeAnomaly(
      MarkupWriter markup, String anomaly, EarlierOccurrences occurrences) {
    List<RunSummary> matchingRuns = occurrences.matchingRuns();
    if (matchingRuns.isEmpty()) {
      String notFoundNote =
          switch (occurrences.searchedCount()) {
            case 0 -> "";
            case 1 -> " Not found in the one earlier run of this test.";
            default ->
                " Not found in the " + occurrences.searchedCount() + " earlier runs of this test.";
          };
      markup.textTag("p", "Anomaly: " + anomaly + "." + notFoundNote);
      return;
    }
    markup
        .open("p")
        .text("Anomaly: " + anomaly + ", also found in " + matchingRuns.size() + " of ");
    markup.text(occurrences.searchedCount() + " earlier runs of this test, first ");
    markup.text(formatTime(Instant.parse(matchingRuns.getLast().started())) + ": ");
    for (RunSummary run : matchingRuns.subList(0, Math.min(matchingRuns.size(), LINKED_RUNS_MAX))) {
      markup
          .textTag("a", "seed " + run.seed(), "href", "../" + run.path() + "/report.html")
          .text(" ");
    }
    markup.close();
  }

  /** Formats a time: {@code 2026-12-18 15:16:27 UTC}. */
  private static String formatTime(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString().replace('T', ' ').replace("Z", " UTC");
  }

  /** The commands for the next steps, keyed by purpose. */
  private static Map<String, String> commands(RunReport run) {
    Map<String, String> commands = new LinkedHashMap<>();
    // Paths in the other commands are relative to the folder where Minos was started.
    String workingFolder = ShellText.quote(Path.of("").toAbsolutePath().toString());
    String folder = ShellText.quote(run.folder());
    commands.put("start in", "cd " + workingFolder);
    commands.put("repeat", run.info().repeatCommand(run.folder()));
    commands.put("check again", MinosCommandName.get() + " check " + folder);

    if (canShrink(run)) {
      commands.put("shrink", MinosCommandName.get() + " shrink " + folder);
    }
    Optional<String> traceCommand = run.showLogsCommand();
    if (traceCommand.isEmpty() && run.outcome().validity() == Validity.INVALID) {
      traceCommand = Optional.of(MinosCommandName.get() + " trace " + folder);
    }
    traceCommand.ifPresent(command -> commands.put("look inside", command));
    return commands;
  }

  private static boolean canShrink(RunReport run) {
    if (!run.test().isSimulated()) {
      return !run.outcome().findings().isEmpty();
    }
    return run.outcome().validity() == Validity.INVALID
        && !run.outcome().storeFailure().equals(Optional.of(StoreFailure.DID_NOT_RECOVER));
  }
}
