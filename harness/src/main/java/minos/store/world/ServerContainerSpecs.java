package minos.store.world;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.cluster.Capability;
import minos.cluster.SystemUnderTest.Setup;
import minos.docker.ContainerSettings;
import minos.docker.ContainerSpec;
import minos.docker.ContainerSpec.NodeSpec;
import minos.docker.Containers;
import minos.docker.image.ImageDefaults;
import minos.host.cluster.FileGlob;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.ServerPort;
import minos.store.compose.ComposeContainer;
import minos.store.compose.ComposeService;
import minos.store.description.StoreDescription;
import minos.store.description.StoreVersion;
import minos.store.request.TextTemplate;

/** Creates the specifications of the containers for the servers of a described store. */
record ServerContainerSpecs(StoreDescription store, Setup setup) {
  private static final String USUAL_DATA = "/data";
  private static final int FIRST_PORT = 7001;
  private static final int DISK_MEGABYTES = 512;

  ContainerSpec spec(VersionImages images) {
    return new ContainerSpec(
        setup.run(),
        store.image().orElseThrow().name(),
        setup.nodes().stream().map(node -> container(node, initial(node), images)).toList(),
        setup.keep(),
        false);
  }

  /** The servers, with the names by which they reach each other. */
  List<ServerLocation> locations(VersionImages images) {
    return setup.nodes().stream().map(node -> location(node, images.of(initial(node)))).toList();
  }

  private ServerLocation location(String node, ImageDefaults image) {
    return location(node, node, ports(node), data(node, image).getFirst());
  }

  private StoreVersion initial(String node) {
    return store.versions().initial(setup.nodes().indexOf(node) + 1);
  }

  /** The versions that the run needs: all of them for upgrades, otherwise one. */
  List<StoreVersion> versions() {
    return setup.needsAny(Capability.UPGRADE)
        ? store.versions().all()
        : setup.nodes().stream().map(this::initial).distinct().toList();
  }

  /** The specification of the container for a node in one version. */
  NodeSpec container(String node, StoreVersion version, VersionImages images) {
    ImageDefaults image = images.of(version);
    ServerLocation server = location(node, image);
    List<ServerLocation> all = locations(images);
    var command = version.server().commandInContainer(server, all);
    List<String> arguments = version.server().arguments(server, all);
    Optional<ComposeContainer> composed =
        service(server.node()).map(service -> new ComposeContainer(service, image));
    Map<String, String> environment = new TreeMap<>();
    composed.ifPresent(it -> environment.putAll(it.service().program().environment()));
    environment.putAll(command.environment());
    List<String> data = data(node, image);
    ContainerSettings settings =
        composed
            .map(it -> it.settings(data))
            .orElse(ContainerSettings.NONE)
            .withMoreData(data.subList(1, data.size()));
    NodeSpec container =
        new NodeSpec(
                server.node(),
                words(composed, image.withArguments(arguments), command.words()),
                environment,
                List.copyOf(server.ports().values()),
                server.data().toString(),
                version.server().logs(server).stream().map(FileGlob::text).toList(),
                version.server().files().layout(server)::test,
                0)
            .with(
                (setup.needsAny(Capability.CLOCK_WALL, Capability.CLOCK_RATE)
                        ? settings.withClocks()
                        : settings)
                    .withImage(version.image().orElseThrow().name()));
    return setup.needsAny(
            Capability.POWER_LOSS,
            Capability.TORN_WRITES,
            Capability.DISK_TROUBLE,
            Capability.DISK_SLOW)
        ? container.onOwnDisk(DISK_MEGABYTES)
        : container;
  }

  /**
   * The command of a container: that of the compose file, else that of the image, else that of the
   * description.
   */
  private static List<String> words(
      Optional<ComposeContainer> composed, ImageDefaults image, List<String> described) {
    return composed
        .filter(ComposeContainer::hasOwnCommand)
        .map(ComposeContainer::command)
        .orElse(image.startsServer() ? image.command() : described);
  }

  /** The service of the compose file that a node runs; empty if there is no such file. */
  Optional<ComposeService> service(String node) {
    return store.compose().services().isEmpty()
        ? Optional.empty()
        : Optional.of(store.compose().services().get(setup.nodes().indexOf(node)));
  }

  /** The folders that disk faults strike; the first one is {@code {data}}. */
  private List<String> data(String node, ImageDefaults image) {
    List<String> volumes =
        service(node)
            .map(service -> new ComposeContainer(service, image).volumes())
            .orElse(image.volumes());
    if (!store.server().files().data().isEmpty()) {
      return store.server().files().data();
    }
    // An image may name one folder twice, as /data and /data/, which the engine refuses.
    return volumes.isEmpty()
        ? List.of(USUAL_DATA)
        : volumes.stream().map(folder -> Path.of(folder).toString()).distinct().toList();
  }

  /** Why the clocks of the servers cannot be changed; empty if they can, or if that is unknown. */
  static Optional<String> clockObstacle(StoreDescription store) {
    List<String> command =
        store.server().program().command().stream().map(TextTemplate::text).toList();
    return store.image().flatMap(image -> Containers.clockObstacle(image.name(), command));
  }

  /**
   * The ports of a node by name; all nodes may have the same ones, since each container has its own
   * network.
   */
  private Map<String, Integer> ports(String node) {
    Map<String, Integer> ports = new LinkedHashMap<>();
    int next = FIRST_PORT;
    for (ServerPort port : store.server().ports()) {
      int number = port.number().orElse(next);
      ports.put(port.name(), service(node).map(it -> samePort(number, it)).orElse(number));
      next++;
    }
    return ports;
  }

  /**
   * Returns the port of this service that corresponds to a port of the first service, which the
   * description names.
   */
  private int samePort(int port, ComposeService service) {
    int place = store.compose().services().getFirst().network().ports().indexOf(port);
    List<Integer> own = service.network().ports();
    return place >= 0 && place < own.size() ? own.get(place) : port;
  }

  private ServerLocation location(
      String node, String address, Map<String, Integer> ports, String data) {
    Set<String> optional =
        store.server().ports().stream()
            .filter(ServerPort::optional)
            .map(ServerPort::name)
            .collect(Collectors.toSet());
    return new ServerLocation(
        node, setup.nodes().indexOf(node) + 1, address, Path.of(data), ports, ports, optional);
  }

  /** The servers, with the addresses at which this machine reaches them. */
  List<ServerLocation> fromHere(Containers containers) {
    List<ServerLocation> servers = new ArrayList<>();
    for (String node : setup.nodes()) {
      Map<String, Integer> ports = new LinkedHashMap<>();
      String address = node;
      for (Map.Entry<String, Integer> port : ports(node).entrySet()) {
        InetSocketAddress reached = containers.address(node, port.getValue());
        ports.put(port.getKey(), reached.getPort());
        address = reached.getAddress().getHostAddress();
      }
      servers.add(location(node, address, ports, "/"));
    }
    return servers;
  }
}
