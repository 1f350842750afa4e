package minos.cli.suite;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ci.CiReportFolder;
import minos.cli.ci.CiReportOptions;
import minos.cli.ci.ShrunkRuns;
import minos.cli.options.ResultsOption;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.ShardMerger;
import minos.suite.SuiteReport;
import minos.suite.finding.FindingStatus;
import minos.suite.finding.TrackedFinding;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code minos merge}: merges the reports and runs of a suite's shards. */
@Command(
    name = "merge",
    header = "Merge the shards of a suite into one verdict.",
    description = {
      "",
      "Merges the reports and the runs of all shards. A missing or interrupted shard makes the"
          + " verdict unknown.",
      ""
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes, the first that applies:%n",
    exitCodeList = {
      "1:violation: a case that was expected to pass was invalid",
      "255:error: Minos or its Docker engine failed, even after retries",
      "2:unknown, or a shard is missing",
      "0:valid: every case that ran passed",
      "254:bad arguments, or shards of different suites"
    },
    footerHeading = "%nExample:%n",
    footer = "  minos merge shard-1 shard-2 shard-3 shard-4 --junit-xml junit.xml")
public final class MergeCommand implements Callable<Integer> {
  private final Console console;

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description =
          "Folder that a shard wrote with --results or --report; if it holds several suites, the"
              + " newest counts.")
  private List<Path> shardFolders = List.of();

  @Mixin private FindingsOption findings = new FindingsOption();

  @Mixin private CiReportOptions reports = new CiReportOptions();

  @Mixin private ResultsOption results = new ResultsOption();

  public MergeCommand(Console console) {
    this.console = console;
  }

  MergeCommand(
      Console console,
      List<Path> shardFolders,
      CiReportOptions reports,
      ResultsOption results,
      FindingsOption findings) {
    this(console);
    this.shardFolders = shardFolders;
    this.reports = reports;
    this.results = results;
    this.findings = findings;
  }

  @Override
  public Integer call() throws BadArguments, FileAccessException {
    reports.invalidateOldReports();
    List<SuiteReport> shardReports = new ArrayList<>();
    List<ShrunkRuns> shrunkRuns = new ArrayList<>();
    for (Path shard : shardFolders) {
      CiReportFolder ciFolder = new CiReportFolder(shard);
      SuiteFolder suite =
          ciFolder.exists() ? new SuiteFolder(new RunFolder(shard)) : newestSuite(shard);
      shardReports.add(suite.read());
      shrunkRuns.add(suite.shrunkRuns());
    }
    SuiteReport merged =
        ArgumentChecks.parseOrReject(/* prefix= */ "", () -> ShardMerger.merge(shardReports));
    results.prepareFolder(console);
    FindingsFolder findingsFolder = findings.folder(results.folder(), merged.request().suite());
    SuiteReport withFindings = findingsFolder.recordNight(merged);
    for (SuiteReport shard : shardReports) {
      BadArguments.unless(
          !passesOnlyWithoutMemory(shard, withFindings),
          "a shard has failed with a finding that %s does not know; give merge the --findings of the shards"
              .formatted(findingsFolder.path()));
    }
    for (int i = 0; i < shardReports.size(); i++) {
      CiReportFolder ciFolder = new CiReportFolder(shardFolders.get(i));
      copyRuns(
          ciFolder.exists() ? ciFolder.failedRuns() : shardFolders.get(i), shardReports.get(i));
    }
    SuiteFolder folder =
        SuiteFolder.create(results.folder(), merged.request().suite(), merged.started());
    for (ShrunkRuns ofShard : shrunkRuns) {
      folder.shrunkRuns().addAll(ofShard);
    }
    findingsFolder.exchangeShrunkRuns(withFindings, folder.shrunkRuns());
    List<String> problems = new ArrayList<>(withFindings.problems());
    if (findingsFolder.isNamedByUser()) {
      problems.addAll(unreplayedFindings(withFindings, shardReports));
    }
    return folder.finish(withFindings.withProblems(problems), reports, results.folder(), console);
  }

  private static List<String> unreplayedFindings(SuiteReport merged, List<SuiteReport> shards) {
    return merged.findingSummary().findings().stream()
        .filter(it ->
            it.isOpen()
                && it.quarantine().isEmpty()
                && it.sampleOccurrence().scenario().isPresent())
        .filter(it -> it.span().last().started().isBefore(merged.started()))
        .map(TrackedFinding::fingerprint)
        .filter(it -> shards.stream().allMatch(shard -> shard.findingSummary().find(it).isEmpty()))
        .map(
            "No shard has replayed the open finding %s; give the shards the --findings of merge."
                ::formatted)
        .toList();
  }

  /** Only the findings folder can tell that a quarantined bug has returned, or has risen. */
  private static boolean passesOnlyWithoutMemory(SuiteReport shard, SuiteReport merged) {
    return !shard.casesFailingSuite().isEmpty()
        && merged.casesFailingSuite().isEmpty()
        && shard.findingSummary().findings().stream()
            .filter(it -> it.status() != FindingStatus.NEW)
            .flatMap(it -> merged.findingSummary().find(it.fingerprint()).stream())
            .anyMatch(it -> it.status() == FindingStatus.NEW);
  }

  private static SuiteFolder newestSuite(Path results) throws BadArguments, FileAccessException {
    List<SuiteFolder> suites = new ArrayList<>();
    for (Path folder : RunFolder.foldersIn(results.resolve("suites"))) {
      suites.addAll(SuiteFolder.all(results, folder.getFileName().toString()));
    }
    // The names of these folders begin with a timestamp.
    return suites.stream()
        .max(Comparator.comparing(each -> each.path().getFileName().toString()))
        .orElseThrow(() ->
            new BadArguments(
                results + " has no suites/*/*/suite.json; name the folder that --results named"));
  }

  private void copyRuns(Path runsFolder, SuiteReport shardReport) throws FileAccessException {
    for (CaseReport caseReport : shardReport.cases()) {
      for (CaseRunResult attempt : caseReport.attempts()) {
        if (attempt.folder().isPresent()) {
          Path run = runsFolder.resolve(attempt.folder().get()).normalize();
          boolean isInsideShard = run.startsWith(runsFolder.normalize());
          if (isInsideShard && Files.isDirectory(run)) {
            CiReportFolder.copy(run, results.folder().resolve(attempt.folder().get()));
          }
        }
      }
    }
  }
}
