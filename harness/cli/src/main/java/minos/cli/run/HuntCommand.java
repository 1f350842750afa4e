package minos.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.cli.InterruptHandlers;
import minos.cli.options.OutputFile;
import minos.cli.options.RunOptionsMixin;
import minos.cli.options.SettingsValidator;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.FaultSupport;
import minos.hunt.FlawResult;
import minos.hunt.Hunt;
import minos.hunt.HuntResultJson;
import minos.hunt.TrialConditions;
import minos.results.FileAccessException;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import minos.run.series.TestRunner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code minos hunt}: plants known bugs (flaws), and measures how reliably and how fast each one is
 * caught.
 */
@Command(
    name = "hunt",
    header = "Run many short simulations, for new or planted bugs.",
    description = {
      "",
      "Plants one known bug after another in simulated nodes and counts how often it is caught: by"
          + " the checker from what clients saw, by a node that stops itself, or because the store"
          + " does not recover. Nodes without a bug are tested, too: a violation there is a false"
          + " alarm, or a new bug. A store without flaws, such as your own, is tested for the whole"
          + " budget.",
      ""
    },
    mixinStandardHelpOptions = true,
    exitCodeList = {
      "0:every flaw was caught, without a false alarm",
      "1:violation without a planted flaw: a false alarm, or a new bug",
      "2:a flaw was not caught within the budget",
      "254:bad arguments",
      "255:Minos itself failed"
    },
    footer = {
      "  minos hunt                                       every flaw, 10 minutes in all",
      "  minos hunt --flaw CL01 --workload queue          one flaw with one workload",
      "  minos hunt --system microraft@0.9                another store, for new bugs",
      "  minos hunt --json matrix.json --compare old.json"
    })
public final class HuntCommand implements Callable<Integer> {

  private final Console console;
  private final InstalledExtensions extensions;

  @Mixin private HuntOptions huntOptions = new HuntOptions();

  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "Number of simulated runs at a time (default: number of cores).")
  private @Nullable Integer threads;

  @Option(
      names = "--catches",
      paramLabel = "N",
      defaultValue = "3",
      description =
          "Stop hunting a flaw after N catches; if clients can see the flaw, at least one catch"
              + " must come from the history alone (default: ${DEFAULT-VALUE}).")
  private int catchGoal;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Stop hunting a flaw after N runs, whether it was caught or not (default: no limit).")
  private @Nullable Integer maxRuns;

  @Option(
      names = "--budget",
      paramLabel = "10m",
      defaultValue = "10m",
      description =
          "Real time for the whole hunt; most of it goes to flaws that are hard to catch, and a run"
              + " that is not over by then does not count (default: ${DEFAULT-VALUE}).")
  private Duration budget = Duration.ZERO;

  @Mixin
  private RunOptionsMixin runOptions =
      new RunOptionsMixin(
          RunOptions.SYSTEM.help("System to test (default: {default})."),
          RunOptions.NODES.help("Number of nodes, with --faults (default: {default})."),
          RunOptions.TIME.help("Simulated time per run, at most (default: {default})."),
          RunOptions.RATE.help("Operations per second, with --faults (default: {default})."),
          RunOptions.SET.help("Setting of the workload in all runs, as in run, such as surge=10."),
          RunOptions.FAULT_SCHEDULE.help(
              "Schedule of the faults, as in run (default: {default}). If it is given without"
                  + " --faults, the faults are the same as in run."),
          RunOptions.FAULT_INTERVAL,
          RunOptions.SEED.help(
              "Random seed of the first run; each further run takes the next (default: 1)."),
          RunOptions.PART_SEED);

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write the results to this file, as JSON.")
  private @Nullable Path jsonFile;

  @Option(
      names = "--compare",
      paramLabel = "FILE",
      description =
          "Compare with an earlier file of --json: which flaws are caught more or less often now.")
  private @Nullable Path baselineFile;

  public HuntCommand(Console console, InstalledExtensions extensions) {
    this.console = console;
    this.extensions = extensions;
  }

  @Override
  public Integer call() throws BadArguments, ClusterFailed, FileAccessException {
    RunDescription options = runOptions.values();
    Test baseTest = baseTest(options);
    SystemUnderTest system = extensions.system(options.get(RunOptions.SYSTEM));
    BadArguments.unless(
        system.worlds().contains(World.SIM),
        "--system %s: hunt needs the simulation, where this system does not run; put the bug into"
                .formatted(system.name())
            + " the store itself, and count its failed runs with 'minos run --runs 20'");
    Map<String, Workload> workloads = huntOptions.workloads(extensions, system);
    List<String> flaws = huntOptions.flaws(system);
    List<TrialConditions> conditions =
        huntOptions.conditions(
            options,
            workloads,
            system,
            new FaultSupport(baseTest.deployment().nodes(), system.lacks(World.SIM)));
    ArgumentChecks.requirePositive("--catches", catchGoal);
    ArgumentChecks.requirePositive("--runs", maxRuns);
    BadArguments.unless(!budget.isZero(), "--budget 0s: must be longer than 0, such as 10m");

    boolean drawsClustersFromSeed =
        conditions.stream().allMatch(it -> it.faults().equals(TrialConditions.SWARM));
    if (drawsClustersFromSeed && (options.has(RunOptions.NODES) || options.has(RunOptions.RATE))) {
      console.complain("warning: each run draws its own --nodes and --rate; add --faults LIST");
    }
    Optional<OutputFile> json =
        jsonFile == null
            ? Optional.empty()
            : Optional.of(
                OutputFile.claim(
                    "--json",
                    jsonFile,
                    OutputFile.Kind.HUNT_JSON,
                    baselineFile == null ? List.of() : List.of(baselineFile)));
    Map<String, HuntResultJson.PreviousResult> baseline = readBaseline();
    ArgumentChecks.requirePositive("--threads", threads);

    for (Workload workload : workloads.values()) {
      SettingsValidator.validate(baseTest.clients(), workload);
    }
    HuntPrinter printer = new HuntPrinter(console, baseline, system, baseTest);
    Hunt hunt =
        new Hunt(
            system,
            workloads,
            baseTest,
            new Hunt.Settings(
                flaws,
                conditions,
                catchGoal,
                maxRuns == null ? Integer.MAX_VALUE : maxRuns,
                budget,
                huntOptions.detectors()));
    printer.printHeader(flaws, conditions.size(), budget);
    TestRunner runner = threads == null ? new TestRunner() : new TestRunner(threads);
    InterruptHandlers.install(runner, console::complain, InterruptHandlers.NO_FURTHER_RUN);
    List<FlawResult> rows = hunt.run(runner, printer::print);
    printer.printSummary(rows, huntOptions.skippedFlaws(system), runner.elapsedNanos());
    if (json.isPresent()) {
      json.get().write(HuntResultJson.toJson(rows) + "\n");
    }
    return exitCode(rows);
  }

  private static Test baseTest(RunDescription options) throws BadArguments {
    // NODES maps each role to its count; a plain "--nodes 5" has the role "".
    boolean hasCountWithoutRole = options.get(RunOptions.NODES).containsKey("");
    BadArguments.unless(hasCountWithoutRole, "--nodes: a hunt takes one number, without roles");
    BadArguments.unless(
        options.get(RunOptions.RATE) > 0,
        "--rate 0: must be a positive number of operations per second");
    BadArguments.unless(
        !options.get(RunOptions.SET).containsKey(WorkloadSettings.AVAILABILITY),
        "--set availability: a hunt would mistake operations that fail during faults for a flaw;"
            + " drop this setting");
    return Test.of(
        options
            .with(RunOptions.WORLD, World.SIM)
            .with(RunOptions.FAULTS, "none")
            .withDefault(RunOptions.SEED, 1L));
  }

  private Map<String, HuntResultJson.PreviousResult> readBaseline()
      throws BadArguments, FileAccessException {
    if (baselineFile == null) {
      return Map.of();
    }
    try {
      return HuntResultJson.read(baselineFile.toString(), Files.readString(baselineFile));
    } catch (IllegalArgumentException e) {
      throw new BadArguments("--compare " + e.getMessage());
    } catch (IOException e) {
      throw FileAccessException.readError(baselineFile, e);
    }
  }

  private static int exitCode(List<FlawResult> rows) {
    // Each flaw has one row; the control row counts the runs without a planted flaw.
    boolean hasFalseAlarm = rows.stream().anyMatch(row -> row.isControl() && row.caught() > 0);
    boolean hasMissedFlaw = rows.stream().anyMatch(row -> !row.isControl() && row.caught() == 0);
    boolean hasRowWithoutVerdict =
        rows.stream().anyMatch(row -> row.trials() == row.unknownTrials());
    if (hasFalseAlarm) {
      return ExitCode.INVALID;
    }
    return hasMissedFlaw || hasRowWithoutVerdict ? ExitCode.UNKNOWN : ExitCode.VALID;
  }
}
