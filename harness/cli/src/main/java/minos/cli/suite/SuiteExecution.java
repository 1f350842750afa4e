package minos.cli.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import minos.cli.Console;
import minos.cli.InterruptHandlers;
import minos.cli.ci.CiReportOptions;
import minos.cli.ci.SuiteReportBuilder;
import minos.quarantine.Quarantine;
import minos.run.series.TestRunner;
import minos.suite.CaseReport;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.FindingSummary;
import minos.suite.report.AttemptJson;
import minos.suite.report.BaselineComparison;
import minos.suite.schedule.SuiteConfig;
import minos.suite.triage.FindingMatcher;
import minos.time.WallClock;

/**
 * One execution of a suite: replays the scenarios of known findings, runs the cases, shrinks
 * failures, and compares the findings with earlier executions.
 */
record SuiteExecution(
    SuiteLoader.LoadedSuite loaded,
    SuiteReport.Request request,
    CaseParser parser,
    Path results,
    FindingsFolder findings,
    Console console) {

  /** What the command line says about how the cases run. */
  record Settings(
      boolean resumes,
      Optional<Duration> newBudget,
      boolean failsFast,
      Optional<SuiteReport> baseline,
      CiReportOptions reports,
      Function<SuiteFolder, CaseRunFactory> runFactory) {}

  /** Runs the suite, writes and prints its reports, and returns the exit code. */
  int run(TestRunner runner, Settings settings) throws Exception {
    TestedSources sources = TestedSources.of(loaded.plan(), findings.path());
    Optional<SuiteFolder> resumed =
        settings.resumes()
            ? SuiteFolder.findUnfinished(results, request, sources, settings.newBudget())
            : Optional.empty();
    FindingMemory past = findings.read();
    Instant now = WallClock.now();
    SuiteFolder folder =
        resumed.isPresent() ? resumed.get() : SuiteFolder.create(results, request.suite(), now);
    List<SuiteCase> cases =
        new ArrayList<>(request.shard().map(loaded.plan()::of).orElse(loaded.plan()).cases());
    if (resumed.isPresent()) {
      cases.addAll(folder.read().replays());
    } else if (findings.isNamedByUser()) {
      cases.addAll(
          new ReplayCases(loaded.plan(), loaded.quarantine(), parser, folder)
              .create(past, request.shard()));
    }
    SuiteReport initial =
        (resumed.isPresent()
                ? folder.read().resumedWithBudget(settings.newBudget())
                : emptyReport(sources, now))
            .withProblems(
                new OrphanedFindings(loaded.plan(), loaded.quarantine(), parser)
                    .problems(past, findings))
            .with(
                cases.stream()
                    .map(testCase -> CaseReport.notRun(testCase, "not started yet"))
                    .toList(),
                FindingSummary.of(sources.commit(), loaded.quarantine()));
    return folder.withLock(() -> {
      List<AttemptJson.Line> attempts = folder.readAttempts();
      SuitePrinter printer = new SuitePrinter(console);
      printer.printHeader(initial, attempts.size(), resumed, settings.resumes());
      folder.writeInitial(initial);
      SuiteConfig config =
          new SuiteConfig(
              loaded.suite(),
              cases,
              initial.request().budget(),
              runner.threads(),
              settings.failsFast(),
              /* shouldShrink= */ findings.isNamedByUser(),
              new FindingMatcher(past, initial));
      InterruptHandlers.install(runner, console::complain, InterruptHandlers.NO_FURTHER_RUN);
      SuiteRuns runs =
          new SuiteRuns(config, runner, settings.runFactory().apply(folder), folder, printer);
      List<CaseReport> ended = runs.run(attempts, past);
      if (config.shouldShrink()) {
        config.matcher().compareRates(initial.with(ended, initial.findingSummary()));
        ended =
            new SuiteShrinker(config, parser, results, printer, runner)
                .shrink(ended, runs::elapsed, folder.shrunkRuns());
      }
      SuiteReport report =
          findings.recordNight(
              initial.withResults(
                  runs.elapsed(), !runner.isStopped(), /* newProblems= */ List.of(), ended));
      findings.exchangeShrunkRuns(report, folder.shrunkRuns());
      return folder.finish(
          report.withProblems(problems(initial, report, settings.baseline())),
          settings.reports(),
          results,
          console);
    });
  }

  private SuiteReport emptyReport(TestedSources sources, Instant started) {
    return new SuiteReport(
        request,
        started,
        Duration.ZERO,
        /* complete= */ false,
        sources.addedTo(SuiteReportBuilder.softwareVersions()),
        /* problems= */ List.of(),
        /* cases= */ List.of(),
        FindingSummary.NONE);
  }

  private List<String> problems(
      SuiteReport initial, SuiteReport report, Optional<SuiteReport> baseline) {
    List<String> problems = new ArrayList<>(initial.problems());
    report.findingSummary().quarantine().stream()
        .filter(entry -> entry.isExpired(report.night().date()))
        .map(Quarantine::expirySentence)
        .forEach(problems::add);
    problems.addAll(report.notRunProblems());
    baseline.ifPresent(it ->
        problems.addAll(BaselineComparison.regressions(report, it, loaded.suite().tolerance())));
    return problems;
  }
}
