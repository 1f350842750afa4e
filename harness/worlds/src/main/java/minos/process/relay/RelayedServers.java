package minos.process.relay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Network;
import minos.cluster.StartProgress;
import minos.cluster.StoredFiles;
import minos.cluster.SystemUnderTest.Setup;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.ServerPort;
import minos.host.cluster.Servers;
import minos.host.disk.DataFolderFiles;
import minos.host.syscall.ProcessSupervisor;
import minos.local.Folders;
import minos.local.FreePorts;
import minos.local.MachineLoad;
import minos.local.ProcFolder;
import minos.process.ClusterPrograms;
import minos.process.ProtocolViolations;
import minos.process.RunningProgram;
import minos.process.message.MessageLog;
import minos.sighting.SightingLog;
import minos.time.Time;

/** Unmodified servers that run as local processes, with a TCP relay between them. */
public final class RelayedServers extends ClusterPrograms implements Servers {
  private static final int IP_OCTET_VALUES = 250;
  private static final int PORT_TRIES = 100;

  /**
   * Counts the clusters that this process has started, so that concurrent clusters get different
   * addresses.
   */
  private static final AtomicInteger CLUSTER_COUNT = new AtomicInteger();

  private final Map<String, ServerLocation> locationsByNode = new LinkedHashMap<>();
  private final Setup setup;

  private final TcpRelay relay;
  private final MessageLog messageLog;
  private final RelayedMessageLog relayLog;
  private final Function<String, ServerPlan> plans;
  private final ServerSupervisors supervisors;
  private final Set<String> launched = ConcurrentHashMap.newKeySet();
  private final boolean usesRelayPorts;

  /** This cluster's index within the Minos process. */
  private final int clusterNumber = CLUSTER_COUNT.getAndIncrement() % IP_OCTET_VALUES;

  /** How much longer than usual a start may take on this machine. */
  private final Duration extraStartTime =
      MachineLoad.local().map(MachineLoad::extraStartTime).orElse(Duration.ZERO);

  private RelayedServers(
      Setup setup,
      Supervision supervision,
      Path folder,
      Time time,
      Function<String, ServerPlan> plans)
      throws IOException {
    super(setup.nodes(), setup.logs(), folder, time);
    this.setup = setup;
    this.plans = plans;
    this.usesRelayPorts = setup.nodes().stream().map(plans).anyMatch(ServerPlan::usesRelayPorts);
    try {
      for (String node : setup.nodes()) {
        locationsByNode.put(node, allocateLocation(node, folder, plans.apply(node).ports()));
      }
      this.supervisors =
          new ServerSupervisors(setup, supervision, folder, locations(), plans, this::redirect);
    } catch (IOException e) {
      super.close();
      throw e;
    }
    setup
        .nodes()
        .forEach(node -> supervisors.fileSupervisor(node).ifPresent(it -> supervise(node, it)));
    this.messageLog = new MessageLog(folder);
    this.relayLog = new RelayedMessageLog(messageLog, time, setup.nodes(), supervisors.sightings);
    this.relay =
        new TcpRelay(
            time,
            setup.nodes(),
            setup.deployment().latency(),
            setup.seed(),
            new ConnectionOwners(this::pidsByNode),
            relayLog);
  }

  @Override
  protected RunningProgram launch(String node, ProtocolViolations violations) throws IOException {
    ServerLocation location = Objects.requireNonNull(locationsByNode.get(node));
    boolean isRestart = !launched.add(node);
    boolean wasWiped = isRestart && Folders.children(location.dataFolder()).isEmpty();
    return new ServerProgram(
        location,
        supervisors.prepareLaunch(node, plans.apply(node).launch().prepare(location, locations())),
        startTimeoutOf(node),
        time,
        outputFiles,
        () -> {
          relay.ports().refreshLinksTo(node);
          // Treat the initialization of a wiped disk as durable, as at cluster startup.
          if (wasWiped) {
            supervisors.syncAll(node);
          }
        });
  }

  @Override
  protected StoredFiles files(String node) throws FaultNotInjected {
    ServerLocation location = Objects.requireNonNull(locationsByNode.get(node));
    supervisors.fileSupervisor(node).ifPresent(ProcessSupervisor::expectExternalChanges);
    return DataFolderFiles.of(
        location.dataFolder(), plans.apply(node).fileKindMatcher().apply(location));
  }

  @Override
  protected Duration startTimeoutOf(String node) {
    return plans.apply(node).startTimeout().plus(extraStartTime);
  }

  @Override
  protected boolean shouldRestart(String node) {
    return plans.apply(node).shouldRestart();
  }

  private ServerLocation allocateLocation(String node, Path folder, List<ServerPort> ports)
      throws IOException {
    int nodeNumber = setup.nodes().indexOf(node) + 1;
    Map<String, Integer> portNumbers = choosePorts(nodeNumber, ports);
    Map<String, Integer> relayPorts = new LinkedHashMap<>();
    for (ServerPort port : ports) {
      relayPorts.put(port.name(), FreePorts.allocate());
    }
    // Only Linux (detected by /proc) offers all addresses of 127.0.0.0/8 without configuration.
    long processOctet = 1 + ProcessHandle.current().pid() % IP_OCTET_VALUES;
    String address =
        ProcFolder.exists()
            ? "127." + clusterNumber + "." + processOctet + "." + nodeNumber
            : ServerLocation.LOCALHOST;
    Path data = Files.createDirectory(folder.resolve(node + ".data"));

    return new ServerLocation(
        node, nodeNumber, address, data, portNumbers, relayPorts, ServerPort.optionalNames(ports));
  }

  /** Chooses a server's ports. Retries if a derived port (base + offset) is in use. */
  private static Map<String, Integer> choosePorts(int nodeNumber, List<ServerPort> ports)
      throws IOException {
    for (int tries = 0; tries < PORT_TRIES; tries++) {
      Map<String, Integer> portNumbers = new LinkedHashMap<>();
      boolean areDerivedPortsFree = true;
      for (ServerPort port : ports) {
        OptionalInt prescribedPort = port.numberOnNode(nodeNumber, portNumbers);
        boolean isDerived = portNumbers.containsKey(port.base());
        if (isDerived) {
          areDerivedPortsFree &= FreePorts.reserve(prescribedPort.orElseThrow());
        }
        portNumbers.put(
            port.name(),
            prescribedPort.isPresent() ? prescribedPort.getAsInt() : FreePorts.allocate());
      }
      if (areDerivedPortsFree) {
        return portNumbers;
      }
    }
    throw new IOException("a port derived from another port is in use or out of range");
  }

  /** Why network faults between servers are not available on this machine; empty if they are. */
  public static Optional<String> whyUnsupported() {
    return ConnectionOwners.isSupported()
        ? Optional.empty()
        : Optional.of("Minos needs /proc or lsof to find the owners of connections");
  }

  /**
   * Allocates ports and folders, and opens the relay; starts no server.
   *
   * @param plans returns the plan of a node
   */
  public static RelayedServers create(
      Setup setup, Supervision supervision, Time time, Function<String, ServerPlan> plans)
      throws ClusterFailed {
    RelayedServers servers;
    try {
      servers = new RelayedServers(setup, supervision, createFolder(), time, plans);
    } catch (IOException e) {
      throw new ClusterFailed(
          "cannot allocate ports or folders for the servers: " + e.getMessage(), e);
    }
    try {
      servers.openLinks();
      return servers;
    } catch (IOException e) {
      servers.close();
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  /** Returns when the servers accept connections. */
  @Override
  public void start(List<String> nodes, StartProgress progress) throws ClusterFailed {
    start(nodes);
  }

  public List<ServerLocation> locations() {
    return List.copyOf(locationsByNode.values());
  }

  private void openLinks() throws IOException {
    for (ServerLocation location : locationsByNode.values()) {
      for (Map.Entry<String, Integer> link : location.relayPorts().entrySet()) {
        int serverPort = location.ports().getOrDefault(link.getKey(), 0);
        relay.ports().openLink(link.getValue(), location, serverPort);
      }
    }
    if (usesRelayPorts) {
      relay.ports().startMirroringListeningState();
    }
  }

  /** The relay port to which a server's outgoing connection is redirected, if any. */
  private OptionalInt redirect(ServerLocation caller, InetSocketAddress target) {
    String address = target.getAddress().getHostAddress();
    boolean mayBePeerOnLocalhost =
        address.equals(ServerLocation.LOCALHOST) && !caller.ports().containsValue(target.getPort());
    for (ServerLocation server : locationsByNode.values()) {
      boolean isTarget =
          (mayBePeerOnLocalhost || server.address().equals(address))
              && server.ports().containsValue(target.getPort());
      if (server.relayPorts().containsValue(target.getPort())) {
        // No redirect is needed, but a relay port listens only while its server does. Bring the
        // port up to date before the connection arrives.
        relay.ports().refreshLinksTo(server.node());
      } else if (isTarget && !server.equals(caller)) {
        return OptionalInt.of(relay.portForRedirect(caller.node(), server, target));
      }
    }
    return OptionalInt.empty();
  }

  /** Marks everything written during setup as durable, as if an operator had called sync. */
  @Override
  public void onStoreReady(Predicate<String> shouldRestart) {
    supervisors.syncAll();
  }

  @Override
  public Map<Capability, String> lacks() {
    return supervisors.unavailableReasons();
  }

  /** The level of system call interception for retrying a failed start; empty if none helps. */
  public Optional<Supervision> fallbackSupervision(ClusterFailed failure) {
    return supervisors.fallbackSupervision(failure);
  }

  @Override
  public Optional<SightingLog> sightingLog() {
    return Optional.of(supervisors.sightings);
  }

  @Override
  public Network network() {
    return relay;
  }

  @Override
  public Map<String, String> description() {
    String addresses =
        locationsByNode.values().stream()
            .map(it -> it.node() + "=" + it.addressFor(it.ports().keySet()) + " " + it.ports())
            .collect(Collectors.joining(", "));
    Map<String, String> description = new TreeMap<>();
    description.put("program", String.join(" ", setup.deployment().program()));
    description.put("addresses", addresses);

    description.put("network", "relay of Minos between the servers");
    MachineLoad.local().ifPresent(load -> description.put("machine", load.toString()));
    return description;
  }

  @Override
  public Optional<MachineLoad> machineLoad() {
    return MachineLoad.local();
  }

  /** The files that the servers leave behind: core dumps and data folders. */
  @Override
  public Map<String, Path> remains() {
    Map<String, Path> paths = new TreeMap<>(coreDumps());
    locationsByNode.forEach((node, location) -> paths.put(node, location.dataFolder()));
    return paths;
  }

  @Override
  public void collectLogs(Path target) throws IOException {
    relayLog.close();
    Files.createDirectories(target);
    messageLog.copyTo(target);
    copyOutput(target);
    for (ServerLocation location : locationsByNode.values()) {
      ServerLogCollector.copy(
          plans.apply(location.node()).logs().apply(location), target.resolve(location.node()));
    }
  }

  @Override
  public void close() {
    killAll();
    supervisors.close();
    relay.close();
    relayLog.close();
    super.close();
  }
}
