package minos.cli.options;

import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import minos.check.anomaly.Isolation;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.cluster.Deployment;
import minos.cluster.Latency;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.local.CommandSplitter;
import minos.results.RunOptionDefaults;
import minos.run.ClientPlan;
import minos.run.FaultPlan;
import minos.run.PartSeeds;
import minos.run.RunChecker;
import minos.run.Test;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import minos.text.ClosestMatch;
import minos.time.Durations;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a run, except those about its results. */
public final class TestOptions {
  private static final int NODES_MAX = 99;
  private static final int CONCURRENCY_MAX = 10_000;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--in",
      paramLabel = "docker|sim|process",
      description =
          "Where the nodes run: in containers, in the simulation, or as processes on this machine"
              + " (default: docker if available, else sim).")
  public @Nullable World world;

  @Option(
      names = "--system",
      paramLabel = "NAME",
      completionCandidates = CompletionCandidates.Systems.class,
      defaultValue = RunOptionDefaults.SYSTEM,
      description = "System under test (default: ${DEFAULT-VALUE}; see: minos list).")
  String system = "";

  @Option(
      names = "--workload",
      paramLabel = "NAME",
      completionCandidates = CompletionCandidates.Workloads.class,
      description =
          "What clients do (default: "
              + RunOptionDefaults.WORKLOAD
              + ", or one that the system supports; see: minos list).")
  private @Nullable String workload;

  @Option(
      names = "--program",
      paramLabel = "COMMAND",
      defaultValue = "",
      description =
          "Command that starts a node of your own store: --program './kv --debug'; with --system"
              + " exec, the file that describes the store.")
  String program = "";

  @Option(
      names = "--latency",
      paramLabel = "100ms",
      description =
          "Message latency between nodes, such as 100ms, uniform:100ms or exponential:100ms; with"
              + " --in process only (default: as in a fast local network).")
  @Nullable Latency latency;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "Number of nodes (default: "
              + RunOptionDefaults.NODES
              + ", or 1 if the servers have no peers).")
  private @Nullable Integer nodes;

  @Mixin private FaultOptions faults = new FaultOptions();

  @Option(
      names = "--time",
      paramLabel = "30s",
      description =
          "How long clients send operations: 500ms, 30s, 5m, 1h; simulated time with --in sim"
              + " (default: "
              + RunOptionDefaults.TIME
              + ", or longer if --fault-script needs it).")
  private @Nullable Duration time;

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      defaultValue = RunOptionDefaults.CONCURRENCY,
      description = "Number of concurrent clients (default: ${DEFAULT-VALUE}).")
  int concurrency;

  @Option(
      names = "--rate",
      paramLabel = "OPS",
      defaultValue = RunOptionDefaults.RATE,
      description =
          "Operations per second, over all clients; 0 for as many as possible (default:"
              + " ${DEFAULT-VALUE}).")
  double rate;

  @Option(
      names = "--keys",
      paramLabel = "N",
      defaultValue = RunOptionDefaults.KEYS,
      description = "Number of objects (default: ${DEFAULT-VALUE}).")
  int keys;

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      split = ",",
      description =
          "Setting of a workload, such as max-txn-length=2 or availability=total (all operations"
              + " must succeed). See: minos list.")
  private Map<String, String> settings = new TreeMap<>();

  @Option(
      names = "--checks",
      paramLabel = "NAME,...",
      completionCandidates = CompletionCandidates.Checks.class,
      description =
          "Aggregate checks to run instead of the workload's checker, for a store that promises"
              + " less, such as at-least-once (see: minos list).")
  private @Nullable String checks;

  @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: new each run).")
  public @Nullable Long seed;

  @Option(
      names = "--part-seed",
      paramLabel = "PART=N",
      split = ",",
      description =
          "Random seed of only one part of the run, to repeat the others: faults, operations, or"
              + " network (with --in sim).")
  private Map<String, Long> partSeeds = new TreeMap<>();

  @Option(
      names = "--flaw",
      paramLabel = "ID",
      completionCandidates = CompletionCandidates.Flaws.class,
      description = "Plant a known bug in every node, to see Minos find it (see: minos list).")
  List<String> flaws = new ArrayList<>();

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      defaultValue = "",
      description = "Container image to use instead of the system's own.")
  public String image = "";

  @Option(
      names = "--swarm",
      description =
          "Also draw the settings of network, disks and servers from the seed, with --in sim"
              + " only.")
  boolean swarm;

  @Option(
      names = "--keep",
      description = "Leave the cluster running at the end, with --in docker only.")
  public boolean keep;

  /**
   * Rejects mistakes that are known before anything is started.
   *
   * @param tested as named by {@link #system}
   */
  public void validate(SystemUnderTest tested) throws BadArguments {
    requireSizes(nodes(tested));
    BadArguments.unless(
        nodes(tested) >= tested.minNodes(),
        "--nodes %d: %s needs at least %d nodes"
            .formatted(nodes(tested), tested.name(), tested.minNodes()));
    int defined = tested.definedNodes().orElse(NODES_MAX);
    BadArguments.unless(
        nodes(tested) <= defined,
        "--nodes %d: the program defines only %d; drop --nodes".formatted(nodes(tested), defined));
    BadArguments.unless(
        !isSimulated() || image.isEmpty(),
        "--image cannot be used with --in sim, which has no containers; drop one of them");
    BadArguments.unless(
        !isSimulated() || !keep,
        "--keep cannot be used with --in sim: a simulated cluster ends with its run; drop --keep");
    String wanted = workload(tested);
    Optional<String> served = tested.refuses(wanted);
    BadArguments.unless(
        served.isEmpty(),
        "--workload %s: %s supports only %s".formatted(wanted, tested.name(), served.orElse("")));
    BadArguments.unless(
        tested.needsProgram() || program.isEmpty(),
        "--program does not apply to %s; use --system exec, maelstrom or cs3700 for a program of your own"
            .formatted(tested.name()));
    BadArguments.unless(
        !tested.needsProgram() || !program.isBlank(),
        "--program is missing; system %s runs %s".formatted(tested.name(), tested.summary()));
    BadArguments.unless(
        !settings.containsKey(WorkloadSettings.PIPELINE) || tested.pipelinesRequests(),
        "--set %s: clients of %s wait for each response; drop this setting"
            .formatted(WorkloadSettings.PIPELINE, tested.name()));
    faults.validate(tested, nodes(tested));
    InstalledExtensions.requireFlaws(flaws, tested);
  }

  /** Rejects settings that the workload does not have. */
  public void validateSettings(Workload chosen) throws BadArguments {

    SettingsValidator.validate(
        new ClientPlan(chosen.name(), concurrency, rate, keys).with(settings()), chosen);
  }

  /** Adds the checks that the system promises, unless the user chose others. */
  public void addDefaultSettings(SystemUnderTest tested, Workload chosen) {
    tested
        .promisedChecks(chosen.name())
        .ifPresent(
            promised -> settings.putIfAbsent(RunChecker.SETTING, RunChecker.setting(promised)));
  }

  private boolean isSimulated() {
    return world != null && world.hasVirtualTime();
  }

  private WorkloadSettings settings() {
    Map<String, String> all = new TreeMap<>(settings);
    if (checks != null) {
      all.put(RunChecker.SETTING, RunChecker.setting(checks));
    }
    return new WorkloadSettings(all);
  }

  private void requireSizes(int nodes) throws BadArguments {
    BadArguments.unless(nodes >= 1, "--nodes " + nodes + ": must be at least 1");
    BadArguments.unless(nodes <= NODES_MAX, "--nodes " + nodes + ": must be at most " + NODES_MAX);
    BadArguments.unless(
        time == null || !time.isZero(), "--time 0s: must be longer than 0, such as 30s");
    BadArguments.unless(concurrency >= 1, "--concurrency " + concurrency + ": must be at least 1");
    BadArguments.unless(
        concurrency <= CONCURRENCY_MAX,
        "--concurrency " + concurrency + ": must be at most " + CONCURRENCY_MAX);
    BadArguments.unless(
        rate >= 0 && Double.isFinite(rate),
        "--rate "
            + rate
            + ": must be a number of operations per second, or 0 for as many as possible");
    BadArguments.unless(keys >= 1, "--keys " + keys + ": must be at least 1");
  }

  /**
   * Combines the options.
   *
   * @throws BadArguments if a fault is not available in that world
   */
  public Test test(World chosen, long chosenSeed, SystemUnderTest tested) throws BadArguments {
    BadArguments.unless(
        chosen.hasVirtualTime() || !swarm, "--swarm works only in the simulation; add --in sim");
    BadArguments.unless(
        chosen.relaysMessages() || latency == null,
        "--latency works only between processes on this machine; add --in process");
    FaultPlan plan = faults.plan(tested, nodes(tested), tested.lacks(chosen));
    Deployment deployment =
        new Deployment(
            tested.name(),
            chosen,
            nodes(tested),
            List.copyOf(new LinkedHashSet<>(flaws)),
            image,
            words(program),
            Optional.ofNullable(latency),
            swarm,
            FirstNodeNumber.first(tested, nodes(tested), plan));
    return new Test(
        deployment,
        new ClientPlan(workload(tested), concurrency, rate, keys)
            .promising(
                tested.isolation().flatMap(Isolation::named).orElse(Isolation.STRICT_SERIALIZABLE))
            .with(settings()),
        plan,
        time == null ? usualTime(plan) : time,
        chosenSeed,
        partSeeds(partSeeds));
  }

  /** Parses the values of {@code --part-seed}. */
  public static PartSeeds partSeeds(Map<String, Long> chosen) throws BadArguments {
    Map<String, PartSeeds.Part> parts = new TreeMap<>();
    for (PartSeeds.Part part : PartSeeds.Part.values()) {
      parts.put(part.label(), part);
    }
    PartSeeds seeds = PartSeeds.NONE;
    for (Map.Entry<String, Long> each : chosen.entrySet()) {
      PartSeeds.Part part = parts.get(each.getKey());
      if (part == null) {
        throw new BadArguments(
            ClosestMatch.unknownMessage("--part-seed", each.getKey(), parts.keySet()));
      }
      seeds = seeds.with(part, each.getValue());
    }
    return seeds;
  }

  private static Duration usualTime(FaultPlan plan) {
    Duration usual = Durations.parse(RunOptionDefaults.TIME);
    return plan.script().map(script -> script.time(usual)).orElse(usual);
  }

  /** The workload that the user chose, or the default of the system. */
  public String workload(SystemUnderTest tested) {
    return workload == null ? tested.workload().orElse(RunOptionDefaults.WORKLOAD) : workload;
  }

  /** The number of nodes that the user chose, or the default of the system. */
  public int nodes(SystemUnderTest tested) {
    if (nodes != null) {
      return nodes;
    }
    return tested
        .definedNodes()
        .orElse(tested.hasPeers() ? Integer.parseInt(RunOptionDefaults.NODES) : 1);
  }

  /**
   * The system under test, with the program that the user brings for it. Options that the user left
   * out get the defaults of that system.
   */
  public SystemUnderTest system(InstalledExtensions catalogue) throws BadArguments {
    SystemUnderTest chosen = catalogue.system(system, words(program));
    useDefaultsOf(chosen);
    return chosen;
  }

  /** Gives options that the user left out the defaults of the system under test. */
  public void useDefaultsOf(SystemUnderTest tested) {
    SystemDefaults.apply(tested.defaultOptions(), command);
  }

  public @Nullable World world() {
    return world;
  }

  /** Selects the simulation, for commands that run tests only there. */
  public void simulate() throws BadArguments {
    BadArguments.unless(
        world == null || isSimulated(), "this benchmark runs in the simulation only; drop --in");
    world = World.SIM;
  }

  /** The seed that the user chose, or the given one. */
  public long seedOr(LongSupplier other) {
    return seed == null ? other.getAsLong() : seed;
  }

  /** Splits the value of {@code --program}, unless all of it is the name of a file. */
  public static List<String> words(String program) throws BadArguments {
    if (new File(program).isFile()) {
      return List.of(program);
    }
    try {
      return CommandSplitter.of(program);
    } catch (IllegalArgumentException e) {
      throw new BadArguments("--program " + program + ": " + e.getMessage());
    }
  }
}
