package minos.systems.exec;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Secrets;
import minos.cluster.ServerLogFormat;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.docker.ContainerCluster;
import minos.docker.Kernel;
import minos.docker.ToolsImage;
import minos.process.ClientPrograms;
import minos.process.ProgramSystemUnderTest;
import minos.process.RelayedServerCluster;
import minos.time.Time;
import minos.yaml.MalformedYamlException;

/**
 * The system for any store that a {@link StoreDescription} describes, as plain processes or in
 * containers.
 */
public final class DescribedStoreSystem implements ProgramSystemUnderTest {
  private static final String DEFAULT_WORKLOAD = "register";

  private static final Set<Capability> BY_LINKS =
      Set.of(
          Capability.PARTITION,
          Capability.REJECT,
          Capability.PACKETS_LOSS,
          Capability.PACKETS_DELAY,
          Capability.PACKETS_NETEM,
          Capability.PACKETS_HALF_OPEN,
          Capability.PACKETS_RATE);

  private final Optional<StoreDescription> store;

  public DescribedStoreSystem() {
    this(Optional.empty());
  }

  DescribedStoreSystem(Optional<StoreDescription> store) {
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
                    store.get().file(),
                    store.get().operations().stream()
                        .map(StoreOperation::word)
                        .collect(Collectors.joining(", "))));
  }

  /** The workloads that the store supports. */
  public List<String> workloads() {
    return store.map(StoreDescription::workloads).orElse(List.of());
  }

  @Override
  public Optional<String> isolation() {
    return store.map(it -> it.isolation().name());
  }

  @Override
  public boolean pipelinesRequests() {
    return store.filter(StoreDescription::pipelinesRequests).isPresent();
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
  public Secrets secrets() {
    return store.map(StoreDescription::secrets).orElse(Secrets.NONE);
  }

  /** The number of nodes, if a compose file defines them by its services. */
  @Override
  public OptionalInt definedNodes() {
    int services = store.map(it -> it.services().size()).orElse(0);
    return services == 0 ? OptionalInt.empty() : OptionalInt.of(services);
  }

  @Override
  public boolean hasPeers() {
    return store.map(StoreDescription::hasPeers).orElse(true);
  }

  /**
   * Whether several clusters can run at the same time: always in containers, which have their own
   * addresses, otherwise only without fixed ports.
   */
  @Override
  public boolean runsSideBySide(World world) {
    return world == World.DOCKER
        || store.stream()
            .flatMap(it -> it.server().ports().stream())
            .allMatch(port -> port.number().isEmpty());
  }

  @Override
  public boolean tellsWhoLeads() {
    return store
        .map(it ->
            it.leads().isPresent() || it.logFormat().filter(ServerLogFormat::hasRoles).isPresent())
        .orElse(true);
  }

  /**
   * The default faults; includes partitions only if they are available wherever the store may run.
   */
  @Override
  public Optional<String> faults() {
    boolean needsLinks = worlds().contains(World.PROCESS);
    boolean canPartition = needsLinks ? withoutLinks().isEmpty() : hasPeers();
    return Optional.of(canPartition ? "partition,kill,pause" : "kill,pause");
  }

  @Override
  public Optional<ServerLogFormat> logFormat() {
    return store.flatMap(StoreDescription::logFormat);
  }

  @Override
  public Map<String, String> customFaults() {
    Map<String, String> summaries = new LinkedHashMap<>();
    store.ifPresent(it ->
        it.faults()
            .forEach((name, fault) -> summaries.put(name, it.secrets().mask(fault.summary()))));
    return summaries;
  }

  /** Corrects the list of unavailable faults by what the store description defines. */
  private Map<Capability, String> withDescription(Map<Capability, String> lacks) {
    if (store.isPresent()) {
      lacks.remove(Capability.MEMBERSHIP);
      if (store.get().members().map(MembershipRequests::areAutomatic).orElse(true)) {
        lacks.put(Capability.MEMBERSHIP, store.get().file() + " defines no requests in 'members'");
      }
      lacks.remove(Capability.CUSTOM_FAULTS);
      if (store.get().faults().isEmpty()) {
        lacks.put(Capability.CUSTOM_FAULTS, store.get().file() + " defines no 'faults'");
      }
      lacks.remove(Capability.UPGRADE);
      if (!store.get().versions().areSeveral()) {
        lacks.put(Capability.UPGRADE, store.get().file() + " defines no 'versions'");
      }
    }
    return lacks;
  }

  private Optional<String> withoutLinks() {
    return store.isPresent() && !store.get().server().hasLinks()
        ? Optional.of(
            store.get().file()
                + " has no {PORT.link}, so Minos cannot relay messages between servers")
        : RelayedServerCluster.whyUnsupported();
  }

  @Override
  public Map<Capability, String> means(World world) {
    return world == World.DOCKER
        ? Kernel.of(ToolsImage.NAME).means()
        : ProgramSystemUnderTest.super.means(world);
  }

  @Override
  public Map<Capability, String> lacks(World world) {
    if (world == World.DOCKER) {
      return withDescription(new ContainerFaultLimitations(store).reasons());
    }
    Map<Capability, String> lacks = new EnumMap<>(ProgramSystemUnderTest.super.lacks(world));
    lacks.remove(Capability.KILL_FOR_GOOD);
    lacks.put(Capability.PACKETS_DUPLICATE, "TCP discards duplicates");
    lacks.put(
        Capability.PARTITION_CLIENT, "clients connect to the servers directly, not through Minos");
    withoutLinks().ifPresent(why -> BY_LINKS.forEach(network -> lacks.put(network, why)));
    return withDescription(lacks);
  }

  /**
   * Where the store can run: in containers if the description has an image, as processes if it has
   * a command.
   */
  @Override
  public Set<World> worlds() {
    if (store.isEmpty() || store.get().image().isEmpty()) {
      return ProgramSystemUnderTest.super.worlds();
    }
    return store.get().server().command().isEmpty()
        ? Set.of(World.DOCKER)
        : Set.of(World.DOCKER, World.PROCESS);
  }

  @Override
  public Optional<String> unavailable(World world) {
    return world == World.DOCKER
        ? ContainerCluster.unavailable(ToolsImage.NAME)
        : ProgramSystemUnderTest.super.unavailable(world);
  }

  @Override
  public List<String> removeLeftovers(World world, List<BrokenOff> broken) throws ClusterFailed {
    return world == World.DOCKER
        ? ContainerCluster.removeLeftovers(broken)
        : ProgramSystemUnderTest.super.removeLeftovers(world, broken);
  }

  @Override
  public Cluster start(Setup setup, Time time) throws ClusterFailed {
    StoreDescription described =
        store.orElseThrow(
            () -> new ClusterFailed("--system exec needs a store description; add --program FILE"));
    if (described.driver().isPresent()) {
      described.driver().get().requireAvailable();
    }
    Optional<ClientPrograms> programs =
        described.client().isPresent() ? Optional.of(new ClientPrograms()) : Optional.empty();
    return start(described, programs, setup, time);
  }

  /** Starts the servers; if they do not start, ends the client programs. */
  static Cluster start(
      StoreDescription described, Optional<ClientPrograms> programs, Setup setup, Time time)
      throws ClusterFailed {
    try {
      return setup.deployment().world() == World.DOCKER
          ? DescribedStoreContainers.start(described, programs, setup, time, servers -> {})
          : RelayedServerCluster.start(
              setup,
              time,
              described.server().ports(),
              sites -> new DescribedStoreServers(described, sites, programs, time));
    } catch (ClusterFailed | RuntimeException e) {
      programs.ifPresent(ClientPrograms::close);
      throw e;
    }
  }
}
