package minos.cli.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.check.Validity;
import minos.check.knossos.Knossos;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ConsoleRuns;
import minos.cli.InstalledExtensions;
import minos.cli.ci.CaseRunResultFactory;
import minos.cli.ci.SuiteReportBuilder;
import minos.cli.options.FaultOptions;
import minos.cli.options.ResolvedRun;
import minos.cli.options.ShortRepeatCommand;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.execution.RunRequest;
import minos.fault.FaultUnavailableException;
import minos.fault.NamedFaults;
import minos.generate.Seed;
import minos.outcome.Doubt;
import minos.outcome.Finding;
import minos.outcome.Headline;
import minos.quarantine.Quarantine;
import minos.report.Paint;
import minos.report.run.RunReport;
import minos.report.terminal.TerminalReport;
import minos.results.FileAccessException;
import minos.run.FaultSelection;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.series.TestRunner;
import minos.scenario.AcceptedFindings;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.SuiteReport;
import minos.time.Durations;
import minos.time.WallClock;
import org.jspecify.annotations.Nullable;

/** Makes a test of options, runs it once or with several seeds, and prints the results. */
public final class TestLauncher {
  private static final int SEED_BOUND = 1_000_000;

  private final Console console;
  private final InstalledExtensions extensions;
  private final RunArguments arguments;
  private final boolean isRepeatable;
  private final List<Path> reportedRuns = new ArrayList<>();
  private int runCount;

  /** Whether one of the {@code --runs} has completed; the rest must then use the same world. */
  private boolean hasCompletedRun;

  /**
   * Prepares one launch.
   *
   * @param isRepeatable whether a command line can repeat the run; false for a store defined in
   *     test code
   */
  public TestLauncher(
      Console console,
      InstalledExtensions extensions,
      RunArguments arguments,
      boolean isRepeatable) {
    this.console = console;
    this.extensions = extensions;
    this.arguments = arguments;
    this.isRepeatable = isRepeatable;
  }

  /**
   * Returns the exit code.
   *
   * @param preset defaults that the arguments can override
   */
  public int launch(RunDescription preset) throws Exception {
    ResolvedRun run =
        ResolvedRun.of(arguments.runOptions.values().withDefaults(preset), extensions);
    arguments.secondOpinion.validate(run.workload());
    runCount = arguments.runCount(run.system());
    ArgumentChecks.requirePositive("--runs", runCount);
    BadArguments.unless(
        runCount == 1 || !run.options().get(RunOptions.KEEP),
        "--keep cannot be used with --runs: only one cluster can be left running; drop one of"
            + " them");
    warnAboutNodes(run.system(), run.nodes());
    FaultOptions.ignoredKeysWarning(run.options()).ifPresent(console::complain);
    arguments.reports.invalidateOldReports();
    WorldChoice choice = chooseWorld(run);
    long seed = run.options().find(RunOptions.SEED).orElseGet(TestLauncher::freshSeed);
    try (Knossos knossos = arguments.secondOpinion.startKnossos()) {
      arguments.results.prepareFolder(console);
      try {
        return execute(run, choice, seed, knossos);
      } catch (ClusterFailed e) {
        if (hasCompletedRun
            || needsContainers(run.options())
            || !choice.mayFallBack(run.system())) {
          throw e;
        }
        return execute(
            run, WorldChoice.fallBackToSim(String.valueOf(e.getMessage())), seed, knossos);
      }
    }
  }

  /** The folders of the runs whose reports were printed. */
  public List<Path> reportedRuns() {
    return reportedRuns;
  }

  private int execute(ResolvedRun run, WorldChoice choice, long seed, @Nullable Knossos knossos)
      throws Exception {
    Path results = arguments.results.folder();
    RunRequest request =
        run.toRequest(choice.world(), seed, results).withKnossos(Optional.ofNullable(knossos));
    printHeader(request.test(), run.system().storeName(), choice);
    SuiteReportBuilder cases = new SuiteReportBuilder(run.system().storeName());
    TestRunner runner = new TestRunner();
    ConsoleRuns runs = new ConsoleRuns(console, runner);
    if (runCount > 1) {
      executeMany(request, runs, cases, runner);
      SuiteReport report = finish(cases, runner);
      if (report.count(CaseStatus.QUARANTINED) > 0) {
        report.problems().forEach(problem -> console.say("problem: " + Paint.harmless(problem)));
      }
      return report.verdict().exitCode();
    }
    try {
      runs.repeat(
          request,
          /* times= */ 1,
          (any, report, nanos) -> {
            CaseRunResult result =
                CaseRunResultFactory.of(report, run.system().storeName(), results, nanos);
            printReport(report, AcceptedFindings.of(run.system()));
            // One run is often the repeat of a known failure, so its exit code says what it saw.
            cases.add(report.test(), result, /* acceptedBy= */ Optional.empty());
            return true;
          });
    } catch (ClusterFailed e) {
      // If a suite has started this process, the report tells it to skip this case, or that a
      // server has crashed.
      if (FaultUnavailableException.isCauseOf(e) || !ClusterFailed.exitsBehind(e).isEmpty()) {
        cases.add(
            request.test(),
            CaseRunResultFactory.of(e, run.system(), runner.elapsedNanos()),
            /* acceptedBy= */ Optional.empty());
        SuiteReport unused = finish(cases, runner);
      }
      throw e;
    }
    return finish(cases, runner).verdict().exitCode();
  }

  private SuiteReport finish(SuiteReportBuilder cases, TestRunner runner)
      throws FileAccessException {
    SuiteReport report = cases.report(runCount, Duration.ofNanos(runner.elapsedNanos()));
    if (arguments.reports.isRequested()) {
      arguments.reports.write(report, arguments.results.folder(), console);
    }
    return report;
  }

  private void printReport(RunReport report, AcceptedFindings accepted) {
    Optional<String> repeat =
        isRepeatable
            ? Optional.of(new ShortRepeatCommand(extensions).forRun(report.finished()))
            : Optional.empty();
    console.print(
        TerminalReport.of(report, console.paint(), console.columns(), repeat, arguments.verbose));
    reportedRuns.add(report.finished().folder().path());
    String workload = report.test().clients().workload();
    for (Finding finding : report.outcome().distinctFindings()) {
      accepted
          .entryFor(finding, workload)
          .ifPresent(entry ->
              console.say(
                  Paint.harmless(
                      "%s is %s"
                          .formatted(
                              finding.identity(workload).fingerprint(), entry.description()))));
    }
  }

  private void executeMany(
      RunRequest first, ConsoleRuns runs, SuiteReportBuilder cases, TestRunner runner)
      throws Exception {
    AcceptedFindings accepted = AcceptedFindings.of(first.system());
    String property = Headline.checkedProperty(first.runnableTest().checker().name());
    RepeatedRunsPrinter printer = new RepeatedRunsPrinter(console, property, isRepeatable);
    runs.withNextSeeds(
        first,
        runCount,
        (number, report, nanos) -> {
          hasCompletedRun = true;
          CaseRunResult result =
              CaseRunResultFactory.of(
                  report, first.system().storeName(), first.resultsFolder(), nanos);
          Optional<Quarantine> entry = accepted.entryFor(result);
          cases.add(report.test(), result, entry);
          // A quarantine accepts a finding, not what else is wrong with its run.
          report.outcome().doubtsToReport().stream()
              .filter(doubt -> entry.isPresent() && doubt.rank() != Doubt.Rank.HINT)
              .findFirst()
              .ifPresent(doubt ->
                  cases.addProblem(
                      "Seed %d is unknown beside its quarantined finding: %s"
                          .formatted(report.test().seed(), doubt.reason())));
          printer.print(report, nanos, entry);
          if (report.outcome().validity() != Validity.VALID) {
            reportedRuns.add(report.finished().folder().path());
          }
          return true;
        });
    printer.printSummary(runCount, runner.elapsedNanos(), runs.parallelMax());
  }

  private static boolean needsContainers(RunDescription options) {
    return options.get(RunOptions.KEEP) || !options.get(RunOptions.IMAGE).isEmpty();
  }

  private void warnAboutNodes(SystemUnderTest system, int nodes) {
    if (nodes > 1 && !system.hasPeers()) {
      console.complain(
          ("warning: these %d servers have no peers in their description, but are tested as one"
                  + " store; if they are separate stores, use --nodes 1")
              .formatted(nodes));
    } else if (nodes % 2 == 0 && system.needsMajority()) {
      console.complain(
          "warning: %d nodes tolerate no more failures than %d; use an odd number"
              .formatted(nodes, nodes - 1));
    }
  }

  /** A new seed, short enough to type. */
  private static long freshSeed() {
    return new Seed(WallClock.now().hashCode()).below(SEED_BOUND);
  }

  private static WorldChoice chooseWorld(ResolvedRun run) throws BadArguments, ClusterFailed {
    WorldChoice choice = WorldChoice.of(run.system(), run.options().world().orElse(null));
    if (!choice.world().runsImages() && needsContainers(run.options())) {
      throw new ClusterFailed(
          "--keep and --image need containers, which are not available: " + choice.reason());
    }
    return choice;
  }

  private void printHeader(Test test, String store, WorldChoice choice) {
    console.say(
        "%s x%s in %s (%s), %s, %s, %s, seed %s"
            .formatted(
                store,
                test.deployment().nodes(),
                choice.world().label(),
                choice.reason(),
                test.clients().workload(),
                describeFaults(test.faults()),
                Durations.label(test.time()),
                test.seed() + (runCount == 1 ? "" : " to " + (test.seed() + runCount - 1))));
    Optional<String> scriptedLeader =
        test.faults().script().stream()
            .flatMap(script -> script.entriesByStartTime().stream())
            .flatMap(entry -> entry.leader().stream())
            .findFirst();
    if (scriptedLeader.isPresent() && test.deployment().nodes() > 1) {
      console.say(
          "the script calls the leader %s; if another node leads, their faults are swapped"
              .formatted(scriptedLeader.get()));
    }
  }

  private static String describeFaults(FaultSelection faults) {
    return switch (faults.label()) {
      case "none" -> "no faults";
      case NamedFaults.AVAILABLE -> "all available faults";
      default -> faults.label();
    };
  }
}
