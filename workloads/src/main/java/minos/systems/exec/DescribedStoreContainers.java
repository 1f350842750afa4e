package minos.systems.exec;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.cluster.Capability;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.CustomFaults;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.cluster.NodeVersions;
import minos.cluster.SystemUnderTest.Setup;
import minos.docker.ContainerCluster;
import minos.docker.Containers;
import minos.docker.Engine;
import minos.docker.ToolsImage;
import minos.process.ClientPrograms;
import minos.process.ServerLocation;
import minos.systems.compose.ComposeService;
import minos.time.Polling;
import minos.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The servers of a described store in containers. */
final class DescribedStoreContainers implements ContainerCluster.Service {
  private static final Logger LOG = LoggerFactory.getLogger(DescribedStoreContainers.class);

  /**
   * The maximum time for which requests are sent while the clock faults are verified; the
   * verification takes less.
   */
  private static final Duration PROOF_LIMIT = Duration.ofMinutes(1);

  /** Matches error messages about a server rather than about the container engine. */
  private static final Pattern NODE_FAILED = Pattern.compile("(a node exited .*: )?n\\d+ ");

  private static final Duration HEALTH_LIMIT = Duration.ofSeconds(5);

  private final StoreDescription store;
  private final ServerContainerSpecs layout;
  private final Containers containers;
  private final List<ServerLocation> servers;

  /** The same servers under the names by which they reach one another. */
  private final List<ServerLocation> inside;

  private final DescribedStoreServers requests;
  private final CustomFaults faults;
  private final RunningVersions versions;

  private DescribedStoreContainers(
      ServerContainerSpecs layout,
      VersionImages images,
      Containers containers,
      Optional<ClientPrograms> programs,
      Time time) {
    this.store = layout.store();
    this.layout = layout;
    this.containers = containers;
    this.servers = layout.fromHere(containers);
    this.inside = layout.locations(images);
    this.requests = new DescribedStoreServers(store, servers, inside, programs, time);
    this.faults =
        new FaultCommandInjector(
            store.faults(), new ContainerShell(containers::runInside, inside, requests.shell()));
    this.versions =
        new RunningVersions(
            store.versions(),
            servers,
            this::serves,
            (node, version) -> containers.replace(layout.container(node, version, images)));
    requests.watchLeaders(containers.nodes(), this::ask);
  }

  /**
   * @param reached receives the servers at the addresses at which this machine reaches them
   */
  static Cluster start(
      StoreDescription store,
      Optional<ClientPrograms> programs,
      Setup setup,
      Time time,
      Consumer<List<ServerLocation>> reached)
      throws ClusterFailed {
    String asked = setup.deployment().image();
    ServerContainerSpecs layout =
        new ServerContainerSpecs(asked.isEmpty() ? store : store.inImage(asked), setup);
    AtomicReference<VersionImages> images = new AtomicReference<>();
    try {
      return ContainerCluster.start(
          "",
          engine -> images(layout, engine, images),
          id -> layout.spec(images.get()),
          containers -> {
            DescribedStoreContainers started =
                new DescribedStoreContainers(layout, images.get(), containers, programs, time);
            reached.accept(started.servers);
            return started;
          },
          time,
          setup.progress());
    } catch (ClusterFailed e) {
      String message = String.valueOf(e.getMessage());
      throw NODE_FAILED.matcher(message).lookingAt()
          ? new ClusterFailed(place(store) + ": " + message, e)
          : e;
    }
  }

  /** The file and the line that define what a server runs, for messages. */
  private static String place(StoreDescription store) {
    return store.server().command().isEmpty()
        ? store.image().orElseThrow().place()
        : store.place("command");
  }

  private static String images(
      ServerContainerSpecs layout, Engine engine, AtomicReference<VersionImages> images)
      throws ClusterFailed {
    StoreDescription store = layout.store();
    ToolsImage.ensure(engine, line -> LOG.info("{}", line));
    Set<String> ignored = new TreeSet<>();
    store.services().forEach(service -> ignored.addAll(service.ignored()));
    if (!ignored.isEmpty()) {
      String file = store.services().getFirst().file();
      layout.setup().progress().at(file + ": starting without " + String.join(", ", ignored), "");
    }
    images.set(VersionImages.ensure(layout.versions(), engine, layout.setup().progress()));
    StoreImage image = store.image().orElseThrow();
    if (store.server().command().isEmpty()
        && store.services().isEmpty()
        && !images.get().of(store.versions().initial(1)).startsServer()) {
      throw new ClusterFailed(image.place() + ": the image starts no server; add 'command'");
    }
    return image.name();
  }

  /**
   * Verifies the clock faults; sends requests meanwhile, because some servers read their clocks
   * only then.
   */
  @Override
  public Map<Capability, String> lacks() {
    if (!layout.setsClocks()) {
      return Map.of();
    }
    AtomicBoolean proven = new AtomicBoolean();
    Thread ignored = Thread.ofVirtual().start(() -> sendRequestsUntil(proven));
    try {
      containers.proveClocks();
      return Map.of();
    } catch (FaultNotInjected e) {
      String why = String.valueOf(e.getMessage());
      return ContainerFaultLimitations.OF_CLOCK.stream()
          .collect(Collectors.toMap(Function.identity(), fault -> why));
    } finally {
      proven.set(true);
    }
  }

  private void sendRequestsUntil(AtomicBoolean proven) {
    boolean ignored =
        Polling.until(
            PROOF_LIMIT,
            () -> {
              servers.forEach(requests::sendAnyRequest);
              return proven.get();
            });
  }

  @Override
  public Optional<CustomFaults> customFaults() {
    return Optional.of(faults);
  }

  @Override
  public Optional<Members> members(Cluster cluster) {
    return requests.members();
  }

  @Override
  public Optional<NodeVersions> versions() {
    return store.versions().areSeveral() ? Optional.of(versions) : Optional.empty();
  }

  @Override
  public List<String> primaries() {
    return requests.primaries();
  }

  @Override
  public boolean restarts() {
    return store.server().restarts();
  }

  @Override
  public boolean answersWhoLeads() {
    return store.leads().isPresent();
  }

  /**
   * Sends a request to a server, from inside its container if a partition separates the server from
   * its clients and thus from Minos.
   */
  private RequestResult ask(RequestDescription call, ServerLocation server) {
    return call.request() instanceof RequestTemplate.Http request
            && containers.keepsClientsFrom(server.node())
        ? new RequestFromContainer(containers, request).ask(inside.get(servers.indexOf(server)))
        : requests.ask(call, server);
  }

  /** Whether all servers are ready; clients use each of them. */
  @Override
  public boolean isReady() {
    return servers.stream().allMatch(this::serves)
        && (store.leads().isEmpty() || !requests.primaries().isEmpty());
  }

  @Override
  public String whyNotReady() {
    for (ServerLocation server : servers) {
      List<String> silent = server.silentPorts();
      if (!silent.isEmpty()) {
        return isLocal(inside.get(servers.indexOf(server)))
            ? "%s: %s listens only at 127.0.0.1, which no other container reaches; let the server listen on 0.0.0.0 or {address}"
                .formatted(place(store), server.node())
            : "%s: nothing in %s listens on port %s; correct the port"
                .formatted(store.place("ports"), server.node(), silent.getFirst());
      }
      if (!serves(server)) {
        return "%s: %s accepts connections, but the request 'ready' does not succeed"
            .formatted(store.place("ready"), server.node());
      }
    }
    return store.place("leads") + ": the request 'leads' succeeds on no server";
  }

  /**
   * Whether a server accepts connections only from its own container. Process 1 of the container is
   * asked, since the script itself may have no place in its /proc.
   */
  private boolean isLocal(ServerLocation server) {
    try {
      String sockets = containers.run(server.node(), "cat /proc/1/net/tcp*");
      return server.ports().values().stream()
          .map("0100007F:%04X 0+:0000 0A"::formatted)
          .anyMatch(listens -> Pattern.compile(listens).matcher(sockets).find());
    } catch (FaultNotInjected e) {
      return false;
    }
  }

  private boolean isHealthy(ServerLocation server, List<String> check) {
    return containers
        .runInside(server.node(), HEALTH_LIMIT, check.toArray(String[]::new))
        .succeeded();
  }

  /**
   * Whether a server is ready; without a request {@code ready}, the health check of its compose
   * file must succeed.
   */
  private boolean serves(ServerLocation server) {
    List<String> check =
        layout.service(server.node()).map(ComposeService::healthCheck).orElse(List.of());
    return requests.serves(server)
        && (store.ready().isPresent() || check.isEmpty() || isHealthy(server, check));
  }

  @Override
  public Client open(int process) {
    return requests.open(process);
  }

  @Override
  public Map<String, String> description() {
    return Map.of("store", store.text());
  }

  @Override
  public List<String> remarks() {
    return store.otherServices().isEmpty()
        ? List.of()
        : List.of(
            "%s: these services were not started, so the store was tested without them: %s; 'nodes' selects services"
                .formatted(
                    store.services().getFirst().file(), String.join(", ", store.otherServices())));
  }

  @Override
  public Duration takeover() {
    return store.takeover();
  }

  @Override
  public Duration startLimit() {
    return store.server().startLimit();
  }

  @Override
  public void collectClientOutput(Path folder) throws IOException {
    requests.collectClientOutput(folder);
  }

  @Override
  public void close() {
    requests.close();
  }
}
