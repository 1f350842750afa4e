package minos.store;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Secrets;
import minos.cluster.ServerLogFormat;
import minos.cluster.StoredFiles;
import minos.cluster.SystemUnderTest;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.host.cluster.ServerCluster;
import minos.host.cluster.ServerLocation;
import minos.process.ClientPrograms;
import minos.store.adapter.DescribedStoreAdapter;
import minos.store.description.MembershipRequests;
import minos.store.description.StoreDescription;
import minos.store.parse.StoreDescriptionParser;
import minos.store.request.StoreOperation;
import minos.store.world.StoreWorld;
import minos.time.Time;
import minos.yaml.MalformedYamlException;

/**
 * The system for any store that a {@link StoreDescription} describes, in any {@link StoreWorld}.
 */
public final class DescribedStoreSystem implements SystemUnderTest {
  private static final String DEFAULT_WORKLOAD = "register";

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
          Optional.of(StoreDescriptionParser.read(file, text, Path.of(""))));
    } catch (MalformedYamlException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Creates the system for a store whose description is a file of Minos.
   *
   * @throws IllegalStateException if it cannot be read
   */
  public static DescribedStoreSystem described(Path file) {
    try {
      return new DescribedStoreSystem(Optional.of(StoreDescriptionParser.read(file)));
    } catch (MalformedYamlException | IOException e) {
      throw new IllegalStateException(
          file + " comes with Minos but cannot be read: " + e.getMessage(), e);
    }
  }

  @Override
  public String name() {
    return "exec";
  }

  @Override
  public String summary() {
    return "your store as plain processes, described in the --program file";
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

  /** The default workload; another one if the store does not support it. */
  @Override
  public Optional<String> workload() {
    List<String> served = workloads();
    return served.isEmpty() || served.contains(DEFAULT_WORKLOAD)
        ? Optional.empty()
        : Optional.of(served.getFirst());
  }

  @Override
  public Optional<String> refuses(String workload) {
    if (store.isEmpty()) {
      return Optional.empty();
    }
    List<String> served = workloads();
    return served.contains(workload)
        ? Optional.empty()
        : Optional.of(
            "%s, because %s defines only %s"
                .formatted(
                    String.join(", ", served),
                    store.get().source().file(),
                    store.get().clients().operations().stream()
                        .map(StoreOperation::word)
                        .collect(Collectors.joining(", "))));
  }

  /** The workloads that the store supports. */
  public List<String> workloads() {
    return store.map(it -> it.clients().workloads()).orElse(List.of());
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
    return Map.of("faults", NamedFaults.AVAILABLE, "fault-schedule", SchedulePattern.DENSE.label());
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
        .map(it -> "%s promises nothing under the fault %s".formatted(it.name(), family));
  }

  @Override
  public Secrets secrets() {
    return store.map(it -> it.source().secrets()).orElse(Secrets.NONE);
  }

  /** The number of nodes, if a compose file defines them by its services. */
  @Override
  public OptionalInt definedNodes() {
    int services = store.map(it -> it.compose().services().size()).orElse(0);
    return services == 0 ? OptionalInt.empty() : OptionalInt.of(services);
  }

  @Override
  public boolean hasPeers() {
    return store.map(StoreDescription::hasPeers).orElse(true);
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
    return store
        .map(it ->
            it.control().leader().request().isPresent()
                || it.control().leader().logFormat().filter(ServerLogFormat::hasRoles).isPresent())
        .orElse(true);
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
    return store.flatMap(it -> it.control().leader().logFormat());
  }

  @Override
  public Map<String, String> customFaults() {
    Map<String, String> summaries = new LinkedHashMap<>();
    store.ifPresent(it ->
        it.control()
            .faults()
            .forEach(
                (name, fault) -> summaries.put(name, it.source().secrets().mask(fault.summary()))));
    return summaries;
  }

  /** Corrects the list of unavailable faults by what the store description defines. */
  private Map<Capability, String> withDescription(Map<Capability, String> lacks) {
    if (store.isPresent()) {
      lacks.remove(Capability.MEMBERSHIP);
      if (store.get().control().members().map(MembershipRequests::areAutomatic).orElse(true)) {
        lacks.put(
            Capability.MEMBERSHIP,
            store.get().source().file() + " defines no requests in 'members'");
      }
      lacks.remove(Capability.CUSTOM_FAULTS);
      if (store.get().control().faults().isEmpty()) {
        lacks.put(Capability.CUSTOM_FAULTS, store.get().source().file() + " defines no 'faults'");
      }
      lacks.remove(Capability.UPGRADE);
      if (!store.get().versions().areSeveral()) {
        lacks.put(Capability.UPGRADE, store.get().source().file() + " defines no 'versions'");
      }
      Map.of(
              StoredFiles.Kind.LOG,
              Capability.LOG_FILES,
              StoredFiles.Kind.SNAPSHOT,
              Capability.SNAPSHOT_FILES)
          .forEach((kind, files) -> {
            if (!store.get().server().files().stored().containsKey(kind)) {
              lacks.put(
                  files,
                  "%s names no '%s' in 'files'"
                      .formatted(store.get().source().file(), kind.label()));
            }
          });
    }
    return lacks;
  }

  @Override
  public Map<Capability, String> means(World world) {
    return StoreWorld.of(world).means();
  }

  @Override
  public Map<Capability, String> lacks(World world) {
    return withDescription(StoreWorld.of(world).lacks(store));
  }

  /** Where the store can run: from its image, or by its command. */
  @Override
  public Set<World> worlds() {
    boolean hasImage = store.flatMap(StoreDescription::image).isPresent();
    boolean hasCommand = !hasImage || !store.orElseThrow().server().program().command().isEmpty();
    return StoreWorld.all().stream()
        .map(StoreWorld::world)
        .filter(world -> world.runsImages() ? hasImage : hasCommand)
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
    return start(described, described.clients().program().isPresent(), setup, time, servers -> {});
  }

  /**
   * @param runsClientPrograms whether the cluster starts the client program of the store
   * @param reached receives the servers at the addresses at which this machine reaches them
   */
  static Cluster start(
      StoreDescription store,
      boolean runsClientPrograms,
      Setup setup,
      Time time,
      Consumer<List<ServerLocation>> reached)
      throws ClusterFailed {
    if (store.clients().driver().isPresent()) {
      store.clients().driver().get().requireAvailable();
    }
    StoreWorld world = StoreWorld.of(setup.deployment().world());
    Optional<ClientPrograms> programs =
        runsClientPrograms ? Optional.of(new ClientPrograms()) : Optional.empty();
    try {
      StoreWorld.Started started = world.start(store, setup, time);
      reached.accept(started.fromHere());
      return new ServerCluster(
          started.servers(),
          () -> new DescribedStoreAdapter(store, setup, started, programs, time),
          time,
          setup.progress());
    } catch (ClusterFailed e) {
      programs.ifPresent(ClientPrograms::close);
      throw world.explain(e, store, setup);
    } catch (RuntimeException e) {
      programs.ifPresent(ClientPrograms::close);
      throw e;
    }
  }
}
