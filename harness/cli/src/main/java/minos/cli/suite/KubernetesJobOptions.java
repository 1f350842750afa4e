package minos.cli.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.options.ResolvedRun;
import minos.cluster.ClusterFailed;
import minos.cluster.World;
import minos.kubernetes.Kubectl;
import minos.kubernetes.SubmittedJob;
import minos.local.FileArchives;
import minos.suite.KubernetesJob;
import minos.suite.SuiteCase;
import minos.suite.SuitePlan;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options that print or submit a Kubernetes Job that runs the suite. */
final class KubernetesJobOptions {
  private static final String JOB_FORMAT = "k8s-job";
  private static final String EMIT = "--emit";
  private static final String PODS = "--pods";

  private static final String SUBMIT = "--submit";
  private static final String RESUME = "--resume";

  /** Options that each pod sets itself. */
  private static final List<String> PER_POD_OPTIONS = List.of("--shard", "--results", "--list");

  /** Options that the submitting command handles itself, and does not pass to the pods. */
  private static final List<String> SUBMITTER_OPTIONS =
      List.of(SUBMIT, "--results", "--junit-xml", "--report", "--markdown", "--json");

  @Option(
      names = EMIT,
      paramLabel = JOB_FORMAT,
      description =
          "Run nothing; print a Kubernetes Indexed Job for kubectl apply. Each of its pods runs"
              + " one shard, with the other options given here.")
  private @Nullable String emit;

  @Option(
      names = SUBMIT,
      description = "Run that Job in the cluster of kubectl, follow it, and merge its shards.")
  private boolean submit;

  @Option(
      names = PODS,
      paramLabel = "N",
      defaultValue = "4",
      description = "Number of pods for --emit and --submit (default: ${DEFAULT-VALUE}).")
  private int pods = 4;

  boolean shouldEmit() {
    return emit != null;
  }

  boolean shouldSubmit() {
    return submit;
  }

  /**
   * Runs the job, and returns the results folders of its shards.
   *
   * @param findings the files of the findings folder, whose scenarios the pods replay
   * @param localFolder an empty local folder that receives the results
   */
  List<Path> submit(
      String suiteFile,
      SuitePlan plan,
      ParseResult commandLine,
      List<Path> findings,
      Path localFolder,
      Console console)
      throws BadArguments, ClusterFailed, IOException {
    boolean hasKubernetesCases =
        plan.cases().stream()
            .anyMatch(
                testCase -> testCase.option(SuiteCase.WORLD).equals(World.KUBERNETES.label()));
    SubmittedJob.Request request =
        new SubmittedJob.Request(
            jobYaml(suiteFile, plan, commandLine),
            Stream.concat(inputFiles(suiteFile, plan).stream(), findings.stream()).toList(),
            hasKubernetesCases);
    Optional<String> obstacle = Kubectl.unavailableReason();
    if (obstacle.isPresent()) {
      throw new ClusterFailed("cannot submit the job: " + obstacle.get());
    }
    return SubmittedJob.run(request, localFolder, console::say);
  }

  /**
   * The files that the cases refer to. Includes each store description's folder, since its commands
   * run there.
   */
  private static List<Path> inputFiles(String suite, SuitePlan plan)
      throws BadArguments, IOException {
    Set<String> possibleFiles = new TreeSet<>(Set.of(suite));
    Set<Path> folders = new TreeSet<>();
    // Any word of a command may name a file; those that do not are filtered out below.
    for (SuiteCase testCase : plan.cases()) {
      possibleFiles.add(testCase.option("fault-script"));
      possibleFiles.addAll(ResolvedRun.splitCommand(testCase.option(SuiteCase.PROGRAM)));
      boolean isStoreDescription = testCase.option(SuiteCase.SYSTEM).equals("exec");
      if (isStoreDescription) {
        folders.add(
            Path.of(testCase.option(SuiteCase.PROGRAM)).toAbsolutePath().resolveSibling("."));
      }
    }
    List<Path> files =
        new ArrayList<>(possibleFiles.stream().map(Path::of).filter(Files::isRegularFile).toList());
    for (Path folder : folders) {
      FileArchives.projectFiles(folder).forEach(name -> files.add(folder.resolve(name)));
    }
    return files;
  }

  /**
   * Creates the job whose pods run the current command.
   *
   * @param commandLine the parsed command line
   */
  String jobYaml(String suiteFile, SuitePlan plan, ParseResult commandLine) throws BadArguments {
    if (emit != null && !JOB_FORMAT.equals(emit)) {
      throw new BadArguments(EMIT + " " + emit + ": unknown format; use " + JOB_FORMAT);
    }
    if (pods < 1 || pods > plan.cases().size()) {
      throw new BadArguments(
          "%s %d: must be from 1 to %,d, the number of cases"
              .formatted(PODS, pods, plan.cases().size()));
    }
    // With --resume, a pod that replaces a lost one continues its shard.
    List<String> arguments =
        new ArrayList<>(List.of("minos", "suite", suiteFile, "--shard", "auto", RESUME));
    for (OptionSpec option : commandLine.matchedOptions()) {
      arguments.addAll(podArguments(option));
    }
    long dockerCaseCount =
        plan.cases().stream()
            .filter(testCase -> testCase.option(SuiteCase.WORLD).equals(World.DOCKER.label()))
            .count();
    List<Integer> exitCodesWithoutRetry =
        List.of(ExitCode.INVALID, ExitCode.UNKNOWN, ExitCode.BAD_ARGUMENTS);
    return new KubernetesJob(plan.suite(), pods, arguments, exitCodesWithoutRetry, dockerCaseCount)
        .yaml();
  }

  private List<String> podArguments(OptionSpec option) throws BadArguments {
    String name = option.longestName();
    if (submit && SUBMITTER_OPTIONS.contains(name)) {
      return List.of();
    }
    if (PER_POD_OPTIONS.contains(name)) {
      throw new BadArguments(
          name
              + " cannot be used with "
              + (submit ? SUBMIT : EMIT)
              + ", since each pod has its own; drop it");
    }
    if (name.equals(EMIT) || name.equals(PODS) || name.equals(RESUME)) {
      return List.of();
    }
    boolean isFlag = option.arity().max() == 0;
    if (isFlag) {
      return List.of(name);
    }
    List<String> arguments = new ArrayList<>();
    option.originalStringValues().forEach(value -> arguments.addAll(List.of(name, value)));
    return List.copyOf(arguments);
  }
}
