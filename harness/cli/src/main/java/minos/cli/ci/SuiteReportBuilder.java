package minos.cli.ci;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.json.JsonTrees;
import minos.quarantine.Quarantine;
import minos.results.RepeatCommandBuilder;
import minos.results.SoftwareVersions;
import minos.run.Test;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SuiteCase;
import minos.suite.SuitePlan;
import minos.suite.SuiteReport;
import minos.suite.finding.FindingSummary;
import minos.time.WallClock;

/**
 * Collects the runs of {@code minos run} in a suite report, so that CI gets the same files as from
 * {@code minos suite}.
 */
public final class SuiteReportBuilder {
  private static final String SUITE_NAME = "run";

  private final Instant started = WallClock.now();
  private final String store;
  private final List<CaseReport> cases = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  /**
   * Starts an empty report.
   *
   * @param store the name of the store in reports
   */
  public SuiteReportBuilder(String store) {
    this.store = store;
  }

  /**
   * Adds a run.
   *
   * @param acceptedBy the quarantine that keeps its failure from failing the report
   */
  public void add(Test test, CaseRunResult result, Optional<Quarantine> acceptedBy) {
    SuiteCase suiteCase = asCase(RepeatCommandBuilder.options(test)).withStoreName(store);
    LocalDate today = LocalDate.ofInstant(started, ZoneOffset.UTC);
    CaseReport report =
        CaseReport.of(suiteCase, List.of(result), /* quarantine= */ List.of(), today);
    cases.add(acceptedBy.map(report::quarantinedBy).orElse(report));
  }

  /** Adds a sentence that keeps the report from passing. */
  public void addProblem(String sentence) {
    problems.add(sentence);
  }

  /**
   * Returns the report of the runs added so far. It counts as complete even if the runs were
   * stopped early, since they cannot be resumed.
   *
   * @param requestedRuns the number of runs that were requested
   */
  public SuiteReport report(int requestedRuns, Duration wallTime) {
    List<String> all = new ArrayList<>(problems);
    if (cases.size() < requestedRuns) {
      all.add("Stopped after " + cases.size() + " of " + requestedRuns + " runs.");
    }
    return new SuiteReport(
            new SuiteReport.Request(
                SUITE_NAME,
                /* file= */ "",
                /* digest= */ "",
                /* shard= */ Optional.empty(),
                /* budget= */ Optional.empty(),
                /* requiredCases= */ Optional.empty()),
            started,
            wallTime,
            /* complete= */ true,
            softwareVersions(),
            all,
            List.copyOf(cases),
            FindingSummary.NONE)
        .withNotRunProblems();
  }

  public static Map<String, String> softwareVersions() {
    return JsonTrees.stringFields(JsonTrees.toTree(SoftwareVersions.current()));
  }

  private static SuiteCase asCase(Map<String, String> options) {
    return new SuiteCase(
        SUITE_NAME,
        SuitePlan.caseName(options),
        options,
        SuiteCase.Expectation.VALID,
        /* isOptional= */ false,
        /* location= */ "the command line");
  }
}
