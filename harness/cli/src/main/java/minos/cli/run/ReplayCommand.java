package minos.cli.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.InstalledExtensions;
import minos.cli.RunArgument;
import minos.cli.options.ResolvedRun;
import minos.cli.options.ResultsOption;
import minos.cli.options.RunOptionsMixin;
import minos.cluster.World;
import minos.results.ConfirmingRuns;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.Scenario;
import minos.run.RunOptions;
import minos.run.Test;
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
      "1:a violation (the worst of several runs)",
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
              + " programs shows, 4 to 12; for a scenario, as many as confirm a fix).")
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
    ArgumentChecks.requirePositive("--times", requestedTimes);
    if (Files.isRegularFile(Path.of(runOrSeed))) {
      return replayScenario(Path.of(runOrSeed));
    }

    boolean isSeed = runOrSeed.matches("-?\\d+");
    Optional<RunFolder> recordedFolder =
        isSeed ? Optional.empty() : Optional.of(RunArgument.open(results.folder(), runOrSeed));
    ReplayTests tests = new ReplayTests(extensions, worldOptions.values(), slowdownFactor);
    Test test =
        recordedFolder.isPresent()
            ? tests.testFor(recordedFolder.get())
            : tests.testFor(parseSeed(runOrSeed));
    results.prepareFolder(console);
    return new RunReplay(console, extensions, recordedFolder, results.folder())
        .run(test, Optional.ofNullable(requestedTimes));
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
    World world = ReplayTests.requireAvailable(run.system(), run.options().get(RunOptions.WORLD));
    results.prepareFolder(console);
    // A given number of runs measures the scenario's failure rate, which needs whole ones.
    ConfirmingRuns runs =
        requestedTimes == null ? ConfirmingRuns.shortest(scenario) : ConfirmingRuns.whole(scenario);
    return new ScenarioReplay(console, scenario, runs)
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
}
