package minos.docker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.MachineLoad;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.cluster.StartProgress;
import minos.time.Time;
import minos.time.WallClock;

/**
 * The containers and the network of a cluster. Each node keeps its address and disk when it is
 * killed and restarted. Everything is removed by {@link #close}, or when the JVM ends, unless it is
 * to be kept.
 */
public final class Containers implements AutoCloseable {
  private final Engine engine;
  private final ContainerReachability reach;
  private final ContainerSpec spec;
  private final DockerObjectManager construction;
  private final Thread onExit;
  private final List<ContainerNode> nodes;
  private final ContainerNetwork network;
  private final Time time;

  private Containers(
      Engine engine,
      ContainerReachability reach,
      ContainerSpec spec,
      DockerObjectManager construction,
      Thread onExit,
      List<ContainerNode> nodes,
      Time time) {
    this.engine = engine;
    this.reach = reach;
    this.spec = spec;
    this.construction = construction;
    this.onExit = onExit;
    this.nodes = nodes;
    this.network = new ContainerNetwork(nodes, time);
    this.time = time;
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
    return start(engine, spec, time, StartProgress.NONE);
  }

  static Containers start(Engine engine, ContainerSpec spec, Time time, StartProgress progress)
      throws ClusterFailed {
    return start(engine, new NodeShell(engine), spec, time, progress);
  }

  static Containers start(
      Engine engine, NodeShell shell, ContainerSpec spec, Time time, StartProgress progress)
      throws ClusterFailed {
    LeftoverRemover.remove(engine);
    ContainerReachability reach = ContainerReachability.of(engine);
    DockerObjectManager construction = new DockerObjectManager(engine, reach, shell, spec);
    Thread onExit = new Thread(construction::remove, "minos-docker-exit");
    Runtime.getRuntime().addShutdownHook(onExit);
    try {
      List<ContainerNode> nodes = construction.make();
      Containers containers =
          new Containers(engine, reach, spec, construction, onExit, nodes, time);
      AtomicInteger up = new AtomicInteger();
      ParallelTasks.each(
          nodes,
          FaultNotInjected.class,
          node -> {
            start(node);
            progress.at("starting nodes", up.incrementAndGet() + " of " + nodes.size());
            return node;
          });
      if (spec.keep()) {
        containers.forgetExit();
      }
      return containers;
    } catch (FaultNotInjected e) {
      construction.remove();
      throw new ClusterFailed(EngineErrorExplainer.explain(String.valueOf(e.getMessage())), e);
    } catch (ClusterFailed | RuntimeException e) {
      construction.remove();
      throw e;
    }
  }

  private static void start(ContainerNode node) throws FaultNotInjected {
    node.start();
    if (node.spec().diskMegabytes() > 0) {
      node.takeOwnDisk();
    }
  }

  /** Why nodes cannot have their own disks here, in one line; empty if they can. */
  public static Optional<String> diskObstacle() {
    return LoopDisk.obstacle();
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

  /** The nodes in the order of the specification. */
  public List<Node> nodes() {
    return List.copyOf(nodes);
  }

  public Network network() {
    return network;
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
        ? new InetSocketAddress(Subnet.inetAddress(found.address()), port)
        : new InetSocketAddress(
            reach.host(), PublishedPorts.of(found.address(), found.spec().ports(), port));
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
    Optional<SelfReportedClockProbe.TrueTime> right =
        clocks ? Optional.of(new ThisMachine(time)) : Optional.empty();
    nodes.forEach(node -> node.controlledBy(control.apply(node.name()), right));
  }

  /** The true time: the clocks of this machine. */
  private record ThisMachine(Time time) implements SelfReportedClockProbe.TrueTime {
    @Override
    public long wallMillis() {
      return WallClock.system().now().toEpochMilli();
    }

    @Override
    public long nanos() {
      return time.nanos();
    }
  }

  /**
   * Verifies that the clocks and timers of every node are accurate.
   *
   * @throws FaultNotInjected with the first node that fails
   */
  public void proveClocks() throws FaultNotInjected {
    ParallelTasks.each(nodes, FaultNotInjected.class, node -> node.clock().selfTest());
  }

  /** Takes the present content of the nodes' own disks for what their servers have not written. */
  void beginCountingWrites() {
    nodes.forEach(node -> node.ownDisk().ifPresent(LoopDiskSaboteur::beginCounting));
  }

  /** Finds out what a kill leaves on the disk of every node. */
  public void learnDisks() throws FaultNotInjected {
    ParallelTasks.each(nodes, FaultNotInjected.class, ContainerNode::learnDisk);
  }

  /** Whether the active partition separates a node from clients. */
  public boolean keepsClientsFrom(String node) {
    return network.keepsClientsFrom(node);
  }

  /**
   * Finds a node that has exited while the cluster starts, and describes it with its last output.
   */
  public Optional<String> fallen() throws FaultNotInjected {
    for (ContainerNode node : nodes) {
      if (node.state() == Node.State.GONE) {
        return Optional.of(node.howItEnded());
      }
    }
    return Optional.empty();
  }

  /** Creates a watch over the nodes, which does not look yet. */
  ExitWatch watch(boolean restarts) {
    return new ExitWatch(nodes, time, restarts);
  }

  /** See {@link minos.cluster.Cluster#deaths()}. */
  public List<String> deaths() {
    List<String> deaths = new ArrayList<>();
    for (ContainerNode node : nodes) {
      try {
        node.death().ifPresent(deaths::add);
      } catch (FaultNotInjected e) {
        deaths.add(node.name() + " does not report whether it is running: " + e.getMessage());
      }
    }
    return deaths;
  }

  /** Runs a bash script in a running node and returns its output. */
  public String run(String node, String script) throws FaultNotInjected {
    LocalCommand.Result result = node(node).run(script);
    if (!result.succeeded()) {
      throw new FaultNotInjected(node + ": " + result.failure());
    }
    return result.output();
  }

  /**
   * Runs a command in the container of a running node, with the tools of its image.
   *
   * @return {@link LocalCommand.Result#lacksProgram} if the image lacks it; not if the node is down
   */
  public LocalCommand.Result runInside(String node, Duration limit, String... words) {
    return ContainerCommand.run(engine, node(node).id(), limit, words);
  }

  /**
   * Gives a node that is down another container, such as one with another version of its image. It
   * keeps its address and data.
   */
  public void replace(ContainerSpec.NodeSpec next) throws FaultNotInjected {
    try {
      construction.replace(node(next.name()), next);
    } catch (ClusterFailed e) {
      throw new FaultNotInjected(String.valueOf(e.getMessage()), e);
    }
  }

  private ContainerNode node(String name) {
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no node " + name));
  }

  /** The load of the Docker host; empty if no node reports it. */
  Optional<MachineLoad> load() {
    return nodes.stream().flatMap(node -> load(node).stream()).findFirst();
  }

  private static Optional<MachineLoad> load(ContainerNode node) {
    try {
      return MachineLoad.parse(node.run(MachineLoad.SCRIPT).output());
    } catch (FaultNotInjected e) {
      return Optional.empty(); // the next node reports the same
    }
  }

  /** Image, engine and addresses, for run.json. */
  public Map<String, String> description() {
    Map<String, String> words = new TreeMap<>();
    words.put("image", spec.image());
    words.put("image-id", Images.id(engine, spec.image()).orElse("unknown"));
    words.put("engine", engine.version());
    words.put("engine-api", engine.apiVersion());
    words.put("engine-at", engine.endpoint().toString());
    words.put("kernel", engine.kernel());
    nodes.forEach(node -> words.put("address-" + node.name(), node.address()));
    return words;
  }

  /**
   * Writes the output of each node over all its restarts to {@code folder/<node>/container.log},
   * and copies the files that the spec names; also of nodes that are down.
   */
  public void collectLogs(Path folder) throws IOException {
    for (ContainerNode node : nodes) {
      ContainerLogs.collect(engine, node, Files.createDirectories(folder.resolve(node.name())));
    }
  }

  /** Describes how to inspect and how to remove a kept cluster. */
  public List<String> howToReach() {
    String first = spec.containerName(spec.nodes().getFirst());
    return List.of(
        "kept    " + String.join(", ", spec.nodes().stream().map(spec::containerName).toList()),
        "inspect docker exec -it " + first + " bash",
        "remove  " + spec.removal());
  }

  /** Removes the cluster, unless the user wants to keep it. Idempotent. */
  @Override
  public void close() {
    if (!spec.keep()) {
      remove();
    }
  }

  /** Removes the cluster even if the user wants to keep it, because its start failed. */
  public void remove() {
    construction.remove();
    forgetExit();
  }

  private void forgetExit() {
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException e) {
      // The JVM is ending; the hook has nothing left to do.
    }
  }
}
