package minos.docker.node;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.CreateVolumeCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;
import minos.docker.ContainerSpec;
import minos.docker.ContainerSpec.NodeSpec;
import minos.docker.Engine;
import minos.docker.engine.DockerLabels;
import minos.docker.engine.DockerObjectRemover;
import minos.docker.engine.EngineErrorExplainer;
import minos.docker.image.ToolsImage;
import minos.docker.network.BridgeNetworks;
import minos.docker.network.ContainerReachability;
import minos.docker.network.PublishedPorts;
import minos.docker.network.Subnet;
import minos.host.ParallelTasks;
import minos.host.clock.ServerClocks;
import minos.host.disk.LoopDisk;

/**
 * Creates and removes a cluster's network, volumes and containers. Cleans up even after a partial
 * failure.
 */
public final class DockerObjectManager {
  private final Engine engine;
  private final NodeShell shell;
  private final ContainerLayout layout;
  private final ContainerSpec spec;
  private final ContainerReachability reachability;
  private final Map<String, String> labels;
  private final Collection<String> containers = new ConcurrentLinkedQueue<>();
  private final Collection<String> volumes = new ConcurrentLinkedQueue<>();
  private final Collection<String> networks = new ConcurrentLinkedQueue<>();
  private final DockerObjectRemover remover;

  /** Concurrent creations share the read lock; {@link #removeAll} takes the write lock. */
  private final ReadWriteLock creationLock = new ReentrantReadWriteLock();

  private final AtomicInteger replacementCount = new AtomicInteger();
  private volatile boolean closed;

  /** Whether everything has been removed; accessed only under the write lock. */
  private boolean removed;

  public DockerObjectManager(
      Engine engine, ContainerReachability reachability, NodeShell shell, ContainerLayout layout) {
    this.engine = engine;
    this.shell = shell;
    this.layout = layout;
    this.spec = layout.spec();
    this.reachability = reachability;
    this.remover = new DockerObjectRemover(engine);
    this.labels = new HashMap<>(DockerLabels.forRun(spec.run()));
    if (spec.keep()) {
      labels.put(DockerLabels.KEPT, "1");
    }
  }

  /** Creates the network, then all volumes and containers concurrently, without starting them. */
  public List<ContainerNode> createAll() throws ClusterFailed {
    try {
      Map<String, String> addresses = layout.addresses(createNetwork());
      return ParallelTasks.map(
          spec.nodes(),
          ClusterFailed.class,
          node -> createNode(layout.containerFactory().apply(node, addresses), addresses));
    } catch (DockerException e) {
      throw new ClusterFailed(EngineErrorExplainer.explain(Engine.reason(e)), e);
    }
  }

  private Subnet createNetwork() throws ClusterFailed {
    String name = spec.runName();
    return BridgeNetworks.createInFreeSubnet(
        engine,
        layout.fixedAddresses().values(),
        subnet ->
            createTracked(
                networks,
                () -> {
                  BridgeNetworks.create(engine, name, subnet, labels);
                  return name;
                }));
  }

  private ContainerNode createNode(NodeSpec node, Map<String, String> addresses)
      throws ClusterFailed {
    String name = spec.containerName(node);
    Map<String, String> nodeLabels = new HashMap<>(labels);
    nodeLabels.put(DockerLabels.NODE, node.name());
    if (node.diskMegabytes() > 0) {
      nodeLabels.put(DockerLabels.HAS_LOOP_DISK, "1");
    }
    String address = Objects.requireNonNull(addresses.get(node.name()));
    try {
      Optional<String> sidecar = Optional.empty();
      HostConfig hostConfig = networkConfig(node, addresses, address);
      List<Bind> binds = new ArrayList<>(createToolsVolume(node, name, nodeLabels));
      hostConfig.withBinds(binds);
      CreateContainerCmd command = engine.client().createContainerCmd(image(node));
      // Without tools for network faults in the image, a sidecar gets the address and the config
      // built so far. The server then gets a new config that joins the sidecar's network.
      if (spec.hasTools()) {
        configureAddress(command, node, address, hostConfig);
      } else {
        String sidecarId = createSidecar(node, address, hostConfig, nodeLabels);
        sidecar = Optional.of(sidecarId);
        nodeLabels.put(DockerLabels.NETWORK_SIDECAR, sidecarId);
        hostConfig = HostConfig.newHostConfig().withNetworkMode("container:" + sidecarId);
      }
      for (int i = 0; i < node.dataPaths().size(); i++) {
        // The volumes are NAME, NAME-data2, NAME-data3, and so on.
        String volume = i == 0 ? name : name + "-data" + (i + 1);
        createDataVolume(node, volume, nodeLabels);
        binds.add(new Bind(volume, new Volume(node.dataPaths().get(i))));
      }
      if (node.settings().watchedCalls()) {
        binds.add(
            createEmptyVolume(name + "-calls", ServerStartConfigurer.SOCKET_FOLDER, nodeLabels));
      }
      node.settings()
          .readOnly()
          .forEach(
              (target, source) -> binds.add(new Bind(source, new Volume(target), AccessMode.ro)));
      command.withName(name).withLabels(nodeLabels).withHostConfig(hostConfig.withBinds(binds));
      ServerStartConfigurer.configure(node, spec.hasTools(), command);
      String id = createTracked(containers, () -> command.exec().getId());
      return new ContainerNode(
          engine, ContainerHost.of(engine, shell, node.name(), address, id, sidecar), node);
    } catch (DockerException e) {
      throw new ClusterFailed(
          node.name() + ": " + EngineErrorExplainer.explain(Engine.reason(e)), e);
    }
  }

  /**
   * Creates an empty volume for the tools that launch the server, if its clocks can be set or its
   * system calls are intercepted. The node's sidecar container mounts the volume first, so Docker
   * fills it from the sidecar's image.
   */
  private List<Bind> createToolsVolume(NodeSpec node, String name, Map<String, String> nodeLabels)
      throws ClusterFailed {
    boolean needsPerl = node.settings().watchedCalls() && !spec.hasTools();
    return node.settings().settableClocks() || needsPerl
        ? List.of(createEmptyVolume(name + "-tools", ServerClocks.TOOLS_FOLDER, nodeLabels))
        : List.of();
  }

  private Bind createEmptyVolume(String volumeName, String folder, Map<String, String> nodeLabels)
      throws ClusterFailed {
    createVolume(volumeName, nodeLabels, /* options= */ Map.of());
    return new Bind(volumeName, new Volume(folder));
  }

  private void createVolume(String name, Map<String, String> labels, Map<String, String> options)
      throws ClusterFailed {
    CreateVolumeCmd command = engine.client().createVolumeCmd().withName(name).withLabels(labels);
    createTracked(volumes, () -> command.withDriverOpts(options).exec().getName());
  }

  private String image(NodeSpec node) {
    String nodeImage = node.settings().image();
    return nodeImage.isEmpty() ? spec.image() : nodeImage;
  }

  /**
   * Creates a new container for a stopped node, with the same network and volumes. Mounts the data
   * at the new spec's data path.
   */
  public void replaceContainer(ContainerNode node, NodeSpec newSpec) throws ClusterFailed {
    try {
      InspectContainerResponse previous = engine.inspect(node.id());
      HostConfig hostConfig = Objects.requireNonNull(previous.getHostConfig());
      List<Bind> binds =
          Arrays.stream(hostConfig.getBinds())
              .map(bind ->
                  isDataVolume(bind, node.spec()) ? mountedAt(newSpec.dataPath(), bind) : bind)
              .toList();
      CreateContainerCmd command =
          engine
              .client()
              .createContainerCmd(image(newSpec))
              .withName(spec.containerName(newSpec) + "-" + replacementCount.incrementAndGet())
              .withLabels(previous.getConfig().getLabels())
              .withHostConfig(hostConfig.withBinds(binds));
      ServerStartConfigurer.configure(newSpec, spec.hasTools(), command);
      String newId = createTracked(containers, () -> command.exec().getId());
      node.replaceContainer(newId, newSpec);
    } catch (DockerException e) {
      throw new ClusterFailed(
          node.name() + ": " + EngineErrorExplainer.explain(Engine.reason(e)), e);
    }
  }

  private static boolean isDataVolume(Bind bind, NodeSpec node) {
    return bind.getVolume().getPath().equals(node.dataPath());
  }

  private static Bind mountedAt(String path, Bind bind) {
    return new Bind(bind.getPath(), new Volume(path), bind.getAccessMode());
  }

  private HostConfig networkConfig(NodeSpec node, Map<String, String> addresses, String address) {
    return HostConfig.newHostConfig()
        .withNetworkMode(spec.runName())
        .withCapAdd(Capability.NET_ADMIN)
        .withExtraHosts(extraHosts(node, addresses))
        .withPortBindings(reachability.isDirect() ? List.of() : portBindings(node, address));
  }

  private static void configureAddress(
      CreateContainerCmd command, NodeSpec node, String address, HostConfig hostConfig) {
    command
        .withHostName(hostName(node))
        .withIpv4Address(address)
        .withExposedPorts(hostConfig.getPortBindings().getBindings().keySet().stream().toList());
  }

  /** Creates the sidecar that owns the network namespace if the image lacks bash and iptables. */
  private String createSidecar(
      NodeSpec node, String address, HostConfig hostConfig, Map<String, String> labels)
      throws ClusterFailed {
    Map<String, String> sidecarLabels = new HashMap<>(labels);
    sidecarLabels.remove(DockerLabels.NODE);
    CreateContainerCmd command =
        ToolsImage.idleContainerCommand(engine, sidecarLabels, hostConfig)
            .withName(spec.containerName(node) + "-network");
    configureAddress(command, node, address, hostConfig);
    return createTracked(containers, () -> command.exec().getId());
  }

  private List<PortBinding> portBindings(NodeSpec node, String address) {
    String bindAddress = reachability.bindAddress(engine);
    return node.ports().stream()
        .map(port -> {
          int published =
              PublishedPorts.portFor(address, layout.portsPerNode(), node.ports().indexOf(port));
          Ports.Binding binding =
              bindAddress.isEmpty()
                  ? Ports.Binding.bindPort(published)
                  : Ports.Binding.bindIpAndPort(bindAddress, published);
          return new PortBinding(binding, ExposedPort.tcp(port));
        })
        .toList();
  }

  private void createDataVolume(NodeSpec node, String name, Map<String, String> nodeLabels)
      throws ClusterFailed {
    if (node.diskMegabytes() == 0) {
      createVolume(name, nodeLabels, /* options= */ Map.of());
      return;
    }
    String imageVolume = name + LoopDisk.IMAGE_VOLUME_SUFFIX;
    Map<String, String> imageLabels = new HashMap<>(nodeLabels);
    imageLabels.put(DockerLabels.LOOP_DISK_FILE, "1");
    createVolume(imageVolume, imageLabels, /* options= */ Map.of());
    String folder = engine.client().inspectVolumeCmd(imageVolume).exec().getMountpoint();
    String device = LoopDisk.createFileSystem(Path.of(folder), node.diskMegabytes());
    createVolume(name, nodeLabels, Map.of("type", "ext4", "device", device));
  }

  private static String hostName(NodeSpec node) {
    return node.settings().hostNames().stream().findFirst().orElse(node.name());
  }

  /**
   * The entries for a node's /etc/hosts, such as {@code n1:10.213.0.2}. The engine adds the node's
   * own host name; with a second entry, a lookup would return the address twice.
   */
  private String[] extraHosts(NodeSpec owner, Map<String, String> addresses) {
    String ownEntry = hostName(owner) + ":" + addresses.get(owner.name());
    return spec.nodes().stream()
        .flatMap(node ->
            Stream.concat(Stream.of(node.name()), node.settings().hostNames().stream())
                .distinct()
                .map(name -> name + ":" + addresses.get(node.name())))
        .filter(entry -> !entry.equals(ownEntry))
        .toArray(String[]::new);
  }

  /**
   * Creates one Docker object and remembers its name or id. A concurrent {@link #removeAll}
   * (Ctrl-C) waits for the creation, since the object would otherwise be left behind.
   */
  private String createTracked(Collection<String> createdIds, Supplier<String> creation)
      throws ClusterFailed {
    creationLock.readLock().lock();
    try {
      if (closed) {
        throw new ClusterFailed("the cluster was removed while it was being created");
      }
      String id = creation.get();
      createdIds.add(id);
      return id;
    } finally {
      creationLock.readLock().unlock();
    }
  }

  /**
   * Removes everything created so far. Idempotent; may be called while {@link #createAll()} is
   * running. Returns when everything is removed.
   */
  public void removeAll() {
    closed = true;
    // An interrupted thread cannot use the engine, so clear the flag until everything is removed.
    boolean interrupted = Thread.interrupted();
    creationLock.writeLock().lock();
    try {
      if (!removed) {
        removed = true;
        ParallelTasks.map(
            List.copyOf(containers), RuntimeException.class, remover::removeContainer);
        volumes.forEach(remover::removeVolume);
        networks.forEach(remover::removeNetwork);
      }
    } finally {
      creationLock.writeLock().unlock();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
