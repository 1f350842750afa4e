package minos.docker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.StartProgress;
import minos.docker.NodeControl.Clocks;
import minos.docker.engine.EngineErrorExplainer;
import minos.docker.engine.LeftoverRemover;
import minos.docker.network.ContainerReachability;
import minos.docker.network.PublishedPorts;
import minos.docker.network.Subnet;
import minos.docker.node.ContainerLayout;
import minos.docker.node.ContainerNode;
import minos.docker.node.DockerObjectManager;
import minos.docker.node.NodeShell;
import minos.host.clock.ClockProbe;
import minos.host.clock.PreloadedLibraryClockProbe;
import minos.host.cluster.HostServers;
import minos.host.syscall.SyscallStatistics;
import minos.sighting.SightingLog;
import minos.time.Time;
import minos.time.WallClock;

/**
 * The containers and the network of a cluster. A node keeps its address and disk across restarts.
 * Unless the user keeps the cluster for inspection, everything is removed by {@link #close} or at
 * JVM exit.
 */
public final class Containers extends HostServers<ContainerNode> {
  private final Engine engine;
  private final ContainerReachability reachability;
  private final ContainerSpec spec;
  private final int portsPerNode;
  private final DockerObjectManager objectManager;
  private final SightingLog sightings = new SightingLog();
  private final Thread shutdownHook;

  /** Whether the engine connection is closed with the containers. */
  private boolean ownsEngine;

  private Containers(
      Engine engine,
      ContainerLayout layout,
      DockerObjectManager objectManager,
      Thread shutdownHook,
      Time time)
      throws ClusterFailed {
    super(objectManager.createAll(), time);
    this.engine = engine;
    this.reachability = ContainerReachability.of(engine);
    this.spec = layout.spec();
    this.portsPerNode = layout.portsPerNode();
    this.objectManager = objectManager;
    this.shutdownHook = shutdownHook;
    nodes.stream()
        .filter(node -> node.spec().settings().settableClocks())
        .forEach(node -> enableClockFaults(node, new PreloadedLibraryClockProbe(node.host())));
    SyscallStatistics syscallStatistics = new SyscallStatistics();
    nodes.forEach(node -> node.watchSyscalls(syscallStatistics, sightings));
  }

  @Override
  public Optional<SightingLog> sightingLog() {
    return nodes.stream().anyMatch(node -> node.systemCalls().isPresent())
        ? Optional.of(sightings)
        : Optional.empty();
  }

  /** Prepares the images of a cluster, and describes the containers to create from them. */
  public interface Preparation {
    ContainerLayout layoutIn(Engine engine) throws ClusterFailed;
  }

  /**
   * Connects to the engine and creates the containers, without starting them. Closing them also
   * closes the connection.
   */
  public static Containers create(Preparation preparation, Time time) throws ClusterFailed {
    Engine engine = Engine.connect();
    try {
      Containers containers =
          create(engine, new NodeShell(engine), preparation.layoutIn(engine), time);
      containers.ownsEngine = true;
      return containers;
    } catch (ClusterFailed | RuntimeException e) {
      engine.close();
      throw e;
    }
  }

  /**
   * Removes leftovers of killed runs, then creates the containers.
   *
   * @param engine remains open when the cluster is closed
   */
  static Containers create(Engine engine, NodeShell shell, ContainerLayout layout, Time time)
      throws ClusterFailed {
    LeftoverRemover.remove(engine);
    DockerObjectManager objectManager =
        new DockerObjectManager(engine, ContainerReachability.of(engine), shell, layout);
    Thread shutdownHook = new Thread(objectManager::removeAll, "minos-docker-exit");
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    try {
      return new Containers(engine, layout, objectManager, shutdownHook, time);
    } catch (ClusterFailed | RuntimeException e) {
      objectManager.removeAll();
      throw e;
    }
  }

  /** Starts all nodes, which may not be ready on return; removes everything if that fails. */
  public Containers startAll(StartProgress progress) throws ClusterFailed {
    try {
      start(nodes.stream().map(ContainerNode::name).toList(), progress);
      return this;
    } catch (ClusterFailed | RuntimeException e) {
      remove();
      throw e;
    }
  }

  @Override
  public void start(List<String> names, StartProgress progress) throws ClusterFailed {
    try {
      super.start(names, progress);
      for (String name : names) {
        node(name).enableDiskFaults();
      }
    } catch (ClusterFailed | FaultNotInjected e) {
      throw new ClusterFailed(EngineErrorExplainer.explain(String.valueOf(e.getMessage())), e);
    }
    if (spec.keep()) {
      removeShutdownHook();
    }
  }

  /**
   * The address of a node's port for clients on this machine, see {@link ContainerReachability}. It
   * does not change when the node restarts.
   *
   * @param port one of {@link ContainerSpec.NodeSpec#ports}
   */
  public InetSocketAddress address(String node, int port) {
    ContainerNode container = node(node);
    return reachability.isDirect()
        ? new InetSocketAddress(Subnet.inetAddress(container.host().address()), port)
        : new InetSocketAddress(
            reachability.host(),
            PublishedPorts.portFor(
                container.host().address(), portsPerNode, container.spec().ports().indexOf(port)));
  }

  /** The addresses of a port on all nodes, by node name; see {@link #address}. */
  public Map<String, InetSocketAddress> addresses(int port) {
    Map<String, InetSocketAddress> addresses = new TreeMap<>();
    nodes.forEach(node -> addresses.put(node.name(), address(node.name(), port)));
    return addresses;
  }

  /**
   * Enables the fault injection that is built into the nodes.
   *
   * @param control given a node's name, creates the object that sends it fault commands
   * @param hasFaketime whether the nodes' commands were wrapped by {@link ContainerSpec#withClocks}
   */
  public void control(Function<String, NodeControl> control, boolean hasFaketime) {
    for (ContainerNode node : nodes) {
      NodeControl nodeControl = control.apply(node.name());
      node.enableFaults(nodeControl);
      if (hasFaketime) {
        enableClockFaults(node, new SelfReportedClockProbe(nodeControl, time));
      }
    }
  }

  /**
   * Replaces the container of a node that is down, for example to run another version of its image.
   * The node keeps its address and data.
   */
  public void replace(ContainerSpec.NodeSpec next) throws FaultNotInjected {
    try {
      objectManager.replaceContainer(node(next.name()), next);
    } catch (ClusterFailed e) {
      throw new FaultNotInjected(String.valueOf(e.getMessage()), e);
    }
  }

  /** The capabilities that this cluster lacks, each with the reason. */
  @Override
  public Map<Capability, String> lacks() {
    return spec.keep()
        ? Map.of(Capability.SYSTEM_CALLS, "kept servers would outlive the system call supervisor")
        : Map.of();
  }

  /** Image, engine and addresses, for run.json. */
  @Override
  public Map<String, String> description() {
    Map<String, String> properties = new TreeMap<>();
    properties.put("image", spec.image());
    properties.put("image-id", Images.id(engine, spec.image()).orElse("unknown"));
    properties.put("engine", engine.version());
    properties.put("engine-api", engine.apiVersion());
    properties.put("engine-at", engine.endpoint().toString());
    properties.put("kernel", engine.kernel());
    nodes.forEach(node -> properties.put("address-" + node.name(), node.host().address()));
    return properties;
  }

  /**
   * Writes each node's output, across restarts, to {@code folder/<node>/container.log}, and copies
   * the files listed in the spec. Includes stopped nodes.
   */
  @Override
  public void collectLogs(Path folder) throws IOException {
    for (ContainerNode node : nodes) {
      node.collectLogs(Files.createDirectories(folder.resolve(node.name())));
    }
  }

  /** The data folders that this machine can read, by node name. */
  @Override
  public Map<String, Path> remains() {
    Map<String, Path> folders = new TreeMap<>();
    nodes.forEach(
        node -> node.readableDataFolder().ifPresent(folder -> folders.put(node.name(), folder)));
    return folders;
  }

  /** Describes how to inspect and how to remove a kept cluster. */
  @Override
  public List<String> howToReach() {
    String firstContainer = spec.containerName(spec.nodes().getFirst());
    return List.of(
        "kept    " + String.join(", ", spec.nodes().stream().map(spec::containerName).toList()),
        "inspect docker exec -it " + firstContainer + " bash",
        "remove  " + ContainerSpec.removal(spec.run()));
  }

  @Override
  public void close() {
    shutDown(/* shouldRemove= */ !spec.keep());
  }

  @Override
  public void remove() {
    shutDown(/* shouldRemove= */ true);
  }

  private void shutDown(boolean shouldRemove) {
    super.close();
    if (shouldRemove) {
      objectManager.removeAll();
      nodes.forEach(ContainerNode::stopWatchingSyscalls);
      removeShutdownHook();
    }
    if (ownsEngine) {
      engine.close();
    }
  }

  private void removeShutdownHook() {
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException e) {
      // The JVM is shutting down; hooks can no longer be removed.
    }
  }

  /** Reads the clocks that a node's own process reports, if the node was built for tests. */
  private record SelfReportedClockProbe(NodeControl control, Time time) implements ClockProbe {
    @Override
    public Reading read(long waitMillis) throws FaultNotInjected {
      long beforeMillis = WallClock.now().toEpochMilli();
      Clocks first = control.clocks();
      long midpointMillis = (beforeMillis + WallClock.now().toEpochMilli()) / 2;
      long offsetMillis = first.wallMillis() - midpointMillis;
      if (waitMillis == 0) {
        return new Reading(offsetMillis, /* rate= */ 1, /* waitedMillis= */ 0);
      }
      long startNanos = time.nanos();
      Clocks second = control.clocksAfter(waitMillis);
      double waitedNanos = time.nanos() - startNanos;
      double rate = (second.monotonicNanos() - first.monotonicNanos()) / waitedNanos;
      return new Reading(offsetMillis, rate, waitedNanos / 1e6);
    }
  }
}
