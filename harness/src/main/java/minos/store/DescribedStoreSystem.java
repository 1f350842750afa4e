package minos.store;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.LogLines;
import minos.cluster.Roles;
import minos.cluster.Secrets;
import minos.cluster.ServerLogFormat;
import minos.cluster.StoreChoices;
import minos.cluster.SystemUnderTest;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.fault.Fault;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.run.DescribedStore;
import minos.run.Test;
import minos.run.Workload;
import minos.run.WorkloadSource;
import minos.store.client.RunKeys;
import minos.store.description.Attachment;
import minos.store.description.StoreDescription;
import minos.store.description.StoreWorkloads;
import minos.store.parse.StoreDescriptionParser;
import minos.store.world.StoreWorld;
import minos.time.Time;
import minos.untested.NotTested;
import minos.yaml.MalformedYamlException;

/**
 * The system for any store that a {@link StoreDescription} describes, in any {@link StoreWorld}.
 */
public class DescribedStoreSystem implements SystemUnderTest, WorkloadSource, DescribedStore {

  private final Optional<StoreDescription> store;

  public DescribedStoreSystem() {
    this(Optional.empty());
  }

  public DescribedStoreSystem(Optional<StoreDescription> store) {
    this.store = store;
  }

  /**
   * Creates the system for a store whose description comes with Minos.
   *
   * @param file name of the description, for messages
   * @param text its content
   */
  public static DescribedStoreSystem described(String file, String text) {
    try {
      return new DescribedStoreSystem(
          Optional.of(StoreDescriptionParser.read(file, text, Path.of(""), StoreChoices.NONE)));
    } catch (MalformedYamlException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public String name() {
    return "exec";
  }

  @Override
  public String summary() {
    return "your store, described in the --program file; in docker if that names an image";
  }

  @Override
  public String storeName() {
    return store.map(StoreDescription::name).orElse(name());
  }

  @Override
  public SystemUnderTest bringing(List<String> program) {
    if (program.isEmpty()) {
      return this;
    }
    String file = String.join(" ", program);
    try {
      return new DescribedStoreSystem(Optional.of(StoreDescriptionParser.read(Path.of(file))));
    } catch (MalformedYamlException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    } catch (IOException | InvalidPathException e) {
      throw new IllegalArgumentException(
          "--program "
              + file
              + ": cannot read this file; --system exec needs a store description such as"
              + " docs/programs/store.yaml",
          e);
    }
  }

  @Override
  public SystemUnderTest choosing(StoreChoices choices) {
    return store
        .<SystemUnderTest>map(
            it -> new DescribedStoreSystem(Optional.of(StoreDescriptionParser.reread(it, choices))))
        .orElse(this);
  }

  @Override
  public Optional<String> workload() {
    return store
        .map(StoreWorkloads::new)
        .flatMap(StoreWorkloads::usual)
        .filter(name -> !name.equals(StoreWorkloads.REGISTER));
  }

  @Override
  public boolean describes(Fault.Family family) {
    return store.filter(it -> new DescribedFaultLimits(it).describes(family)).isPresent();
  }

  @Override
  public List<NotTested> leftOutBy(Test test) {
    return store
        .map(it -> new UnusedDescription(it, test.clients().workload()).entries())
        .orElse(List.of());
  }

  @Override
  public Optional<String> refuses(String workload) {
    return store
        .map(StoreWorkloads::new)
        .filter(all -> !all.has(workload))
        .map(all -> String.join(", ", workloads()) + ", because " + all.whyNot(workload));
  }

  /** The workloads that the store supports. */
  public List<String> workloads() {
    return store.map(it -> new StoreWorkloads(it).names().toList()).orElse(List.of());
  }

  @Override
  public List<Workload> ownWorkloads() {
    return store.map(it -> it.clients().ownWorkloads()).orElse(List.of());
  }

  @Override
  public Optional<String> isolation() {
    return store.map(it -> it.isolation().name());
  }

  @Override
  public boolean pipelinesRequests() {
    return store.filter(it -> it.clients().pipelineRequests()).isPresent();
  }

  @Override
  public boolean hasCostlyClients() {
    return store.filter(it -> it.clients().arePrograms()).isPresent();
  }

  /** The strongest test that Minos knows. */
  @Override
  public Map<String, String> defaultOptions() {
    boolean allowsNone =
        store
                .filter(it ->
                    it.attached().isPresent()
                        && it.promises().faults().equals(List.of(Fault.Family.CUSTOM.label())))
                .isPresent()
            && customFaults().isEmpty();
    return allowsNone
        ? Map.of("faults", "none")
        : Map.of("faults", NamedFaults.AVAILABLE, "fault-schedule", SchedulePattern.DENSE.label());
  }

  @Override
  public boolean clientsSwitchNodes() {
    return true;
  }

  @Override
  public Optional<String> promisedChecks(String workload) {
    return store.flatMap(it -> it.promises().checks(workload));
  }

  @Override
  public Optional<String> promisesNothingUnder(String family) {
    return store
        .filter(it -> !it.promises().faults().contains(family))
        .map(it ->
            (it.attached().isPresent()
                    ? "%s is attached, and 'promises' does not allow the fault %s"
                    : "%s promises nothing under the fault %s")
                .formatted(it.name(), family));
  }

  @Override
  public Secrets secrets() {
    return store.map(it -> it.source().secrets()).orElse(Secrets.NONE);
  }

  /** The number of nodes, if a compose file or {@code attach} defines them. */
  @Override
  public OptionalInt definedNodes() {
    int services =
        store
            .filter(it -> !it.hasRoles())
            .map(it -> it.attached().map(Attachment::count).orElse(it.mainRole().services().size()))
            .orElse(0);
    return services == 0 ? OptionalInt.empty() : OptionalInt.of(services);
  }

  @Override
  public boolean hasPeers() {
    return store.map(StoreDescription::hasPeers).orElse(true);
  }

  @Override
  public boolean isAttached() {
    return store.flatMap(StoreDescription::attached).isPresent();
  }

  @Override
  public boolean needsProgram() {
    return true;
  }

  @Override
  public boolean runsSideBySide(World world) {
    return store.map(StoreWorld.of(world)::runsSideBySide).orElse(true);
  }

  @Override
  public boolean tellsWhoLeads() {
    return store.map(it -> it.mainRole().role().hasLeader()).orElse(true);
  }

  /**
   * The default faults; includes partitions only if they are available wherever the store may run.
   */
  @Override
  public Optional<String> faults() {
    boolean canPartition =
        worlds().contains(World.PROCESS)
            ? !lacks(World.PROCESS).containsKey(Capability.PARTITION)
            : hasPeers();
    String promised =
        Stream.of("partition", "kill", "pause")
            .skip(canPartition ? 0 : 1)
            .filter(family -> promisesNothingUnder(family).isEmpty())
            .collect(Collectors.joining(","));
    return Optional.of(promised.isEmpty() ? "none" : promised);
  }

  @Override
  public Optional<ServerLogFormat> logFormat() {
    return store.flatMap(it -> it.control().logFormat());
  }

  @Override
  public LogLines logLines() {
    return store.map(it -> it.control().logLines()).orElse(LogLines.NONE);
  }

  @Override
  public Optional<Duration> clientTimeout() {
    return store.flatMap(it -> it.clients().connection().timeout());
  }

  @Override
  public Map<String, String> customFaults() {
    Map<String, String> summaries = new LinkedHashMap<>();
    store.stream()
        .flatMap(it -> it.hitRoles().stream())
        .forEach(role ->
            role.requests()
                .faults()
                .forEach(
                    (name, fault) -> summaries.putIfAbsent(name, secrets().mask(fault.summary()))));
    return summaries;
  }

  @Override
  public Map<Capability, String> means(World world) {
    return StoreWorld.of(world).means();
  }

  @Override
  public Map<Capability, String> lacks(World world) {
    Map<Capability, String> lacks = StoreWorld.of(world).lacks(store);
    lacks.put(Capability.SPARES, "the store has no spare nodes");
    return store.map(it -> new DescribedFaultLimits(it).correct(lacks)).orElse(lacks);
  }

  @Override
  public Roles roles() {
    return store
        .filter(StoreDescription::hasRoles)
        .map(StoreDescription::nodeRoles)
        .orElse(Roles.NONE);
  }

  @Override
  public Map<String, String> variables() {
    return store.map(it -> it.source().variables()).orElse(Map.of());
  }

  @Override
  public Map<Capability, String> lacksInRole(String role) {
    return store.map(it -> new DescribedFaultLimits(it).of(it.role(role))).orElse(Map.of());
  }

  @Override
  public Set<String> customFaultsOfRole(String role) {
    return store.map(it -> it.role(role).requests().faults().keySet()).orElse(Set.of());
  }

  @Override
  public Set<World> worlds() {
    return StoreWorld.all().stream()
        .filter(world -> store.map(world::runs).orElse(true))
        .map(StoreWorld::world)
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<String> unavailable(World world) {
    return StoreWorld.of(world).unavailable();
  }

  @Override
  public List<String> removeLeftovers(World world, List<BrokenOff> broken) throws ClusterFailed {
    return StoreWorld.of(world).removeLeftovers(broken);
  }

  @Override
  public Cluster start(Setup setup, Time time) throws ClusterFailed {
    StoreDescription described =
        store.orElseThrow(
            () -> new ClusterFailed("--system exec needs a store description; add --program FILE"));
    return DescribedClusterStarter.start(
        described,
        described.clients().program().isPresent(),
        new RunKeys(described),
        setup,
        time,
        servers -> {});
  }
}
