package minos.cli.shrink;

import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import minos.check.Validity;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.cli.InterruptHandlers;
import minos.cli.RunArgument;
import minos.cli.options.ResultsOption;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.local.ShellText;
import minos.outcome.Cause;
import minos.report.Paint;
import minos.report.file.RunReportWriter;
import minos.report.terminal.TerminalReport;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RecordedRun;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.Scenario;
import minos.results.VerdictJson;
import minos.run.Test;
import minos.run.Workload;
import minos.run.series.TestRunner;
import minos.scenario.RunShrinker;
import minos.text.MinosCommandName;
import minos.time.Durations;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos shrink}: finds the smallest run that still fails in the same way. */
@Command(
    name = "shrink",
    header = "Cut a failing run to the fewest operations and faults.",
    description = {
      "",
      "Repeats a failed run with fewer operations, faults, nodes and clients and less time, as long"
          + " as it still fails in the same way: with a violation that clients saw or, if there was"
          + " none, a failure inside the nodes. The smallest run that failed is kept with its"
          + " report, and with a scenario that minos replay repeats.",
      "",
      "Runs of programs and containers differ in timing, so several execute at a time, each "
          + "with a line that says what was tried, and the smallest one is repeated to show how "
          + "often it fails.",
      ""
    },
    mixinStandardHelpOptions = true,
    exitCodeList = {
      "0:failure no longer reproduces: the last run was valid",
      "1:the smallest run fails",
      "2:unknown: the run did not fail when repeated, or its history does not show why",
      "254:bad arguments",
      "255:Minos itself failed"
    },
    footer = {
      "  minos run --in sim --flaw RD01 --time 60s --seed 4",
      "  minos shrink latest                   ends when nothing smaller fails",
      "  minos replay latest                   repeat the smallest run",
      "  minos shrink latest-failed            the latest run with a violation",
      "  minos shrink latest --budget 20m      for a rare failure, or a slow store"
    })
public final class ShrinkCommand implements Callable<Integer> {
  private static final Duration SIMULATED_BUDGET = Duration.ofMinutes(1);

  /** A minute has room for only about ten runs of real servers, too few for a deep failure. */
  private static final Duration REAL_BUDGET = Duration.ofMinutes(5);

  private final Console console;
  private final InstalledExtensions extensions;

  @Parameters(paramLabel = "RUN", description = "The run's folder, latest, or latest-failed.")
  private String run = RunFolder.LATEST;

  @Option(
      names = "--budget",
      paramLabel = "60s",
      description =
          "Real time limit for everything; the result is the smallest run that failed by then"
              + " (default: 60s in the simulation, else 5m).")
  private @Nullable Duration requestedBudget;

  @Mixin private ResultsOption results = new ResultsOption();

  public ShrinkCommand(Console console, InstalledExtensions extensions) {
    this.console = console;
    this.extensions = extensions;
  }

  @Override
  public Integer call() throws BadArguments, FileAccessException, ClusterFailed {
    BadArguments.unless(
        !Duration.ZERO.equals(requestedBudget), "--budget 0s: must be longer than 0, such as 60s");
    RunFolder folder = chooseRun();
    Duration usualBudget =
        RunInfo.read(folder).test().isSimulated() ? SIMULATED_BUDGET : REAL_BUDGET;
    TestRunner runner =
        new TestRunner().within(Objects.requireNonNullElse(requestedBudget, usualBudget));
    RecordedRun recorded = RecordedRun.read(folder);
    Test test = recorded.info().test();
    SystemUnderTest system = extensions.system(test.deployment());
    Workload workload = extensions.workload(test);
    ShrinkProgress progress = new ShrinkProgress(console, runner);
    InterruptHandlers.install(
        runner, progress.status()::onWarning, "the smallest run that has failed is kept");
    results.prepareFolder(console);
    Optional<RunShrinker.Result> result =
        new RunShrinker(recorded, workload, system, runner, progress).shrink(results.folder());
    if (result.isEmpty()) {
      console.complain(recorded.folder().path() + whyNotShrunk(test, runner));
      return ExitCode.UNKNOWN;
    }
    progress.printSummary(
        result.get().schedule(), result.get().runCount(), result.get().isComplete());
    return report(result.get(), recorded);
  }

  private String whyNotShrunk(Test test, TestRunner runner) {
    if (!test.isSimulated()) {
      return " has no violation, so there is nothing to shrink";
    }
    return runner.isOver()
        ? ": the run could not be repeated within --budget %s; allow more time"
            .formatted(Durations.label(Duration.ofNanos(runner.budgetNanos())))
        : ": the run does not fail when it is repeated, so there is nothing to shrink";
  }

  private int report(RunShrinker.Result result, RecordedRun recorded) throws FileAccessException {
    RunFolder original = recorded.folder();
    console.say("");
    for (Map.Entry<String, FinishedRun> other : result.otherRuns().entrySet()) {
      console.say("Another finding, the " + Paint.harmless(other.getKey()));
      console.print(
          TerminalReport.brief(
              RunReportWriter.write(other.getValue()),
              console.columns(),
              /* isRepeatable= */ true));
      console.say("");
    }
    if (result.run().isEmpty()) {
      console.complain("%s remains the smallest run that has failed".formatted(original.path()));
      // A run that was shrunk before has a scenario with a measured rate.
      if (!Files.exists(original.path().resolve(Scenario.FILE))) {
        saveScenario(result, original);
      }
      return ExitCode.UNKNOWN;
    }
    FinishedRun smallest = result.run().get();
    console.print(
        TerminalReport.of(
            RunReportWriter.write(smallest),
            console.paint(),
            console.columns(),
            Optional.of(smallest.info().repeatCommand(smallest.folder().path().toString())),
            /* isVerbose= */ false));
    if (hasOtherCause(smallest, recorded)) {
      console.say(
          "The smallest run has another cause than the original. These may be two bugs, so after"
              + " your fix, also run:");
      console.say(
          "  %s replay %s"
              .formatted(MinosCommandName.get(), ShellText.quote(original.path().toString())));
    }
    saveScenario(result, smallest.folder());
    return smallest.info().test().isSimulated()
        ? ExitCode.of(smallest.outcome().validity())
        : ExitCode.INVALID;
  }

  private static boolean hasOtherCause(FinishedRun smallest, RecordedRun original) {
    Optional<Cause.Kind> before = original.outcome().cause().map(Cause::kind);
    Optional<Cause.Kind> now = smallest.outcome().cause().map(Cause::kind);
    return before.isPresent() && now.isPresent() && !before.equals(now);
  }

  private void saveScenario(RunShrinker.Result result, RunFolder folder)
      throws FileAccessException {
    Scenario scenario = result.scenario();
    folder.write(Scenario.FILE, scenario.toJson());
    String file = ShellText.quote(folder.path().resolve(Scenario.FILE).toString());
    console.say("");
    console.say(
        scenario.runs() == 0
            ? "The scenario:"
            : "The scenario, which failed in %d of %d runs:"
                .formatted(scenario.failedRuns(), scenario.runs()));
    scenario.description().forEach(line -> console.say("  " + line));
    if (!result.isComplete() && scenario.failedRuns() < scenario.runs()) {
      console.say("Runs that the end of the budget cut off count as passed.");
    }
    if (result.causes().size() > 1) {
      console.say(
          "It showed as: "
              + Paint.harmless(
                  result.causes().stream()
                      .map(it -> it.fingerprint() + " " + it.describe())
                      .sorted()
                      .collect(Collectors.joining("; "))));
    }
    if (scenario.test().faults().script().stream()
        .flatMap(it -> it.entries().stream())
        .anyMatch(it -> it.leader().isPresent())) {
      console.say("The faults follow the leader, so a replay may hit other nodes than these.");
    }
    if (scenario.failedRuns() == 0) {
      console.say(
          "It has not failed again, so %s is not yet a usable regression test; shrink with a larger --budget."
              .formatted(file));
      return;
    }
    if (!scenario.rule().canConfirm()) {
      console.say(
          "It has failed too seldom for %s to confirm a fix; shrink with a larger --budget."
              .formatted(file));
      return;
    }
    console.say("Keep it as a regression test, and confirm a fix with it:");
    console.say("  %s replay %s".formatted(MinosCommandName.get(), file));
  }

  /**
   * Returns the named run. If that is {@code latest} and it is valid, picks the latest failed run
   * instead.
   */
  private RunFolder chooseRun() throws BadArguments, FileAccessException {
    RunFolder named = RunArgument.open(results.folder(), run);
    if (!run.equals(RunFolder.LATEST) || !isCertainlyValid(named)) {
      return named;
    }
    Optional<RunFolder> failed = RunFolder.latestFailed(results.folder());
    failed.ifPresent(folder ->
        console.say(
            "the latest run is valid; this is the latest with a violation: " + folder.path()));
    return failed.orElse(named);
  }

  /** Never true for a simulated run with a history: its nodes may have violated an invariant. */
  private static boolean isCertainlyValid(RunFolder folder) throws FileAccessException {
    boolean mayViolateInvariant =
        RunInfo.read(folder).test().isSimulated() && Files.exists(folder.historyFile());
    return !mayViolateInvariant
        && VerdictJson.read(folder).filter(it -> it.validity() == Validity.VALID).isPresent();
  }
}
