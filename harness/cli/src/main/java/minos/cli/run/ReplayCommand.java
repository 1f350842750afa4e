package minos.cli.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import minos.check.Validity;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ConsoleRuns;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.cli.RunArgument;
import minos.cli.options.HostsOption;
import minos.cli.options.ResolvedRun;
import minos.cli.options.ResultsOption;
import minos.cli.options.RunOptionsMixin;
import minos.cli.options.ShortRepeatCommand;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.execution.RunRequest;
import minos.fault.FaultSupport;
import minos.fault.schedule.FaultScript;
import minos.outcome.Outcome;
import minos.report.terminal.TerminalReport;
import minos.results.FileAccessException;
import minos.results.RecordedRun;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.Scenario;
import minos.results.SoftwareVersions;
import minos.results.VerdictJson;
import minos.run.FaultSelection;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.series.ConfidenceInterval;
import minos.run.series.TestRunner;
import minos.scenario.AcceptedFindings;
import minos.scenario.TimedSearch;
import minos.shrink.RunSchedule;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code minos replay}: repeats a recorded run, in the same world (simulation, containers or
 * processes) or in another.
 */
@Command(
    name = "replay",
    header = "Repeat a recorded run, or confirm a fix.",
    description = {
      "",
      "Repeats the run that its run.json describes. In the simulation the history is the same, byte"
          + " for byte. A real cluster gets the same faults, aimed at the same roles, such as"
          + " the leader; then Minos heals them and reads all data back.",
      "",
      "The scenario.json of a shrunk run is repeated often enough to confirm a fix, given its"
          + " failure rate.",
      ""
    },
    mixinStandardHelpOptions = true,
    exitCodeList = {
      "0:linearizable, and every fault took effect and was healed",
      "1:not linearizable (the worst of several runs)",
      "2:unknown: something could not be checked or verified",
      "254:bad arguments",
      "255:Minos itself failed, or the simulation produced a different history"
    },
    footer = {
      "  minos replay latest                        repeat the latest run",
      "  minos replay latest --in docker --times 5  does it also fail in containers?",
      "  minos replay latest --in docker --slower 5 a shrunk run in containers",
      "  minos replay scenario.json                 is the bug fixed?",
      "  minos replay 8123                          the default test with seed 8123"
    })
public final class ReplayCommand implements Callable<Integer> {
  private static final int TRIES = 6;

  private final Console console;
  private final InstalledExtensions extensions;

  @Parameters(
      paramLabel = "RUN|SEED",
      description =
          "A run's folder, latest, latest-failed, a scenario.json, or a seed for the default test.")
  private String runOrSeed = RunFolder.LATEST;

  @Mixin
  private RunOptionsMixin worldOptions =
      new RunOptionsMixin(
          RunOptions.WORLD.help("Where to run it (default: as recorded, or sim for a seed)."),
          RunOptions.HOSTS);

  @Option(
      names = "--times",
      paramLabel = "N",
      description =
          "Number of repetitions, to measure how often it fails (default: until a failure of real"
              + " programs shows, at most 6; for a scenario, as many as confirm a fix).")
  private @Nullable Integer requestedTimes;

  @Option(
      names = "--slower",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Stretch all times by this factor when a run moves between sim and docker: faults take"
              + " effect later in containers (default: ${DEFAULT-VALUE}).")
  private int slowdownFactor = 1;

  @Mixin private ResultsOption results = new ResultsOption();

  public ReplayCommand(Console console, InstalledExtensions extensions) {
    this.console = console;
    this.extensions = extensions;
  }

  @Override
  public Integer call() throws Exception {
    ArgumentChecks.requirePositive("--slower", slowdownFactor);
    int times = Objects.requireNonNullElse(requestedTimes, 1);
    ArgumentChecks.requirePositive("--times", times);
    if (Files.isRegularFile(Path.of(runOrSeed))) {
      return replayScenario(Path.of(runOrSeed));
    }

    boolean isSeed = runOrSeed.matches("-?\\d+");
    Optional<RunFolder> recordedFolder =
        isSeed ? Optional.empty() : Optional.of(RunArgument.open(results.folder(), runOrSeed));
    Test test =
        recordedFolder.isPresent() ? testFor(recordedFolder.get()) : testFor(parseSeed(runOrSeed));
    boolean isOtherVersion =
        recordedFolder.isPresent()
            && warnIfOtherVersion(RunInfo.read(recordedFolder.get()).versions().minos());
    results.prepareFolder(console);
    // If the recorded violation counts only with --check-nodes, the replay needs that option, too.
    boolean checksNodes =
        recordedFolder.isPresent()
            && VerdictJson.readRunOutcome(recordedFolder.get())
                .filter(Outcome::hasNodeViolation)
                .isPresent();
    boolean hasFailed =
        recordedFolder.isPresent()
            && VerdictJson.readValidity(recordedFolder.get()).equals(Optional.of(Validity.INVALID));
    if (hasFailed && requestedTimes == null && !test.isSimulated()) {
      return seekFailure(recordedFolder.get(), request(test.withNodeChecks(checksNodes)));
    }
    List<Validity> verdicts = new ArrayList<>();
    List<Boolean> historiesMatch = new ArrayList<>();
    TestRunner runner = new TestRunner();
    new ConsoleRuns(console, runner)
        .repeat(
            request(test.withNodeChecks(checksNodes)),
            times,
            (any, report, nanos) -> {
              Optional<String> repeat =
                  Optional.of(new ShortRepeatCommand(extensions).forRun(report.finished()));
              console.print(
                  TerminalReport.of(
                      report, console.paint(), console.columns(), repeat, /* isVerbose= */ false));
              verdicts.add(report.outcome().validity());
              if (recordedFolder.isPresent() && !runner.isStopped()) {
                historiesMatch.add(
                    compareHistories(recordedFolder.get(), report.finished().folder(), test));
              }
              return true;
            });
    int runs = verdicts.size();
    Validity worstValidity = verdicts.stream().reduce(Validity.VALID, Validity::and);
    if (times > 1) {
      printFailureRate(Collections.frequency(verdicts, Validity.INVALID), runs);
    }
    if (runs < times) {
      console.say("stopped after %d of %d runs".formatted(runs, times));
      worstValidity = worstValidity.and(Validity.UNKNOWN);
    }
    if (worstValidity == Validity.VALID && isOtherVersion && test.isSimulated() && hasFailed) {
      console.say("UNKNOWN: this is not the run that failed, so its pass confirms no fix");
      return ExitCode.UNKNOWN;
    }
    return historiesMatch.contains(false) ? ExitCode.FAILED : ExitCode.of(worstValidity);
  }

  /**
   * Real programs fail only sometimes. The recorded faults and the seed miss different failures, so
   * they take turns.
   */
  private int seekFailure(RunFolder recorded, RunRequest withRecordedFaults) throws Exception {
    Test test = withRecordedFaults.test();
    Test original = RunInfo.read(recorded).test();
    List<Test> ways =
        original.deployment().equals(test.deployment())
            ? List.of(test, original.withNodeChecks(test.faults().checksNodes()))
            : List.of(test);
    String workload = test.clients().workload();
    AcceptedFindings accepted = AcceptedFindings.of(withRecordedFaults.system());
    Collection<String> own = VerdictJson.readIdentities(recorded, workload).keySet();
    // If the run had only accepted findings, the user is working on them.
    AcceptedFindings others =
        own.stream().allMatch(it -> accepted.entryFor(it).isPresent())
            ? accepted.without(own)
            : accepted;
    ReplayRuns.Tally tally =
        ReplayRuns.perform(
            console,
            new ReplayRuns.Plan(
                number ->
                    withRecordedFaults.with(
                        ways.get(number % ways.size())
                            .with(RunOptions.FAIL_FAST, others.entries().isEmpty())),
                /* passesNeeded= */ any -> TRIES,
                /* runsMax= */ any -> TRIES,
                /* endsAtFailure= */ true,
                it -> others.entryFor(it, workload).isPresent()));
    if (tally.hasViolation()) {
      console.say("it failed again");
      return ExitCode.INVALID;
    }
    console.say(
        "%d of %d runs passed; that confirms no fix, which needs the scenario that shrink writes"
            .formatted(tally.valid, tally.runs()));
    return tally.failures.isEmpty() && tally.runs() == TRIES && 2 * tally.valid > TRIES
        ? ExitCode.VALID
        : ExitCode.UNKNOWN;
  }

  private static long parseSeed(String digits) throws BadArguments {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException e) {
      throw new BadArguments(
          "seed " + digits + " does not fit in 64 bits; copy it from the report of the run");
    }
  }

  private int replayScenario(Path file) throws Exception {
    Scenario scenario =
        readScenario(file)
            .orElseThrow(() ->
                new BadArguments(
                    file
                        + " is not a scenario; name the scenario.json that minos shrink has"
                        + " written, or the folder of a run"));
    BadArguments.unless(slowdownFactor == 1, "--slower does not apply to a scenario; drop it");
    ResolvedRun run;
    try {
      run = ResolvedRun.of(worldOptions.values().with(RunOptions.FAULT_SCRIPT, file), extensions);
    } catch (BadArguments e) {
      throw new BadArguments(
          "%s; if the store has changed, correct %s".formatted(e.getMessage(), file));
    }
    World world = requireAvailable(run.system(), run.options().get(RunOptions.WORLD));
    results.prepareFolder(console);
    return new ScenarioReplay(console, scenario)
        .run(
            run.toRequest(world, scenario.test().seed(), results.folder()),
            Optional.ofNullable(requestedTimes));
  }

  private static Optional<Scenario> readScenario(Path file) throws BadArguments {
    try {
      return Scenario.readFile(file);
    } catch (FileAccessException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
  }

  private boolean warnIfOtherVersion(String recorded) {
    String current = SoftwareVersions.current().minos();
    if (!recorded.equals(current)) {
      console.complain(
          ("warning: Minos %s recorded this run, and this is %s: the same seed may now give other"
                  + " operations and faults; use that version to repeat it exactly")
              .formatted(recorded, current));
    }
    return !recorded.equals(current);
  }

  private RunRequest request(Test test) throws BadArguments {
    return RunRequest.of(
        test, extensions.workload(test), extensions.system(test.deployment()), results.folder());
  }

  private void printFailureRate(int failedRuns, int times) {
    ConfidenceInterval rate = ConfidenceInterval.of(failedRuns, times);
    console.say(
        "a violation in %d of %d runs: a failure rate of %.0f to %.0f %% (95 %% confidence)"
            .formatted(failedRuns, times, 100 * rate.low(), 100 * rate.high()));
  }

  /** The default test with that seed. */
  private Test testFor(long seed) throws BadArguments {
    ResolvedRun defaultRun = ResolvedRun.of(RunDescription.EMPTY, extensions);
    return defaultRun.toTest(
        requireAvailable(defaultRun.system(), worldOptions.values().world().orElse(World.SIM)),
        seed);
  }

  private Test testFor(RunFolder folder) throws BadArguments, FileAccessException {
    Test test = RunInfo.read(folder).test();
    World targetWorld =
        requireAvailable(
            extensions.system(test.deployment()),
            worldOptions.values().world().orElse(test.deployment().world()));
    if (targetWorld == test.deployment().world() && slowdownFactor > 1) {
      throw new BadArguments(
          "--slower applies only when the run moves from sim to docker or back; drop it");
    }
    if (targetWorld != test.deployment().world() || worldOptions.values().has(RunOptions.HOSTS)) {
      return inOtherWorld(RecordedRun.read(folder), targetWorld);
    }
    boolean isScripted =
        test.clients().ops().isPresent()
            || test.faults().script().filter(FaultScript::isScenario).isPresent();
    if (test.isSimulated() || isScripted) {
      return test;
    }
    boolean hasRecordingToReplay =
        targetWorld.relaysMessages() || Files.exists(folder.faultsFile());
    return hasRecordingToReplay ? withRecordedFaults(RecordedRun.read(folder)) : test;
  }

  /**
   * Creates a test with the recorded faults. If the faults track the leader and Minos chooses the
   * node of each operation, clients generate new operations, since the leader may differ.
   * Otherwise, a world that relays messages replays the recorded operations, too, since generation
   * depends on timing; any other world repeats the original test.
   */
  private Test withRecordedFaults(RecordedRun run) throws BadArguments {
    Test test = run.testWithoutUnusedBallast();
    SystemUnderTest system = extensions.system(test.deployment());
    RunSchedule schedule = TimedSearch.schedule(run, system);
    Optional<FaultScript> scenarioScript =
        schedule
            .script(/* repeats= */ false)
            .filter(FaultScript::isScenario)
            .map(FaultScript::withDamageAnywhere);
    if (scenarioScript.isEmpty() || !system.clientsSwitchNodes()) {
      return test.deployment().world().relaysMessages() ? schedule.toTest(test) : run.info().test();
    }
    // A run that stopped early at a violation has no later faults, so the replay can end there.
    Duration shortenedTime =
        Duration.ofNanos(schedule.endNanos()).plusSeconds(2).truncatedTo(ChronoUnit.SECONDS);
    boolean hasBallast = test.clients().settings().ballastBytes().isPresent();
    boolean keepsFullTime = hasBallast || shortenedTime.compareTo(test.time()) > 0;
    return test.with(test.faults().withScript(scenarioScript))
        .withTime(keepsFullTime ? test.time() : shortenedTime);
  }

  private World requireAvailable(SystemUnderTest system, World requested) throws BadArguments {
    try {
      return WorldChoice.of(system, requested).world();
    } catch (ClusterFailed e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Creates a test that repeats the recorded faults in another world; a fault that hit the leader
   * hits the leader there, too.
   */
  private Test inOtherWorld(RecordedRun run, World targetWorld) throws BadArguments {
    List<FaultScript.Entry> faults =
        run.faults().stream()
            .map(entry -> entry.retargetLeader().mapTimes(at -> slowdownFactor * at))
            .toList();
    Test test = run.info().test();
    Deployment targetDeployment =
        test.deployment()
            .in(targetWorld)
            .on(
                HostsOption.forNodes(
                    worldOptions.values(), targetWorld, test.deployment().nodes()));
    Optional<FaultScript> script =
        faults.isEmpty()
            ? Optional.empty()
            : Optional.of(new FaultScript(run.folder().faultsFile().toString(), faults));
    FaultSelection selection = test.faults().withScript(script);
    FaultSupport support = FaultSupport.of(extensions.system(targetDeployment), targetDeployment);
    // Throws if the target world does not support one of the faults.
    ArgumentChecks.parseOrReject(
        "in " + targetWorld.label() + ": ", () -> selection.resolve(support));
    Duration time = test.time().multipliedBy(slowdownFactor);
    return test.with(targetDeployment)
        .with(test.clients().slowedBy(slowdownFactor))
        .with(selection)
        .withTime(script.map(it -> it.runTime(time)).orElse(time));
  }

  /**
   * If both runs are simulated, prints whether their histories match. Returns false only if they
   * differ under the same Minos version.
   */
  private boolean compareHistories(RunFolder recorded, RunFolder replayed, Test test)
      throws FileAccessException {
    RunInfo recordedInfo = RunInfo.read(recorded);
    if (!test.isSimulated() || !recordedInfo.test().isSimulated()) {
      return true;
    }
    if (!Files.exists(recorded.historyFile())) {
      console.say(recorded.path() + " has no history, so the new one was not compared");
      return true;
    }
    Optional<String> difference = firstDifference(recorded.historyFile(), replayed.historyFile());
    boolean sameMinos = recordedInfo.versions().minos().equals(SoftwareVersions.current().minos());
    String message = difference.orElse("history.jsonl is byte-identical");
    if (difference.isPresent() && !sameMinos) {
      message +=
          "; Minos "
              + recordedInfo.versions().minos()
              + " recorded the old one, so this is not a failure";
    }
    console.say(message);
    return difference.isEmpty() || !sameMinos;
  }

  /** The first line in which two histories differ. */
  private static Optional<String> firstDifference(Path oldFile, Path newFile)
      throws FileAccessException {
    try {
      long mismatchOffset = Files.mismatch(oldFile, newFile);
      if (mismatchOffset < 0) {
        return Optional.empty();
      }
      List<String> oldLines = Files.readAllLines(oldFile, StandardCharsets.UTF_8);
      List<String> newLines = Files.readAllLines(newFile, StandardCharsets.UTF_8);
      int line = 0;
      while (line < Math.min(oldLines.size(), newLines.size())
          && oldLines.get(line).equals(newLines.get(line))) {
        line++;
      }
      return Optional.of(
          "history.jsonl differs from %s in line %d: it was %s, and now is %s"
              .formatted(oldFile, line + 1, lineAt(oldLines, line), lineAt(newLines, line)));
    } catch (IOException e) {
      throw FileAccessException.readError(oldFile, e);
    }
  }

  private static String lineAt(List<String> lines, int line) {
    return line < lines.size() ? lines.get(line) : "the end of the file";
  }
}
