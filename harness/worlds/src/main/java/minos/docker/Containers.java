package minos.docker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.StartProgress;
import minos.docker.engine.EngineErrorExplainer;
import minos.docker.engine.LeftoverRemover;
import minos.docker.engine.VolumeAccessCheck;
import minos.docker.image.ImageProgram;
import minos.docker.network.ContainerReachability;
import minos.docker.network.PublishedPorts;
import minos.docker.network.Subnet;
import minos.docker.node.Cgroup;
import minos.docker.node.ContainerLayout;
import minos.docker.node.ContainerNode;
import minos.docker.node.DockerObjectManager;
import minos.docker.node.NodeShell;
import minos.docker.node.SelfReportedClockProbe;
import minos.host.clock.PreloadedLibraryClockProbe;
import minos.host.cluster.HostServers;
import minos.host.disk.LoopDisk;
import minos.host.syscall.CallKinds;
import minos.local.CommandResult;
import minos.time.Time;

/**
 * The containers and the network of a cluster. Each node keeps its address and disk when it is
 * killed and restarted. Everything is removed by {@link #close}, or when the JVM ends, unless it is
 * to be kept.
 */
public final class Containers extends HostServers<ContainerNode> {
  private final Engine engine;
  private final ContainerReachability reach;
  private final ContainerSpec spec;
  private final int portsPerNode;
  private final DockerObjectManager construction;
  private final Thread onExit;

  /** Whether nobody else uses the engine, so that it is closed with the containers. */
  private boolean ownsEngine;

  private Containers(
      Engine engine,
      ContainerLayout layout,
      DockerObjectManager construction,
      Thread onExit,
      Time time)
      throws ClusterFailed {
    super(construction.make(), time);
    this.engine = engine;
    this.reach = ContainerReachability.of(engine);
    this.spec = layout.spec();
    this.portsPerNode = layout.portsPerNode();
    this.construction = construction;
    this.onExit = onExit;
    nodes.stream()
        .filter(node -> node.spec().settings().settableClocks())
        .forEach(node -> useClocks(node, new PreloadedLibraryClockProbe(node.host())));
    CallKinds kinds = new CallKinds();
    nodes.forEach(node -> node.watchCalls(kinds));
  }

  /** Prepares the images of a cluster. */
  public interface Preparation {
    ContainerLayout layoutIn(Engine engine) throws ClusterFailed;
  }

  /**
   * Connects to the engine, and creates containers that close the connection when they are closed;
   * starts none of them.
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
   * Removes what killed runs left behind, then creates and starts all nodes concurrently. Returns
   * when their processes are running; they may not serve yet.
   *
   * @param engine remains open when the cluster is closed
   * @throws ClusterFailed with one clear line, after removing everything that was created
   */
  public static Containers start(Engine engine, ContainerSpec spec, Time time)
      throws ClusterFailed {
    return start(engine, new NodeShell(engine), spec, time, StartProgress.NONE);
  }

  static Containers start(
      Engine engine, NodeShell shell, ContainerSpec spec, Time time, StartProgress progress)
      throws ClusterFailed {
    return create(engine, shell, ContainerLayout.of(spec), time).startAll(progress);
  }

  private static Containers create(
      Engine engine, NodeShell shell, ContainerLayout layout, Time time) throws ClusterFailed {
    LeftoverRemover.remove(engine);
    DockerObjectManager construction =
        new DockerObjectManager(engine, ContainerReachability.of(engine), shell, layout);
    Thread onExit = new Thread(construction::remove, "minos-docker-exit");
    Runtime.getRuntime().addShutdownHook(onExit);
    try {
      return new Containers(engine, layout, construction, onExit, time);
    } catch (ClusterFailed | RuntimeException e) {
      construction.remove();
      throw e;
    }
  }

  /** Starts all nodes; removes everything if that fails. */
  Containers startAll(StartProgress progress) throws ClusterFailed {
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
        node(name).takeOwnDisks();
      }
    } catch (ClusterFailed | FaultNotInjected e) {
      throw new ClusterFailed(EngineErrorExplainer.explain(String.valueOf(e.getMessage())), e);
    }
    if (spec.keep()) {
      forgetExit();
    }
  }

  /** Why nodes cannot have their own disks here, in one line; empty if they can. */
  public static Optional<String> diskObstacle() {
    return VolumeAccessCheck.obstacle().or(LoopDisk::obstacle);
  }

  /**
   * Why the clocks of a server cannot be changed, in one line; empty if they probably can. The
   * start of a cluster finds out for certain.
   *
   * @param command of the server if its image has none
   */
  public static Optional<String> clockObstacle(String image, List<String> command) {
    return ImageProgram.clockObstacle(image, command);
  }

  /** Why clients cannot be partitioned from nodes here, in one line; empty if they can. */
  public static Optional<String> clientCutObstacle() {
    try (Engine engine = Engine.connect()) {
      ContainerReachability reach = ContainerReachability.of(engine);
      return reach.isDirect()
          ? Optional.empty()
          : Optional.of(
              "clients reach containers only "
                  + reach
                  + ", so a partition between clients and "
                  + "nodes cannot be verified");
    } catch (ClusterFailed e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Why the limits of running containers cannot be changed, in one line; empty if they can. */
  public static Optional<String> limitObstacle() {
    try (Engine engine = Engine.connect()) {
      return Cgroup.obstacle(engine);
    } catch (ClusterFailed e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /**
   * The address of a node's port for clients on this machine, see {@link ContainerReachability}. It
   * does not change when the node restarts.
   *
   * @param port one of {@link ContainerSpec.NodeSpec#ports}
   */
  public InetSocketAddress address(String node, int port) {
    ContainerNode found = node(node);
    return reach.isDirect()
        ? new InetSocketAddress(Subnet.inetAddress(found.host().address()), port)
        : new InetSocketAddress(
            reach.host(),
            PublishedPorts.of(
                found.host().address(), portsPerNode, found.spec().ports().indexOf(port)));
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
   * @param control creates the control of a node by its name
   * @param clocks whether they were started {@link ContainerSpec#withClocks}
   */
  public void control(Function<String, NodeControl> control, boolean clocks) {
    for (ContainerNode node : nodes) {
      NodeControl told = control.apply(node.name());
      node.use(told);
      if (clocks) {
        useClocks(node, new SelfReportedClockProbe(told, time));
      }
    }
  }

  /**
   * Runs a command in the container of a running node, with the tools of its image.
   *
   * @return {@link CommandResult#lacksProgram} if the image lacks it; not if the node is down
   */
  public LocalCommand.Result runInside(String node, Duration limit, String... words) {
    CommandResult result = node(node).host().runBesideServer(limit, words);
    return new LocalCommand.Result(result.exit(), result.output());
  }

  /**
   * Gives a node that is down another container, such as one with another version of its image. It
   * keeps its address and data.
   */
  public void replace(ContainerSpec.NodeSpec next) throws FaultNotInjected {
    replace(new ContainerLayout.Container(next, List.of()));
  }

  /** The same for a container that gets files. */
  public void replace(ContainerLayout.Container next) throws FaultNotInjected {
    try {
      construction.replace(node(next.spec().name()), next.spec());
      node(next.spec().name()).give(next.files());
    } catch (ClusterFailed e) {
      throw new FaultNotInjected(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public Map<Capability, String> lacks() {
    return spec.keep()
        ? Map.of(
            Capability.SYSTEM_CALLS,
            "servers that are kept would outlive the watch over their calls")
        : Map.of();
  }

  /** Image, engine and addresses, for run.json. */
  @Override
  public Map<String, String> description() {
    Map<String, String> words = new TreeMap<>();
    words.put("image", spec.image());
    words.put("image-id", Images.id(engine, spec.image()).orElse("unknown"));
    words.put("engine", engine.version());
    words.put("engine-api", engine.apiVersion());
    words.put("engine-at", engine.endpoint().toString());
    words.put("kernel", engine.kernel());
    nodes.forEach(node -> words.put("address-" + node.name(), node.host().address()));
    return words;
  }

  /**
   * Writes the output of each node over all its restarts to {@code folder/<node>/container.log},
   * and copies the files that the spec names; also of nodes that are down.
   */
  @Override
  public void collectLogs(Path folder) throws IOException {
    for (ContainerNode node : nodes) {
      node.collectLogs(Files.createDirectories(folder.resolve(node.name())));
    }
  }

  @Override
  public Map<String, Path> remains() {
    Map<String, Path> folders = new TreeMap<>();
    nodes.forEach(
        node -> node.readableData().ifPresent(folder -> folders.put(node.name(), folder)));
    return folders;
  }

  /** Describes how to inspect and how to remove a kept cluster. */
  @Override
  public List<String> howToReach() {
    String first = spec.containerName(spec.nodes().getFirst());
    return List.of(
        "kept    " + String.join(", ", spec.nodes().stream().map(spec::containerName).toList()),
        "inspect docker exec -it " + first + " bash",
        "remove  " + ContainerSpec.removal(spec.run()));
  }

  @Override
  public void close() {
    end(!spec.keep());
  }

  @Override
  public void remove() {
    end(true);
  }

  private void end(boolean removes) {
    super.close();
    if (removes) {
      construction.remove();
      nodes.forEach(ContainerNode::unwatchCalls);
      forgetExit();
    }
    if (ownsEngine) {
      engine.close();
    }
  }

  private void forgetExit() {
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException e) {
      // The JVM is ending; the hook has nothing left to do.
    }
  }
}
