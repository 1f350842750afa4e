package minos.cli.options;

import java.io.File;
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
import minos.cluster.StoreChoices;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.local.CommandSplitter;
import minos.results.RunOptionDefaults;
import minos.run.FaultPlan;
import minos.run.PartSeeds;
import minos.run.Test;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import minos.text.ClosestMatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a run, except those about its results. */
public final class TestOptions {
  private static final int NODES_MAX = 99;

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  @Option(
      names = "--in",
      paramLabel = "WORLD",
      description =
          "Where the nodes run: docker, sim, process (on this machine), ssh, kubernetes, or attach"
              + " (default: docker if available, else sim).")
  public @Nullable World world;

  @Mixin private HostsOption hosts = new HostsOption();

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
      converter = NodeCountChoice.Converter.class,
      description =
          "Number of nodes (default: "
              + RunOptionDefaults.NODES
              + ", or 1 if the servers have no peers). With roles, of the one that clients talk to,"
              + " or of any: storage=5.")
  private @Nullable NodeCountChoice nodes;

  @Option(
      names = "--var",
      paramLabel = "NAME=VALUE",
      split = ",",
      description = "Value of a variable of the store description (default: its first one).")
  private Map<String, String> variables = new TreeMap<>();

  @Mixin public FaultOptions faults = new FaultOptions();

  @Mixin public LoadOptions load = new LoadOptions();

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
    int count = nodes(tested);
    BadArguments.unless(count >= 1, "--nodes " + count + ": must be at least 1");
    BadArguments.unless(count <= NODES_MAX, "--nodes " + count + ": must be at most " + NODES_MAX);
    load.requireSizes();
    BadArguments.unless(
        count >= tested.minNodes(),
        "--nodes %d: %s needs at least %d nodes"
            .formatted(count, tested.name(), tested.minNodes()));
    int defined = tested.definedNodes().orElse(NODES_MAX);
    BadArguments.unless(
        count <= defined,
        "--nodes %d: the program defines only %d; drop --nodes".formatted(count, defined));
    BadArguments.unless(
        !isSimulated() || image.isEmpty(),
        "--image cannot be used with --in sim, which has no containers; drop one of them");
    BadArguments.unless(
        !isSimulated() || !keep,
        "--keep cannot be used with --in sim: a simulated cluster ends with its run; drop --keep");
    BadArguments.unless(
        world == null || !world.isRemote() || !keep, "--keep works only with --in docker; drop it");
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
        !load.pipelinesRequests() || tested.pipelinesRequests(),
        "--set %s: clients of %s wait for each response; drop this setting"
            .formatted(WorkloadSettings.PIPELINE, tested.name()));
    faults.validate(tested, count);
    InstalledExtensions.requireFlaws(flaws, tested);
  }

  /** Adds the defaults that depend on the system, the workload and the faults together. */
  public void addDefaults(SystemUnderTest tested, Workload chosen) {
    load.addPromisedChecks(tested, chosen);
    if (faults.isDense()) {
      load.addDenseDefaults(tested, chosen);
    }
  }

  private boolean isSimulated() {
    return world != null && world.hasVirtualTime();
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
                FirstNodeNumber.first(tested, nodes(tested), plan))
            .of(tested)
            .on(hosts.of(chosen, nodes(tested)));
    return new Test(
        deployment,
        load.clients(workload(tested))
            .promising(
                tested.isolation().flatMap(Isolation::named).orElse(Isolation.STRICT_SERIALIZABLE)),
        plan,
        load.time(plan),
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

  /** The workload that the user chose, or the default of the system. */
  public String workload(SystemUnderTest tested) {
    return workload == null ? tested.workload().orElse(RunOptionDefaults.WORKLOAD) : workload;
  }

  /** The number of nodes that the user chose, or the default of the system. */
  public int nodes(SystemUnderTest tested) {
    if (tested.roles().areNamed()) {
      return tested.roles().nodeCount();
    }
    Integer asked = choices().counts().get("");
    if (asked != null) {
      return asked;
    }
    int usual = hosts.isSet() ? hosts.count() : Integer.parseInt(RunOptionDefaults.NODES);
    return tested.definedNodes().orElse(tested.hasPeers() ? usual : 1);
  }

  /**
   * The system under test, with the program that the user brings for it. Options that the user left
   * out get the defaults of that system.
   */
  public SystemUnderTest system(InstalledExtensions catalogue) throws BadArguments {
    SystemUnderTest chosen = catalogue.system(system, words(program));
    return use(chosen);
  }

  private StoreChoices choices() {
    return new StoreChoices(variables, nodes == null ? Map.of() : nodes.counts());
  }

  /**
   * Gives options that the user left out the defaults of a system, and returns it with the chosen
   * variables and roles.
   */
  public SystemUnderTest use(SystemUnderTest tested) throws BadArguments {
    if (command != null) {
      SystemDefaults.apply(tested.defaultOptions(), command);
    }
    world = hosts.world(world);
    return InstalledExtensions.chosen(tested, choices());
  }

  /** Selects the simulation, for commands that run tests only there. */
  public void simulate() throws BadArguments {
    if (world != null && !world.hasVirtualTime()) {
      throw new BadArguments(
          "--in %s: this benchmark runs in the simulation only; drop --in"
              .formatted(world.label()));
    }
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
