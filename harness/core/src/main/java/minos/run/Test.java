package minos.run;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.check.Limits;
import minos.cluster.Deployment;
import minos.cluster.Roles;
import minos.generate.Seed;

/**
 * Everything that is needed to repeat a run: the user's options with all defaults filled in.
 *
 * @param time duration of the load; virtual in the simulation
 * @param seed random seed
 * @param partSeeds separate seeds for faults, operations or network, if they differ from {@code
 *     seed}
 * @param plainOptions the {@linkplain RunOption#isPlain plain} options that are not at their
 *     default; see {@link #get}
 */
public record Test(
    Deployment deployment,
    ClientPlan clients,
    FaultSelection faults,
    Duration time,
    long seed,
    PartSeeds partSeeds,
    RunDescription plainOptions) {
  /** A load may exceed its planned time by this much, since deadlines are checked between tasks. */
  public static final Duration TIME_TOLERANCE = Duration.ofMillis(100);

  public Test {
    // So that tests are equal whether or not a default was spelled out.
    for (RunOption<?> option : RunOptions.all()) {
      if (!option.isPlain() || plainOptions.find(option).equals(option.defaultValue())) {
        plainOptions = plainOptions.without(option);
      }
    }
  }

  /** Creates a test with one seed for all parts. */
  public Test(
      Deployment deployment, ClientPlan clients, FaultSelection faults, Duration time, long seed) {
    this(deployment, clients, faults, time, seed, PartSeeds.NONE, RunDescription.EMPTY);
  }

  /**
   * Builds a test from options alone, without the program's command line, roles or fault script.
   *
   * @param options must contain a world, a seed, and a single node count
   */
  public static Test of(RunDescription options) {
    Map<String, String> settings = new TreeMap<>(options.get(RunOptions.SET));
    options
        .find(RunOptions.CHECKS)
        .filter(checks -> !checks.isEmpty())
        .ifPresent(checks -> settings.put(RunChecker.CHECKS_SETTING, RunChecker.toSetting(checks)));
    return new Test(
        new Deployment(
            options.get(RunOptions.SYSTEM),
            options.get(RunOptions.WORLD),
            options.get(RunOptions.NODES).getOrDefault(OptionType.NO_ROLE, 0),
            options.get(RunOptions.FLAW).stream().distinct().toList(),
            options.get(RunOptions.IMAGE),
            /* program= */ List.of(),
            options.find(RunOptions.LATENCY),
            options.get(RunOptions.SWARM),
            /* firstNode= */ 1,
            Roles.NONE,
            options.get(RunOptions.VAR),
            options.get(RunOptions.HOSTS)),
        new ClientPlan(
                options.get(RunOptions.WORKLOAD),
                options.get(RunOptions.CONCURRENCY),
                options.get(RunOptions.RATE),
                options.get(RunOptions.KEYS))
            .with(new WorkloadSettings(settings)),
        FaultSelection.from(options),
        options.get(RunOptions.TIME),
        options.get(RunOptions.SEED),
        options.get(RunOptions.PART_SEED),
        options);
  }

  /** The value of an option in this test; throws if it has neither a value nor a default. */
  public <T> T get(RunOption<T> option) {
    return option.valueIn(this).orElseThrow();
  }

  /** A copy with another value for a plain option. */
  public <T> Test with(RunOption<T> option, T value) {
    if (!option.isPlain()) {
      throw new IllegalArgumentException(option.name() + " is no plain option");
    }
    return new Test(
        deployment, clients, faults, time, seed, partSeeds, plainOptions.with(option, value));
  }

  /** The resource limits for the check. */
  public Limits limits() {
    return plainOptions.limits();
  }

  public Test with(Deployment other) {
    return new Test(other, clients, faults, time, seed, partSeeds, plainOptions);
  }

  public Test with(ClientPlan other) {
    return new Test(deployment, other, faults, time, seed, partSeeds, plainOptions);
  }

  public Test with(FaultSelection other) {
    return new Test(deployment, clients, other, time, seed, partSeeds, plainOptions);
  }

  /** If {@code isEnabled}, makes node failures invalidate the run. Never turns that off. */
  public Test withNodeChecks(boolean isEnabled) {
    return with(faults.withNodeChecks(isEnabled));
  }

  public Test withTime(Duration other) {
    return new Test(deployment, clients, faults, other, seed, partSeeds, plainOptions);
  }

  public Test withSeed(long other) {
    return new Test(deployment, clients, faults, time, other, partSeeds, plainOptions);
  }

  public Test with(PartSeeds others) {
    return new Test(deployment, clients, faults, time, seed, others, plainOptions);
  }

  /** The random seed of one part of the run: faults, operations or network. */
  public long seed(PartSeeds.Part part) {
    return partSeeds.values().getOrDefault(part, seed);
  }

  /** The names of the nodes: {@code n1, n2, ...}, or {@code n0, n1, ...}. */
  public List<String> nodeNames() {
    return deployment.nodeNames();
  }

  /** The roles of the nodes; a single unnamed role if all nodes are alike. */
  public Roles roles() {
    return deployment.roles().orSingleRole(nodeNames());
  }

  /** The workload's options; rechecks of the history use the same options. */
  public Workload.Options workloadOptions() {
    return clients.workloadOptions(
        new Seed(seed(PartSeeds.Part.OPERATIONS)).child("workload").state());
  }

  /** Whether a schedule draws faults from the seed; a script fixes them instead. */
  public boolean drawsFaults() {
    return faults.script().isEmpty() && !faults.names().isEmpty();
  }

  /** Whether the test runs in virtual time. */
  public boolean isSimulated() {
    return deployment.world().hasVirtualTime();
  }

  /** The name of the folder for runs of this test, made of system and workload. */
  public String name() {
    return deployment.system() + "-" + clients.workload();
  }
}
