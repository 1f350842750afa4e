package minos.cli.options;

import static minos.run.RunOptions.FLAW;
import static minos.run.RunOptions.IMAGE;
import static minos.run.RunOptions.KEEP;
import static minos.run.RunOptions.LATENCY;
import static minos.run.RunOptions.NODES;
import static minos.run.RunOptions.PROGRAM;
import static minos.run.RunOptions.SEED;
import static minos.run.RunOptions.SET;
import static minos.run.RunOptions.SWARM;
import static minos.run.RunOptions.SYSTEM;
import static minos.run.RunOptions.TIME;
import static minos.run.RunOptions.WORKLOAD;
import static minos.run.RunOptions.WORLD;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.anomaly.Isolation;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.cluster.Deployment;
import minos.cluster.PowerLossRule;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.execution.RunRequest;
import minos.local.CommandSplitter;
import minos.results.Scenario;
import minos.run.DescribedStore;
import minos.run.FaultSelection;
import minos.run.RunDescription;
import minos.run.Test;
import minos.run.Workload;
import minos.run.WorkloadSettings;

/**
 * A run's options with the system and workload looked up and their defaults applied. Everything is
 * validated, except for checks that depend on where the nodes run.
 */
public record ResolvedRun(
    RunDescription options,
    SystemUnderTest system,
    Workload workload,
    int nodes,
    Optional<Scenario> scenario) {
  private static final int NODES_MAX = 99;

  /** Resolves the options that the user gave. */
  public static ResolvedRun of(RunDescription userOptions, InstalledExtensions extensions)
      throws BadArguments {
    // A scenario may name the system, so merge its options before looking the system up.
    RunDescription merged =
        FaultOptions.scenario(userOptions)
            .map(scenario -> scenario.mergeOptions(userOptions))
            .orElse(userOptions);
    return of(
        userOptions,
        extensions.system(merged.get(SYSTEM), splitCommand(merged.get(PROGRAM))),
        extensions);
  }

  /**
   * Resolves the options for a system that is already loaded.
   *
   * @param baseSystem the selected system, configured with the user's program
   */
  public static ResolvedRun of(
      RunDescription userOptions, SystemUnderTest baseSystem, InstalledExtensions extensions)
      throws BadArguments {
    Optional<Scenario> scenario = FaultOptions.scenario(userOptions);
    RunDescription options =
        SystemDefaults.withDefaultsOf(
            baseSystem, scenario.map(it -> it.mergeOptions(userOptions)).orElse(userOptions));
    requireInRange(options);
    SystemUnderTest system = InstalledExtensions.applyChoices(baseSystem, options.storeChoices());
    // The user's choice, else the system's default, else the default of the option.
    String workloadName = options.find(WORKLOAD).or(system::workload).orElse(options.get(WORKLOAD));
    Workload workload = extensions.workload(workloadName, system);
    ResolvedRun run =
        new ResolvedRun(
            SystemDefaults.withLoadDefaults(
                system, workload, options.with(SYSTEM, system.name()).with(WORKLOAD, workloadName)),
            system,
            workload,
            SystemDefaults.nodeCount(system, options),
            scenario);
    run.validateNodeCount();
    run.validateOptions();
    // Building the selection validates the fault options.
    FaultSelection unused =
        FaultOptions.selection(options, system, run.nodes(), /* missingCapabilities= */ Map.of());
    InstalledExtensions.requireKnownFlaws(options.get(FLAW), system);
    // The world and the seed are not chosen yet, but a Test needs both.
    Test placeholderTest = Test.of(run.options().with(WORLD, World.SIM).with(SEED, 0L));
    SettingsValidator.validate(placeholderTest.clients(), workload);
    return run;
  }

  /** Parses options from a map of names to strings, as in a suite. */
  public static RunDescription parse(Map<String, String> values) throws BadArguments {
    return ArgumentChecks.parseOrReject(/* prefix= */ "", () -> RunDescription.parse(values));
  }

  static void requireInRange(RunDescription options) throws BadArguments {
    Optional<String> rangeError = options.rangeError();
    BadArguments.unless(rangeError.isEmpty(), rangeError.orElse(""));
  }

  private void validateNodeCount() throws BadArguments {
    ArgumentChecks.requirePositive("--nodes", nodes);
    BadArguments.unless(nodes <= NODES_MAX, "--nodes " + nodes + ": must be at most " + NODES_MAX);
    BadArguments.unless(
        nodes >= system.minNodes(),
        "--nodes %d: %s needs at least %d nodes"
            .formatted(nodes, system.name(), system.minNodes()));
    int nodeLimit = system.definedNodes().orElse(NODES_MAX);
    BadArguments.unless(
        nodes <= nodeLimit,
        "--nodes %d: must be at most %d, the number of nodes in the --program file; drop --nodes"
            .formatted(nodes, nodeLimit));
  }

  private void validateOptions() throws BadArguments {
    boolean isSimulated = options.world().filter(World::hasVirtualTime).isPresent();
    if (isSimulated) {
      BadArguments.unless(
          options.get(IMAGE).isEmpty(),
          "--image cannot be used with --in sim, which has no containers; drop one of them");
      BadArguments.unless(
          !options.get(KEEP),
          "--keep cannot be used with --in sim: a simulated cluster ends with its run; drop"
              + " --keep");
    }
    boolean isRemote = options.world().filter(World::isRemote).isPresent();
    if (isRemote && options.get(KEEP)) {
      throw new BadArguments("--keep works only with --in docker; drop it");
    }
    // Present only if the system refuses the workload.
    Optional<String> supportedWorkloads = system.refuses(workload.name());
    BadArguments.unless(
        supportedWorkloads.isEmpty(),
        "--workload %s: %s supports only %s"
            .formatted(
                workload.name(),
                system.needsProgram() ? "this store" : system.name(),
                supportedWorkloads.orElse("")));
    BadArguments.unless(
        system.needsProgram() || options.get(PROGRAM).isEmpty(),
        "--program does not apply to %s; use --system exec, maelstrom or cs3700 for a program of your own"
            .formatted(system.name()));
    BadArguments.unless(
        !system.needsProgram() || !options.get(PROGRAM).isBlank(),
        "--program is missing; --system %s tests %s".formatted(system.name(), system.summary()));
    List<String> describedStoreSettings =
        List.of(WorkloadSettings.BALLAST, WorkloadSettings.READS, PowerLossRule.SETTING);
    for (String name : describedStoreSettings) {
      BadArguments.unless(
          !options.get(SET).containsKey(name)
              || system instanceof DescribedStore
              || workload.settings().containsKey(name),
          "--set %s: applies only to a described store; drop this setting".formatted(name));
    }
    BadArguments.unless(
        !options.get(SET).containsKey(WorkloadSettings.PIPELINE) || system.pipelinesRequests(),
        "--set %s: clients of %s wait for each response; drop this setting"
            .formatted(WorkloadSettings.PIPELINE, system.name()));
  }

  /**
   * Builds the test for a world, with the faults that the store supports there.
   *
   * @throws BadArguments if an option or a fault is not available in that world
   */
  public Test toTest(World world, long seed) throws BadArguments {
    BadArguments.unless(
        world.hasVirtualTime() || !options.get(SWARM),
        "--swarm works only in the simulation; add --in sim");
    BadArguments.unless(
        world.relaysMessages() || !options.has(LATENCY),
        "--latency works only between processes on this machine; add --in process");
    FaultSelection selection = FaultOptions.selection(options, system, nodes, system.lacks(world));
    Map<String, Integer> nodesByRole = Map.of(SystemDefaults.NO_ROLE, nodes);
    Test test = Test.of(options.with(WORLD, world).with(SEED, seed).with(NODES, nodesByRole));
    Deployment deployment =
        test.deployment()
            .running(splitCommand(options.get(PROGRAM)))
            .numberedFrom(FirstNodeNumber.choose(system, nodes, selection))
            .of(system) // adds the system's roles and variables
            .on(HostsOption.forNodes(options, world, nodes));
    Isolation isolation =
        system.isolation().flatMap(Isolation::named).orElse(Isolation.STRICT_SERIALIZABLE);
    Duration time =
        options
            .find(TIME)
            .orElse(FaultOptions.runDuration(options, selection.script(), test.time()));
    Test resolvedTest =
        test.with(deployment)
            .with(test.clients().withIsolation(isolation))
            .with(selection)
            .withTime(time);
    return scenario.map(it -> it.completeTest(resolvedTest)).orElse(resolvedTest);
  }

  /**
   * Creates the request to run the test in a world.
   *
   * @param results the folder of all runs
   */
  public RunRequest toRequest(World world, long seed, Path results) throws BadArguments {
    return RunRequest.of(toTest(world, seed), workload, system, results)
        .with(RunRequest.Mode.KEEP_CLUSTER, options.get(KEEP));
  }

  /** Splits the value of {@code --program} into arguments, unless it is a file name. */
  public static List<String> splitCommand(String program) throws BadArguments {
    if (new File(program).isFile()) {
      return List.of(program);
    }
    return ArgumentChecks.parseOrReject(
        "--program " + program + ": ", () -> CommandSplitter.split(program));
  }
}
