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
import minos.report.run.StoreFailureTrace;
import minos.report.terminal.CoverageText;
import minos.report.terminal.StatisticsText;
import minos.report.terminal.VerdictLine;
import minos.results.runs.RunSummary;
import minos.text.MinosCommandName;
import minos.time.Durations;

/** Shows the verdict, its reasons and commands for the next steps. */
final class VerdictSection {
  private static final int SHOWN_MAX = 8;

  private VerdictSection() {}

  static void write(MarkupWriter markup, RunReport run) {
    Validity validity = run.outcome().validity();
    String look = validity.name().toLowerCase(Locale.ROOT);
    markup.open("header", "class", "verdict " + look).open("h1");
    markup.leaf("span", VerdictLine.verdict(run), "class", "word");
    markup.text(VerdictLine.details(run)).close();
    run.proof().forEach(reason -> markup.leaf("p", reason));
    run.info().knownBug().ifPresent(bug -> knownBug(markup, bug));
    run.info().shrunk().ifPresent(how -> markup.leaf("p", how));
    run.contradiction()
        .ifPresent(found -> anomaly(markup, found.rule(), run.surroundings().earlierOccurrences()));
    if (!run.doubts().isEmpty()) {
      markup.leaf("p", "Also: " + String.join(" ", run.doubts()), "class", "quiet");
    }
    if (validity != Validity.INVALID) {
      run.undetectedFlaw().ifPresent(flaw -> markup.leaf("p", flaw));
      markup.leaf("p", StatisticsText.allFaults(run));
    }
    List<String> tested = CoverageText.of(run);
    if (!tested.isEmpty()) {
      markup.leaf("p", "Tested: " + String.join(". ", tested));
    }
    List<String> limits = CoverageText.notTested(run);
    if (!limits.isEmpty()) {
      markup.leaf("p", "Not tested:").open("ul");
      limits.forEach(limit -> markup.leaf("li", limit));
      markup.close();
    }
    markup.leaf(
        "p",
        "started %s, %s in %s, checked in %s (checker: %s%s)"
            .formatted(
                moment(run.info().started()),
                Durations.label(run.test().time()),
                run.test().deployment().world().label(),
                Durations.readable(run.finished().checkNanos()),
                run.verdict().checker(),
                run.secondOpinion().map("; "::concat).orElse("")),
        "class",
        "quiet");
    markup.close();
    markup.open("dl", "class", "commands");
    commands(run)
        .forEach((purpose, command) -> {
          markup.leaf("dt", purpose).open("dd").leaf("code", command).text(" ");
          String hint = "copy: " + command;
          markup.leaf(
              "button",
              "copy",
              "class",
              "copy",
              "type",
              "button",
              "hidden",
              "hidden",
              "aria-label",
              hint);
          markup.close();
        });
    markup.close();
  }

  private static void knownBug(MarkupWriter markup, KnownBug bug) {
    markup.open("p").text("Known bug: " + bug.violation() + ": ");
    markup.leaf("a", bug.report(), "href", bug.report()).close();
  }

  /** Names the anomaly and links to earlier runs that had it. */
  private static void anomaly(MarkupWriter markup, String rule, EarlierOccurrences elsewhere) {
    List<RunSummary> same = elsewhere.matching();
    if (same.isEmpty()) {
      String others =
          switch (elsewhere.examined()) {
            case 0 -> "";
            case 1 -> " Not found in the one earlier run of this test.";
            default -> " Not found in the " + elsewhere.examined() + " earlier runs of this test.";
          };
      markup.leaf("p", "Anomaly: " + rule + "." + others);
      return;
    }
    markup.open("p").text("Anomaly: " + rule + ", also found in " + same.size() + " of ");
    markup.text(elsewhere.examined() + " earlier runs of this test, first ");
    markup.text(moment(Instant.parse(same.getLast().started())) + ": ");
    for (RunSummary run : same.subList(0, Math.min(same.size(), SHOWN_MAX))) {
      markup
          .leaf("a", "seed " + run.tested().seed(), "href", "../" + run.path() + "/report.html")
          .text(" ");
    }
    markup.close();
  }

  /** Formats a time: {@code 2026-12-18 15:16:27 UTC}. */
  private static String moment(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString().replace('T', ' ').replace("Z", " UTC");
  }

  /** The commands for the next steps, by what they do. */
  private static Map<String, String> commands(RunReport run) {
    Map<String, String> commands = new LinkedHashMap<>();
    // The other commands hold paths as typed, relative to where Minos was started.
    String started = ShellText.word(Path.of("").toAbsolutePath().toString());
    String folder = ShellText.word(run.folder());
    commands.put("start in", "cd " + started);
    commands.put("repeat", run.info().repeatCommand(run.folder()));
    commands.put("check again", MinosCommandName.get() + " check " + folder);

    boolean isInvalid = run.outcome().validity() == Validity.INVALID;
    if (run.test().isSimulated()
        ? isInvalid && !run.outcome().failure().equals(Optional.of(StoreFailure.DID_NOT_RECOVER))
        : !run.outcome().findings().isEmpty()) {
      commands.put("shrink", MinosCommandName.get() + " shrink " + folder);
    }
    StoreFailureTrace.command(run)
        .or(() -> Optional.of(MinosCommandName.get() + " trace " + folder).filter(any -> isInvalid))
        .ifPresent(trace -> commands.put("look inside", trace));
    return commands;
  }
}
