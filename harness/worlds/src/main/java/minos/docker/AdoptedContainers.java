package minos.docker;

import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.SystemUnderTest.Setup;
import minos.docker.engine.ContainerLogs;
import minos.docker.engine.DockerLabels;
import minos.docker.engine.DockerObjectRemover;
import minos.docker.engine.LeftoverRemover;
import minos.docker.image.ToolsImage;
import minos.docker.network.ContainerReachability;
import minos.docker.node.AdoptedContainer;
import minos.docker.node.IpAddressPreserver;
import minos.host.HostNode;
import minos.host.ParallelTasks;
import minos.host.cluster.HostServers;
import minos.host.net.HostNetwork;
import minos.log.MinosLog;
import minos.time.Time;

/**
 * Running containers that Minos did not create, used as the nodes {@code n1, n2, ...} of a cluster.
 * Each gets a sidecar container with the tools that inject faults. Closing the cluster heals the
 * nodes and leaves them running.
 */
public final class AdoptedContainers extends HostServers<HostNode> {
  private static final MinosLog LOG = MinosLog.of(AdoptedContainers.class);

  private final Engine engine;
  private final ContainerReachability reachability;
  private final Map<String, String> containerIds;
  private final List<String> toolSidecars;

  /**
   * Removes the tool sidecars at exit, since the containers' owner does not know about the
   * sidecars. Testcontainers would remove them by their labels, but another owner might not.
   */
  private final Thread shutdownHook = new Thread(this::removeToolSidecars, "minos-docker-exit");

  private final AtomicBoolean closed = new AtomicBoolean();

  private AdoptedContainers(
      Engine engine,
      List<HostNode> nodes,
      Map<String, String> containerIds,
      List<String> toolSidecars,
      Time time)
      throws ClusterFailed {
    super(nodes, time);
    this.engine = engine;
    this.reachability = ContainerReachability.of(engine);
    this.containerIds = containerIds;
    this.toolSidecars = toolSidecars;
  }

  /**
   * Prepares containers for faults.
   *
   * @param containers the container ids, in node order
   * @param ownerLabels the labels that the containers' owner uses for cleanup if this process is
   *     killed
   */
  public static AdoptedContainers adopt(
      List<String> containers, Map<String, String> ownerLabels, Setup setup, Time time)
      throws ClusterFailed {
    Engine engine = Engine.connect();
    List<String> toolSidecars = new ArrayList<>();
    try {
      LeftoverRemover.remove(engine);
      ToolsImage.buildIfNeeded(
          engine,
          line -> {
            setup.progress().at("building image " + ToolsImage.NAME, /* progress= */ "");
            LOG.info("{}", line);
          });
      Map<String, String> labels = new HashMap<>(DockerLabels.forRun(setup.run()));
      labels.putAll(ownerLabels);
      IpAddressPreserver addressPreserver = new IpAddressPreserver(engine, containers, labels);
      Map<String, String> containerIds = new TreeMap<>();
      List<HostNode> nodes = new ArrayList<>();
      for (String id : containers) {
        String name = setup.nodes().get(nodes.size());
        containerIds.put(name, id);
        toolSidecars.add(AdoptedContainer.createToolsSidecar(engine, id, labels));
        AdoptedContainer container =
            new AdoptedContainer(engine, name, id, toolSidecars.getLast(), addressPreserver);

        nodes.add(new HostNode(container.host(), container));
      }
      AdoptedContainers servers =
          new AdoptedContainers(engine, nodes, containerIds, toolSidecars, time);
      servers.start(setup.nodes(), setup.progress());
      Runtime.getRuntime().addShutdownHook(servers.shutdownHook);
      return servers;
    } catch (ClusterFailed | RuntimeException e) {
      toolSidecars.forEach(new DockerObjectRemover(engine)::removeContainer);
      engine.close();
      throw e instanceof ClusterFailed failed
          ? failed
          : new ClusterFailed("cannot prepare the containers for faults: " + Engine.reason(e), e);
    }
  }

  /** The host at which clients on this machine reach a node. */
  public String hostName(String node) {
    return reachability.isDirect() ? node(node).host().address() : reachability.host();
  }

  /**
   * Maps a node's port to the port that local clients connect to. A published port changes with
   * each restart.
   *
   * @throws IllegalStateException if clients need a published port and there is none
   */
  public int port(String node, int port) {
    if (reachability.isDirect()) {
      return port;
    }
    Ports.Binding[] published =
        engine
            .inspect(containerId(node))
            .getNetworkSettings()
            .getPorts()
            .getBindings()
            .get(ExposedPort.tcp(port));
    if (published == null || published.length == 0) {
      throw new IllegalStateException(
          "%s is down, or does not publish port %d; add withExposedPorts(%<d), or 'ports' to its service"
              .formatted(node, port));
    }
    return Integer.parseInt(published[0].getHostPortSpec());
  }

  private String containerId(String node) {
    return Objects.requireNonNull(containerIds.get(node));
  }

  @Override
  public Map<String, String> description() {
    Map<String, String> properties =
        new TreeMap<>(Map.of("engine", engine.version(), "kernel", engine.kernel()));
    for (HostNode node : nodes) {
      properties.put("address-" + node.name(), node.host().address());
      properties.put(
          "image-" + node.name(),
          String.valueOf(engine.inspect(containerId(node.name())).getConfig().getImage()));
    }
    return properties;
  }

  @Override
  public void collectLogs(Path folder) throws IOException {
    for (HostNode node : nodes) {
      ContainerLogs.collect(
          engine,
          List.of(containerId(node.name())),
          /* filePatterns= */ List.of(),
          Files.createDirectories(folder.resolve(node.name())));
    }
  }

  /** Heals any faults left by an aborted run, since the containers' owner may keep using them. */
  @Override
  public void close() {
    super.close();
    if (!closed.getAndSet(true)) {
      ParallelTasks.forEach(
          nodes, /* rethrownType= */ RuntimeException.class, AdoptedContainers::heal);
      removeToolSidecars();
      engine.close();
      try {
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
      } catch (IllegalStateException e) {
        // The JVM is shutting down; the hook is a no-op.
      }
    }
  }

  private void removeToolSidecars() {
    ParallelTasks.map(
        toolSidecars, RuntimeException.class, new DockerObjectRemover(engine)::removeContainer);
  }

  private static void heal(HostNode node) {
    try {
      node.resume();
      node.start();
      HostNetwork.removeAllRules(node.host());
    } catch (FaultNotInjected e) {
      LOG.warn("{} was not healed: {}", node.name(), e.getMessage());
    }
  }
}
