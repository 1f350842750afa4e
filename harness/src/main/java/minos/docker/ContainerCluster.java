package minos.docker;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.CustomFaults;
import minos.cluster.FaultNotInjected;
import minos.cluster.MachineLoad;
import minos.cluster.Members;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.cluster.NodeVersions;
import minos.cluster.StartProgress;
import minos.text.MinosCommandName;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * A cluster in containers; the parts specific to a system under test are in its {@link Service}.
 */
public final class ContainerCluster implements Cluster {
  private static final Duration SERVING_LIMIT = Duration.ofSeconds(30);

  private final Engine engine;
  private final Containers containers;
  private final Service service;
  private final Map<Capability, String> lacks;
  private final ExitWatch exits;

  private ContainerCluster(Engine engine, Containers containers, Service service) {
    this.engine = engine;
    this.containers = containers;
    this.service = service;
    this.lacks = service.lacks();
    this.exits = containers.watch(service.restarts());
    exits.begin();
  }

  /** The parts specific to a system under test: clients, leaders, members. */
  public interface Service extends AutoCloseable {
    /**
     * The nodes that claim to be leader, see {@link Cluster#primaries()}. The start of the cluster
     * waits until there is one, unless {@link #isReady} is overridden.
     */
    List<String> primaries();

    /** See {@link Cluster#answersWhoLeads()}. */
    default boolean answersWhoLeads() {
      return false;
    }

    /** Whether a supervisor of the store restarts a server that exits. */
    default boolean restarts() {
      return false;
    }

    /** Whether clients can begin. */
    default boolean isReady() {
      return !primaries().isEmpty();
    }

    /** Why the cluster is not ready although all nodes are running. */
    default String whyNotReady() {
      return "all nodes are running, but none has become leader, or none responds";
    }

    /** See {@link Cluster#open(int)}. */
    Client open(int process);

    /** How long the start may take until a node leads. */
    default Duration startLimit() {
      return SERVING_LIMIT;
    }

    /** See {@link Cluster#takeover()}. */
    default Duration takeover() {
      return USUAL_TAKEOVER;
    }

    /**
     * Called when the cluster has a leader; throws if a fault that the run needs is not available.
     */
    default void proveReady() throws FaultNotInjected {}

    /** See {@link Cluster#lacks()}; called once, when the cluster has a leader. */
    default Map<Capability, String> lacks() {
      return Map.of();
    }

    /** What to add to {@link Cluster#description()}. */
    default Map<String, String> description() {
      return Map.of();
    }

    /** See {@link Cluster#remarks()}. */
    default List<String> remarks() {
      return List.of();
    }

    /** See {@link Cluster#customFaults()}. */
    default Optional<CustomFaults> customFaults() {
      return Optional.empty();
    }

    /** See {@link Cluster#versions()}. */
    default Optional<NodeVersions> versions() {
      return Optional.empty();
    }

    /** See {@link Cluster#members()}. */
    default Optional<Members> members(Cluster cluster) {
      return Optional.empty();
    }

    /** Copies the output of client programs; see {@link Cluster#collectLogs}. */
    default void collectClientOutput(Path folder) throws IOException {}

    @Override
    void close();
  }

  /** Provides the image of a system; see {@link Images#ensure}. */
  public interface Image {
    /** Builds the image if it is missing or outdated; returns its name or id. */
    String ensure(Engine engine) throws ClusterFailed;
  }

  /**
   * Why containers with an image are currently not available; empty if they are.
   *
   * @param image image that is built if it is missing
   */
  public static Optional<String> unavailable(String image) {
    try (Engine engine = Engine.connect()) {
      Optional<String> unmet = EngineRequirements.unmet(engine);
      if (unmet.isPresent()) {
        return unmet;
      }
      if (Images.id(engine, Images.BASE).isPresent() || Images.id(engine, image).isPresent()) {
        return unreachable(engine);
      }
      return ImagePuller.obstacle(engine, Images.BASE)
          .map(why ->
              "Docker has no image %s and cannot pull it (%s); %s doctor --fix creates it"
                  .formatted(Images.BASE, why, MinosCommandName.get()));
    } catch (ClusterFailed e) {
      String why = String.valueOf(e.getMessage());
      return Optional.of(
          why.startsWith(Engine.NO_ANSWER)
              ? why + "; " + MinosCommandName.get() + " doctor --fix installs one"
              : why);
    }
  }

  private static Optional<String> unreachable(Engine engine) {
    try {
      ContainerReachability ignored = ContainerReachability.of(engine);
      return Optional.empty();
    } catch (ClusterFailed e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** See {@link minos.cluster.SystemUnderTest#removeLeftovers}. */
  public static List<String> removeLeftovers(List<BrokenOff> broken) throws ClusterFailed {
    try (Engine engine = Engine.connect()) {
      List<String> done = new ArrayList<>();
      LeftoverRemover.byRun(LeftoverRemover.remove(engine))
          .forEach(run -> done.add("removed leftovers of a killed run: " + run));
      for (BrokenOff run : broken) {
        done.addAll(KeptClusterHealer.heal(engine, run));
      }
      return done;
    }
  }

  /** Starts a cluster without reporting its progress. */
  public static Cluster start(
      String asked,
      Image own,
      Function<String, ContainerSpec> spec,
      Function<Containers, Service> service,
      Time time)
      throws ClusterFailed {
    return start(asked, own, spec, service, time, StartProgress.NONE);
  }

  /**
   * Starts the nodes and waits for a leader.
   *
   * @param asked image that the user chose instead of the system's own, or empty
   * @param own the system's own image
   * @param spec creates the spec from the image's name
   * @param service creates the service from the started nodes, which may not serve yet
   */
  public static Cluster start(
      String asked,
      Image own,
      Function<String, ContainerSpec> spec,
      Function<Containers, Service> service,
      Time time,
      StartProgress progress)
      throws ClusterFailed {
    Engine engine = Engine.connect();
    Containers containers = null;
    Service talking = null;
    try {
      String image = asked.isEmpty() ? own.ensure(engine) : present(engine, asked);
      containers = Containers.start(engine, spec.apply(image), time, progress);
      talking = service.apply(containers);
      progress.at("waiting for a leader", "");
      ClusterReadiness.await(containers, talking);
      containers.beginCountingWrites();
      talking.proveReady();
      return new ContainerCluster(engine, containers, talking);
    } catch (FaultNotInjected e) {
      remove(talking, containers, engine);
      throw new ClusterFailed("a fault of this run is not available: " + e.getMessage(), e);
    } catch (ClusterFailed | RuntimeException e) {
      remove(talking, containers, engine);
      throw e;
    }
  }

  private static void remove(
      @Nullable Service service, @Nullable Containers containers, Engine engine) {
    if (service != null) {
      service.close();
    }
    if (containers != null) {
      containers.remove();
    }
    engine.close();
  }

  /** Checks the image before anything is created. */
  private static String present(Engine engine, String image) throws ClusterFailed {
    if (Images.id(engine, image).isEmpty()) {
      throw new ClusterFailed(
          "Docker has no image %s: pull it (docker pull %s) or drop --image"
              .formatted(image, image));
    }
    return image;
  }

  @Override
  public List<Node> nodes() {
    return containers.nodes();
  }

  @Override
  public List<String> deaths() {
    return containers.deaths();
  }

  @Override
  public List<String> remarks() {
    return service.remarks();
  }

  @Override
  public boolean isExtinct() {
    return exits.areAllGone();
  }

  @Override
  public Optional<String> overload() {
    return containers.load().filter(MachineLoad::isHeavy).map(MachineLoad::toString);
  }

  @Override
  public Network network() {
    return containers.network();
  }

  @Override
  public Client open(int process) {
    return service.open(process);
  }

  @Override
  public Optional<String> leader() {
    return primaries().stream().findFirst();
  }

  @Override
  public Duration takeover() {
    return service.takeover();
  }

  @Override
  public List<String> primaries() {
    return service.primaries();
  }

  @Override
  public boolean answersWhoLeads() {
    return service.answersWhoLeads();
  }

  @Override
  public Map<Capability, String> lacks() {
    return lacks;
  }

  @Override
  public Optional<Members> members() {
    return service.members(this);
  }

  @Override
  public Optional<CustomFaults> customFaults() {
    return service.customFaults();
  }

  @Override
  public Optional<NodeVersions> versions() {
    return service.versions();
  }

  @Override
  public Map<String, String> description() {
    Map<String, String> description = containers.description();
    description.putAll(service.description());
    versions().ifPresent(it -> description.put("versions", it.describe(nodes())));
    return description;
  }

  @Override
  public void collectLogs(Path folder) throws IOException {
    containers.collectLogs(folder);
    service.collectClientOutput(folder);
  }

  @Override
  public List<String> howToReach() {
    return containers.howToReach();
  }

  @Override
  public void close() {
    exits.close();
    service.close();
    containers.close();
    engine.close();
  }
}
