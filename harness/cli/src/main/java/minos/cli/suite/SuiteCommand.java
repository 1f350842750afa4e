package minos.cli.suite;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import minos.check.knossos.Knossos;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.cli.ci.CiReportOptions;
import minos.cli.options.ResultsOption;
import minos.cli.options.SecondOpinionOptions;
import minos.cluster.ClusterFailed;
import minos.local.Folders;
import minos.report.Paint;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.run.series.TestRunner;
import minos.suite.SuiteCase;
import minos.suite.SuitePlan;
import minos.suite.SuiteReport;
import minos.suite.SuiteShard;
import minos.suite.finding.FindingMemory;
import minos.suite.report.SkippedCases;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code minos suite}: runs the tests that a file describes. */
@Command(
    name = "suite",
    header = "Run the tests in a file and reach one verdict.",
    description = "",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes, the first that applies:%n",
    exitCodeList = {
      "1:violation: a case that was expected to pass was invalid",
      "255:error: Minos or its Docker engine failed, even after retries",
      "2:unknown: something could not be checked, a planted flaw was not caught, or cases that must"
          + " run did not fit into the budget",
      "0:valid: every case that ran passed",
      "254:bad arguments, or a mistake in the file"
    },
    footer = {
      "  minos suite store-gate --program minos.yaml",
      "                                        your store before each merge: minutes",
      "  minos suite store-night --program minos.yaml --night 20270131 --findings found",
      "                                        your store, new seeds every night",
      "  minos suite my.yaml --list            show what it would run",
      "  minos suite my.yaml --shard 2/4       on the second of four machines"
    })
public final class SuiteCommand implements Callable<Integer> {
  private static final Pattern ENGINE_URI =
      Pattern.compile("unix:///.+|tcp://[^/]+:\\d+|ssh://[^/]+(/.+)?");

  private final Console console;
  private final InstalledExtensions extensions;

  @Parameters(
      paramLabel = "FILE",
      description =
          "Suite file, or the name of a suite that comes with Minos: store-gate and store-night for"
              + " your store; smoke, nightly and others for the reference store.")
  private String file = "";

  @Mixin private StoreOverrideOptions storeOptions = new StoreOverrideOptions();

  @Option(
      names = "--list",
      description = "Run nothing; print the command of each case, one per line.")
  private boolean listOnly;

  @Option(
      names = "--budget",
      paramLabel = "20m",
      description =
          "Real time for the suite or shard, checking included; cases that would not finish in time"
              + " are skipped and listed (default: as in the file).")
  private @Nullable Duration budget;

  @Option(
      names = "--parallel",
      paramLabel = "N",
      description =
          "Number of runs at a time (default: one per core for simulated runs; for others up to two"
              + " per core, while the machine has time to spare).")
  private @Nullable Integer parallel;

  @Option(
      names = "--engine",
      paramLabel = "URI",
      description =
          "Docker engine, as in DOCKER_HOST; may be repeated, and each engine gets one run at a"
              + " time.")
  private List<String> engines = new ArrayList<>();

  @Option(
      names = "--shard",
      paramLabel = "I/N|auto",
      description =
          "Run only shard I of N: every N-th case from the I-th on; auto reads I and N from"
              + " variables of GitLab, Buildkite, CircleCI, Azure or Kubernetes (see: minos"
              + " merge).")
  private @Nullable String shard;

  @Option(
      names = "--night",
      paramLabel = "N",
      description =
          "Use different seeds in the matrices of the suite each night; N identifies the night,"
              + " such as a date or a build number (default: 0, the seeds in the file; from the"
              + " commit if the file says seeds: commit).")
  private @Nullable Long night;

  @Option(names = "--fail-fast", description = "End the suite at the first violation.")
  private boolean failFast;

  @Option(
      names = "--resume",
      description =
          "Continue an interrupted suite with the same cases. With a larger --budget, also"
              + " continue a suite that ran out of time.")
  private boolean resume;

  @Option(
      names = "--baseline",
      paramLabel = "DIR",
      description =
          "Folder of an earlier suite to compare with; reports availability, p99, recovery or check"
              + " times that are worse by more than 'tolerance' in the suite file.")
  private @Nullable Path baseline;

  @Mixin private FindingsOption findings = new FindingsOption();

  @Mixin private SecondOpinionOptions secondOpinion = new SecondOpinionOptions();

  @Mixin private CiReportOptions reports = new CiReportOptions();
  @Mixin private KubernetesJobOptions kubernetesJob = new KubernetesJobOptions();

  @SuppressWarnings("NullAway.Init") // set by picocli
  @Spec
  private CommandSpec spec;

  @Mixin private ResultsOption results = new ResultsOption();

  public SuiteCommand(Console console, InstalledExtensions extensions) {
    this.console = console;
    this.extensions = extensions;
  }

  @Override
  public Integer call() throws Exception {
    ArgumentChecks.requirePositive("--parallel", parallel);
    validateEngines();
    CaseParser parser = new CaseParser(extensions);
    SuiteLoader.LoadedSuite loaded =
        SuiteLoader.load(file, Optional.ofNullable(night), parser, storeOptions.toOverride(parser));
    loaded.warnings().forEach(console::complain);
    if (kubernetesJob.shouldSubmit()) {
      return submit(loaded.plan());
    }
    if (kubernetesJob.shouldEmit()) {
      console.print(
          kubernetesJob.jobYaml(file, loaded.plan(), spec.commandLine().getParseResult()));
      return ExitCode.VALID;
    }
    Optional<SuiteShard> selectedShard = shard();
    SuitePlan plan = selectedShard.map(loaded.plan()::of).orElse(loaded.plan());
    if (listOnly) {
      listCases(plan, parser);
      return ExitCode.VALID;
    }
    loaded.seedsNote().ifPresent(console::say);
    try (Knossos knossos = secondOpinion.startKnossos()) {
      return execute(loaded, request(loaded, selectedShard), parser, knossos);
    }
  }

  /** Runs the suite as a Kubernetes job, and merges the results of its shards. */
  private int submit(SuitePlan plan)
      throws BadArguments, FileAccessException, ClusterFailed, IOException {
    FindingsFolder findingsFolder = findings.folder(results.folder(), plan.suite());
    FindingMemory unusedButReadable = findingsFolder.read();
    List<Path> findingFiles =
        findingsFolder.isNamedByUser() ? findingsFolder.filesForShards() : List.of();
    Path tempFolder = Folders.createTemporary("minos-job-");
    try {
      return new MergeCommand(
              console,
              kubernetesJob.submit(
                  file,
                  plan,
                  spec.commandLine().getParseResult(),
                  findingFiles,
                  tempFolder,
                  console),
              reports,
              results,
              findings)
          .call();
    } finally {
      Folders.deleteTemporary(tempFolder);
    }
  }

  private void listCases(SuitePlan plan, CaseParser parser) throws BadArguments {
    CasePrerequisiteCheck prerequisites = new CasePrerequisiteCheck(parser);
    List<String> skipReasons = new ArrayList<>();
    boolean hasStore = storeOptions.isSet();
    for (SuiteCase testCase : plan.cases()) {
      Optional<String> skipReason =
          hasStore ? prerequisites.whyUnavailable(testCase) : Optional.empty();
      skipReason.ifPresentOrElse(skipReasons::add, () -> console.say(testCase.command()));
    }
    SkippedCases.group(skipReasons)
        .forEach(group -> console.complain(Paint.harmless(group.describe())));
  }

  private void validateEngines() throws BadArguments {
    for (String engine : engines) {
      if (!ENGINE_URI.matcher(engine).matches()) {
        throw new BadArguments(
            "--engine %s: not the address of an engine; use unix:///path/to/docker.sock, tcp://host:port or ssh://host"
                .formatted(engine));
      }
    }
  }

  private Optional<SuiteShard> shard() throws BadArguments {
    return ArgumentChecks.parseOrReject(
        "--shard: ",
        () -> Optional.ofNullable(shard).map(text -> SuiteShard.parse(text, System.getenv())));
  }

  private SuiteReport.Request request(
      SuiteLoader.LoadedSuite loaded, Optional<SuiteShard> selectedShard) {
    return new SuiteReport.Request(
        loaded.plan().suite(),
        loaded.file(),
        loaded.plan().digest(),
        selectedShard,
        budget == null ? loaded.suite().budget() : Optional.of(budget),
        Optional.of(loaded.suite().requiredCases()));
  }

  private int execute(
      SuiteLoader.LoadedSuite loaded,
      SuiteReport.Request request,
      CaseParser parser,
      @Nullable Knossos knossos)
      throws Exception {
    reports.invalidateOldReports();
    results.prepareFolder(console);
    var settings =
        new SuiteExecution.Settings(
            resume,
            Optional.ofNullable(budget),
            failFast,
            baseline == null ? Optional.empty() : Optional.of(readBaseline(baseline)),
            reports,
            folder ->
                new CaseRunFactory(
                    parser,
                    secondOpinion,
                    Optional.ofNullable(knossos),
                    results.folder(),
                    folder,
                    engines));
    FindingsFolder findingsFolder = findings.folder(results.folder(), request.suite());
    return new SuiteExecution(loaded, request, parser, results.folder(), findingsFolder, console)
        .run(runner(), settings);
  }

  private static SuiteReport readBaseline(Path folder) throws BadArguments {
    try {
      return new SuiteFolder(new RunFolder(folder)).read();
    } catch (FileAccessException e) {
      throw new BadArguments("--baseline " + folder + ": " + e.getMessage());
    }
  }

  private TestRunner runner() {
    OptionalInt chosen = parallel == null ? OptionalInt.empty() : OptionalInt.of(parallel);
    return new TestRunner(chosen, engines.isEmpty() ? chosen : OptionalInt.of(engines.size()));
  }
}
