package minos.store.world;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.cluster.SystemUnderTest.Setup;
import minos.docker.ContainerSettings;
import minos.docker.ContainerSpec;
import minos.docker.ContainerSpec.NodeSpec;
import minos.docker.Containers;
import minos.docker.image.ImageDefaults;
import minos.docker.image.ImageProgram;
import minos.docker.node.ContainerLayout;
import minos.host.ServerFile;
import minos.host.cluster.FileGlob;
import minos.host.cluster.ServerLocation;
import minos.store.compose.ComposeContainer;
import minos.store.compose.ComposeService;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.RoleDescription;
import minos.store.description.ServerDescription;
import minos.store.description.StoreDescription;
import minos.store.description.StoreVersion;
import minos.store.request.PlaceholderValues;
import minos.store.request.TextTemplate;

/** Builds the container specs for a store's servers. */
record ServerContainerSpecs(StoreDescription store, Setup setup, VersionImages images) {
  private static final String DEFAULT_DATA_FOLDER = "/data";
  static final int FIRST_PORT = 7001;
  private static final int DISK_MEGABYTES = 512;

  ContainerLayout layout() {
    Map<String, String> fixedAddresses = new TreeMap<>();
    for (String node : setup.nodes()) {
      service(node)
          .flatMap(it -> it.network().address())
          .ifPresent(address -> fixedAddresses.put(node, address));
    }
    String firstNode = store.mainRole().nodes().getFirst();
    return new ContainerLayout(
        new ContainerSpec(
            setup.run(),
            images.image(firstNode, initialVersion(firstNode)).name(),
            setup.nodes().stream()
                .map(node -> container(node, initialVersion(node), /* addresses= */ Map.of()))
                .toList(),
            setup.keep(),
            /* hasTools= */ false),
        fixedAddresses,
        (node, addresses) -> container(node.name(), initialVersion(node.name()), addresses));
  }

  /**
   * The servers, with the names by which they reach each other.
   *
   * @param addresses the IP address of each node; empty while they are unknown
   */
  List<ServerLocation> locations(Map<String, String> addresses) {
    return setup.nodes().stream()
        .map(node -> location(node, initialVersion(node), addresses))
        .toList();
  }

  private ServerLocation location(
      String node, StoreVersion version, Map<String, String> addresses) {
    return location(node, dataFolders(node, images.defaultsOf(node, version)).getFirst())
        .withIp(addresses.getOrDefault(node, node));
  }

  private StoreVersion initialVersion(String node) {
    return store.roleOf(node).initialVersion(node);
  }

  /** The container for a node in one version. */
  NodeSpec container(String node, StoreVersion version, Map<String, String> addresses) {
    ImageDefaults image = images.defaultsOf(node, version);
    ServerDescription description = version.server();
    ServerLocation location = location(node, version, addresses);
    List<ServerLocation> allServers =
        locations(addresses).stream()
            .map(each -> each.node().equals(node) ? location : each)
            .toList();
    PlaceholderValues values =
        new ClusterPlaceholders(store, allServers, allServers).valuesForServer(node);
    Optional<ComposeContainer> composeContainer =
        service(node).map(service -> new ComposeContainer(service, image));
    Map<String, String> environment = new TreeMap<>();
    composeContainer.ifPresent(it -> environment.putAll(it.service().program().environment()));
    environment.putAll(description.environment(values));
    List<String> dataPaths = dataFolders(node, image);
    List<ServerFile> files =
        new ArrayList<>(composeContainer.map(it -> it.filesToCopy(dataPaths)).orElse(List.of()));
    description
        .files()
        .templates()
        .forEach(it -> files.add(it.file(location.dataFolder(), values)));

    // Do not intercept system calls with --keep: the servers would outlive Minos, and their writes
    // would then fail.
    boolean interceptsSystemCalls =
        needsFaultSupport(node, Capability.SYSTEM_CALLS) && !setup.keep();

    boolean hasOwnDisk =
        interceptsSystemCalls
            || needsFaultSupport(
                node,
                Capability.POWER_LOSS,
                Capability.TORN_WRITES,
                Capability.DISK_TROUBLE,
                Capability.DISK_SLOW);
    return new NodeSpec(
        node,
        description.withPrepareScript(
            command(composeContainer, image, description, values), values, hasOwnDisk),
        environment,
        List.copyOf(location.ports().values()),
        location.dataFolder().toString(),
        description.logs(location).stream().map(FileGlob::text).toList(),
        description.files().kindMatcher(location),
        hasOwnDisk ? DISK_MEGABYTES : 0,
        settings(node, version, interceptsSystemCalls, files));
  }

  private ContainerSettings settings(
      String node, StoreVersion version, boolean interceptsSystemCalls, List<ServerFile> files) {
    String imageName = images.image(node, version).name();
    ImageDefaults image = images.defaultsOf(node, version);
    List<String> dataPaths = dataFolders(node, image);
    Optional<ComposeService> service = service(node);
    boolean loadsFaketime =
        needsFaultSupport(node, Capability.CLOCK_WALL, Capability.CLOCK_RATE)
            && whyNoClockFaults(imageName, version.server()).isEmpty();
    return new ContainerSettings(
        loadsFaketime,
        interceptsSystemCalls,
        service.map(it -> it.network().hostNames()).orElse(List.of()),
        service
            .map(it -> new ComposeContainer(it, image).readOnlyMounts(dataPaths, files))
            .orElse(Map.of()),
        files,
        service.flatMap(it -> it.program().user()).orElse(""),
        service.flatMap(it -> it.program().workingFolder()).orElse(""),
        imageName,
        dataPaths.subList(1, dataPaths.size()));
  }

  private boolean needsFaultSupport(String node, Capability... capabilities) {
    return store.roleOf(node).nodeRole().isFaultTarget() && setup.needsAny(capabilities);
  }

  /**
   * Chooses a container's command. Takes the first that is defined: by the role, by the compose
   * file, by the image, or by the description's top-level {@code command}.
   */
  private List<String> command(
      Optional<ComposeContainer> composeContainer,
      ImageDefaults image,
      ServerDescription description,
      PlaceholderValues values) {
    if (store.hasNamedRoles() && !description.program().command().isEmpty()) {
      return description.argv(values);
    }
    List<String> arguments = values.fillArgv(description.program().arguments());
    if (composeContainer.isPresent() && composeContainer.get().hasOwnCommand()) {
      return Stream.concat(composeContainer.get().command().stream(), arguments.stream()).toList();
    }
    return image.startsServer()
        ? image.withArguments(arguments).command()
        : description.argv(values);
  }

  private Optional<ComposeService> service(String node) {
    return store.roleOf(node).service(node);
  }

  /** The folders that disk faults affect; the first one fills the placeholder {@code {data}}. */
  private List<String> dataFolders(String node, ImageDefaults image) {
    List<String> configuredFolders = store.roleOf(node).server().files().dataFolders();
    if (!configuredFolders.isEmpty()) {
      return configuredFolders;
    }
    List<String> volumes =
        service(node)
            .map(service -> new ComposeContainer(service, image).volumes())
            .orElse(image.volumes());
    // An image may name one folder twice, as /data and /data/, which the engine refuses.
    return volumes.isEmpty()
        ? List.of(DEFAULT_DATA_FOLDER)
        : volumes.stream().map(folder -> Path.of(folder).toString()).distinct().toList();
  }

  /** Why the clocks of the servers cannot be changed; empty if they can, or if that is unknown. */
  static Optional<String> whyNoClockFaults(StoreDescription store) {
    String firstNode = ""; // A role treats any unknown name as its first node.
    return store.faultTargetRoles().stream()
        .flatMap(role ->
            role
                .image(firstNode, role.versions().initialVersionOf(/* number= */ 1), store.name())
                .flatMap(image -> whyNoClockFaults(image.name(), role.server()))
                .stream())
        .findFirst();
  }

  private static Optional<String> whyNoClockFaults(String image, ServerDescription server) {
    return ImageProgram.whyNoClockFaults(
        image, server.program().command().stream().map(TextTemplate::text).toList());
  }

  /**
   * A node's ports by name. Nodes may use the same numbers, since each container has its own
   * network.
   */
  private Map<String, Integer> ports(String node) {
    RoleDescription role = store.roleOf(node);
    Map<String, Integer> ports = role.portNumbers(node, FIRST_PORT);
    service(node)
        .ifPresent(nodeService ->
            ports.replaceAll((name, number) ->
                correspondingPort(number, role.composeServices().getFirst(), nodeService)));
    return ports;
  }

  /**
   * Maps the first service's nth port to another service's nth port. The description lists only the
   * first service's ports.
   */
  private static int correspondingPort(int port, ComposeService first, ComposeService service) {
    int index = first.network().ports().indexOf(port);
    List<Integer> servicePorts = service.network().ports();
    return index >= 0 && index < servicePorts.size() ? servicePorts.get(index) : port;
  }

  private ServerLocation location(String node, String dataPath) {

    return store.roleOf(node).location(node, /* address= */ node, Path.of(dataPath), ports(node));
  }

  /** The servers, with the addresses at which this machine reaches them. */
  List<ServerLocation> externalLocations(Containers containers) {
    return setup.nodes().stream()
        .map(node -> location(node, /* dataPath= */ "/").toExternal(containers::address))
        .toList();
  }
}
