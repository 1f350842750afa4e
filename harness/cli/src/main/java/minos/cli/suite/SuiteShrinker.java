package minos.cli.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import minos.cli.BadArguments;
import minos.cli.ci.ShrunkRuns;
import minos.cli.options.ResolvedRun;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.outcome.Finding;
import minos.report.file.RunReportWriter;
import minos.report.run.RunReport;
import minos.results.FileAccessException;
import minos.results.RecordedRun;
import minos.results.RunFolder;
import minos.results.Scenario;
import minos.run.series.TestRunner;
import minos.scenario.RunShrinker;
import minos.secret.Masker;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SuiteBudget;
import minos.suite.SuiteCase;
import minos.suite.finding.Occurrence;
import minos.suite.schedule.SuiteConfig;
import minos.suite.triage.FindingMatcher;

/** After the cases of a suite, shrinks one failed run for each finding that needs it. */
final class SuiteShrinker {
  private final SuiteConfig config;
  private final CaseParser parser;
  private final Path results;
  private final SuitePrinter printer;
  private final TestRunner runner;

  /** A finding in one attempt of a case, waiting to be shrunk. */
  private record Candidate(int caseIndex, CaseReport report, int attempt, Occurrence occurrence) {
    CaseRunResult run() {
      return report.attempts().get(attempt);
    }
  }

  SuiteShrinker(
      SuiteConfig config,
      CaseParser parser,
      Path results,
      SuitePrinter printer,
      TestRunner runner) {
    this.config = config;
    this.parser = parser;
    this.results = results;
    this.printer = printer;
    this.runner = runner;
  }

  /** Shrinks the findings, and returns the case reports with the resulting scenarios. */
  List<CaseReport> shrink(
      List<CaseReport> finished, Supplier<Duration> elapsed, ShrunkRuns shrunkRuns)
      throws BadArguments {
    List<CaseReport> cases = new ArrayList<>(finished);
    List<Candidate> waiting = candidates(cases);
    while (!waiting.isEmpty()) {
      int symptomCount =
          (int) waiting.stream().map(it -> it.occurrence().symptom()).distinct().count();
      Candidate next = waiting.removeFirst();
      Duration timeLimit =
          runner.isStopped() || config.failFast() // which leaves no time for shrinking
              ? Duration.ZERO
              : new SuiteBudget(config.budget()).shrinkTime(elapsed.get(), symptomCount);
      try {
        Occurrence shrunk = shrink(next, timeLimit, shrunkRuns);
        CaseReport report = cases.get(next.caseIndex());
        cases.set(next.caseIndex(), report.withFinding(next.attempt(), it -> it.with(shrunk)));
        config.matcher().add(shrunk);
      } catch (FileAccessException | ClusterFailed e) {
        // Only warn, so that the suite still gets its verdict and its report.
        printer.warnNotShrunk(String.valueOf(e.getMessage()));
      }

      waiting.removeIf(this::isExplained);
    }
    return cases;
  }

  private boolean isExplained(Candidate candidate) {
    return !config.matcher().needsShrinking(candidate.occurrence());
  }

  /**
   * Returns the findings to shrink, with quarantined ones last. Within each of the two groups, the
   * runs that are easiest to shrink come first: fewest possible causes, then shortest.
   */
  private List<Candidate> candidates(List<CaseReport> cases) {
    List<Candidate> all = new ArrayList<>();
    for (int index = 0; index < cases.size(); index++) {
      CaseReport caseReport = cases.get(index);
      for (int attempt = 0; attempt < caseReport.attempts().size(); attempt++) {
        for (Occurrence occurrence :
            FindingMatcher.unexpectedOccurrences(
                caseReport.testCase(), caseReport.attempts().get(attempt))) {
          all.add(new Candidate(index, caseReport, attempt, occurrence));
        }
      }
    }
    all.removeIf(this::isExplained);
    all.removeIf(it -> it.run().folder().isEmpty()); // a crash at the start has no run to shrink

    all.sort(
        Comparator.comparing(
                (Candidate it) -> config.matcher().quarantineOf(it.occurrence()).isPresent())
            .thenComparingInt(it -> it.occurrence().possibleCauses().size())
            .thenComparing(it -> it.run().times().wallTime()));
    return all;
  }

  private Occurrence shrink(Candidate candidate, Duration time, ShrunkRuns shrunkRuns)
      throws BadArguments, FileAccessException, ClusterFailed {
    if (time.isPositive()) {
      printer.printShrinkStart(candidate.occurrence().symptom(), time);
    }
    SuiteCase testCase = candidate.report().testCase();
    ResolvedRun run = parser.parse(testCase);

    RecordedRun recorded =
        RecordedRun.read(new RunFolder(results.resolve(candidate.run().folder().orElseThrow())));
    Occurrence occurrence = candidate.occurrence();
    Function<Finding, Occurrence> asOccurrence =
        it -> Occurrence.of(it, testCase.store(), run.workload().name(), List.of());
    RunShrinker.Result result =
        new RunShrinker(
                recorded,
                run.workload(),
                run.system(),
                runner.within(time),
                RunShrinker.Listener.NONE)
            .shrink(
                occurrence.symptom(),
                it -> config.matcher().quarantineOf(asOccurrence.apply(it)).isPresent(),
                it -> config.matcher().isKnown(asOccurrence.apply(it)),
                results);
    Occurrence shrunk =
        occurrence.withScenario(Optional.of(makePortable(result.scenario(), testCase)));
    if (result.run().isPresent()) {
      shrunk =
          new Occurrence(
              shrunk.symptom(),
              shrunk.explanation(),
              result.schedule().faultGroups(),
              result.hasMinimalFaultGroups(),
              /* alternativeFaultGroups= */ List.of(),
              shrunk.scenario(),
              shrunk.symptomClass());
      RunReport unused = RunReportWriter.write(result.run().get());
      ShrunkRuns.replace(shrunkRuns.folderOf(shrunk.key()), result.run().get().folder().path());
    }
    return shrunk;
  }

  /**
   * Removes absolute paths and secrets from the scenario. Also drops the variables that the case
   * does not set, since a fix may change their defaults.
   */
  private static Scenario makePortable(Scenario scenario, SuiteCase testCase) {
    Deployment deployment = scenario.test().deployment();
    Map<String, String> variables = new TreeMap<>(testCase.variables());
    variables
        .entrySet()
        .removeIf(it ->
            it.getValue().startsWith("/")
                || !Masker.withReferences(it.getKey(), it.getValue()).equals(it.getValue()));
    List<String> program = deployment.program().stream().map(FindingsFolder::relativize).toList();
    Deployment portable = deployment.running(program).with(deployment.roles(), variables);
    return scenario.withTest(scenario.test().with(portable));
  }
}
