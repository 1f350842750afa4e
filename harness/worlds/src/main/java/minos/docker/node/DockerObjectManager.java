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
 * Creates the network, volumes and containers of a cluster, and removes them again, also after a
 * partial failure.
 */
public final class DockerObjectManager {
  private final Engine engine;
  private final NodeShell shell;
  private final ContainerLayout layout;
  private final ContainerSpec spec;
  private final ContainerReachability reach;
  private final Map<String, String> labels;
  private final Collection<String> containers = new ConcurrentLinkedQueue<>();
  private final Collection<String> volumes = new ConcurrentLinkedQueue<>();
  private final Collection<String> networks = new ConcurrentLinkedQueue<>();
  private final DockerObjectRemover removal;

  /**
   * Threads that create something hold the read lock; the thread that removes everything holds the
   * write lock.
   */
  private final ReadWriteLock underWay = new ReentrantReadWriteLock();

  private final AtomicInteger replacements = new AtomicInteger();
  private volatile boolean closed;

  /** Whether everything has been removed; accessed only under the write lock. */
  private boolean removed;

  public DockerObjectManager(
      Engine engine, ContainerReachability reach, NodeShell shell, ContainerLayout layout) {
    this.engine = engine;
    this.shell = shell;
    this.layout = layout;
    this.spec = layout.spec();
    this.reach = reach;
    this.removal = new DockerObjectRemover(engine);
    this.labels = new HashMap<>(DockerLabels.of(spec.run()));
    if (spec.keep()) {
      labels.put(DockerLabels.KEPT, "1");
    }
  }

  /** Creates the network, then all volumes and containers concurrently, without starting them. */
  public List<ContainerNode> make() throws ClusterFailed {
    try {
      Map<String, String> addresses = layout.addresses(network());
      return ParallelTasks.each(
          spec.nodes(),
          ClusterFailed.class,
          planned -> {
            ContainerLayout.Container container = layout.containers().apply(planned, addresses);
            ContainerNode node = node(container.spec(), addresses);
            node.give(container.files());
            return node;
          });
    } catch (DockerException e) {
      throw new ClusterFailed(EngineErrorExplainer.explain(Engine.reason(e)), e);
    }
  }

  private Subnet network() throws ClusterFailed {
    String name = spec.runName();
    return BridgeNetworks.make(
        engine,
        layout.fixedAddresses().values(),
        subnet ->
            make(
                networks,
                () -> {
                  BridgeNetworks.create(engine, name, subnet, labels);
                  return name;
                }));
  }

  private ContainerNode node(NodeSpec node, Map<String, String> addresses) throws ClusterFailed {
    String name = spec.containerName(node);
    Map<String, String> own = new HashMap<>(labels);
    own.put(DockerLabels.NODE, node.name());
    if (node.diskMegabytes() > 0) {
      own.put(DockerLabels.DISK, "1");
    }
    String address = Objects.requireNonNull(addresses.get(node.name()));
    try {
      Optional<String> holder = Optional.empty();
      HostConfig host = network(node, addresses, address);
      List<Bind> binds = new ArrayList<>(tools(node, name, own));
      host.withBinds(binds);
      CreateContainerCmd create = engine.client().createContainerCmd(image(node));
      if (spec.hasTools()) {
        connect(create, node, address, host);
      } else {
        String network = holder(node, address, host, own);
        holder = Optional.of(network);
        own.put(DockerLabels.NETWORK, network);
        host = HostConfig.newHostConfig().withNetworkMode("container:" + network);
      }
      for (int at = 0; at < node.dataPaths().size(); at++) {
        String volume = at == 0 ? name : name + "-data" + (at + 1);
        volume(node, volume, own);
        binds.add(new Bind(volume, new Volume(node.dataPaths().get(at))));
      }
      node.settings()
          .readOnly()
          .forEach(
              (target, source) -> binds.add(new Bind(source, new Volume(target), AccessMode.ro)));
      create.withName(name).withLabels(own).withHostConfig(host.withBinds(binds));
      ServerStartConfigurer.describe(node, create);
      String id = make(containers, () -> create.exec().getId());
      return new ContainerNode(
          engine, ContainerHost.of(engine, shell, node.name(), address, id, holder), node);
    } catch (DockerException e) {
      throw new ClusterFailed(
          node.name() + ": " + EngineErrorExplainer.explain(Engine.reason(e)), e);
    }
  }

  /**
   * Creates an empty volume for the tools that start a server; the engine fills it from the first
   * container that mounts it, which is the sidecar of the node.
   */
  private List<Bind> tools(NodeSpec node, String name, Map<String, String> own)
      throws ClusterFailed {
    if (!node.settings().settableClocks() && !node.settings().watchedCalls()) {
      return List.of();
    }
    String tools = name + "-tools";
    CreateVolumeCmd create = engine.client().createVolumeCmd().withName(tools).withLabels(own);
    make(volumes, () -> create.exec().getName());
    return List.of(new Bind(tools, new Volume(ServerClocks.FOLDER)));
  }

  private String image(NodeSpec node) {
    String own = node.settings().image();
    return own.isEmpty() ? spec.image() : own;
  }

  /**
   * Creates another container for a node that is down. It has the same network and the same
   * volumes, with the data at the path that its spec names.
   */
  public void replace(ContainerNode node, NodeSpec next) throws ClusterFailed {
    try {
      InspectContainerResponse last = engine.client().inspectContainerCmd(node.id()).exec();
      HostConfig host = Objects.requireNonNull(last.getHostConfig());
      List<Bind> binds =
          Arrays.stream(host.getBinds())
              .map(bind -> isData(bind, node.spec()) ? dataAt(next.dataPath(), bind) : bind)
              .toList();
      CreateContainerCmd create =
          engine
              .client()
              .createContainerCmd(image(next))
              .withName(spec.containerName(next) + "-" + replacements.incrementAndGet())
              .withLabels(last.getConfig().getLabels())
              .withHostConfig(host.withBinds(binds));
      ServerStartConfigurer.describe(next, create);
      node.moveTo(make(containers, () -> create.exec().getId()), next);
    } catch (DockerException e) {
      throw new ClusterFailed(
          node.name() + ": " + EngineErrorExplainer.explain(Engine.reason(e)), e);
    }
  }

  private static boolean isData(Bind bind, NodeSpec node) {
    return bind.getVolume().getPath().equals(node.dataPath());
  }

  private static Bind dataAt(String path, Bind bind) {
    return new Bind(bind.getPath(), new Volume(path), bind.getAccessMode());
  }

  private HostConfig network(NodeSpec node, Map<String, String> addresses, String address) {
    return HostConfig.newHostConfig()
        .withNetworkMode(spec.runName())
        .withCapAdd(Capability.NET_ADMIN)
        .withExtraHosts(hosts(addresses))
        .withPortBindings(reach.isDirect() ? List.of() : published(node, address));
  }

  private static void connect(
      CreateContainerCmd create, NodeSpec node, String address, HostConfig host) {
    create
        .withHostName(node.settings().hostNames().stream().findFirst().orElse(node.name()))
        .withIpv4Address(address)
        .withExposedPorts(host.getPortBindings().getBindings().keySet().stream().toList());
  }

  /** Creates a container that holds the network of a node whose image has no bash and iptables. */
  private String holder(NodeSpec node, String address, HostConfig host, Map<String, String> labels)
      throws ClusterFailed {
    Map<String, String> own = new HashMap<>(labels);
    own.remove(DockerLabels.NODE);
    CreateContainerCmd create =
        ToolsImage.idle(engine, own, host).withName(spec.containerName(node) + "-network");
    connect(create, node, address, host);
    return make(containers, () -> create.exec().getId());
  }

  private List<PortBinding> published(NodeSpec node, String address) {
    String at = reach.interfaceFor(engine);
    return node.ports().stream()
        .map(port -> {
          int published =
              PublishedPorts.of(address, layout.portsPerNode(), node.ports().indexOf(port));
          Ports.Binding binding =
              at.isEmpty()
                  ? Ports.Binding.bindPort(published)
                  : Ports.Binding.bindIpAndPort(at, published);
          return new PortBinding(binding, ExposedPort.tcp(port));
        })
        .toList();
  }

  private void volume(NodeSpec node, String name, Map<String, String> own) throws ClusterFailed {
    CreateVolumeCmd create = engine.client().createVolumeCmd().withName(name).withLabels(own);
    if (node.diskMegabytes() > 0) {
      create.withDriverOpts(
          Map.of("type", "ext4", "device", device(node, name + LoopDisk.FILE_VOLUME, own)));
    }
    make(volumes, () -> create.exec().getName());
  }

  private String device(NodeSpec node, String name, Map<String, String> own) throws ClusterFailed {
    Map<String, String> labels = new HashMap<>(own);
    labels.put(DockerLabels.DISK_FILE, "1");
    CreateVolumeCmd create = engine.client().createVolumeCmd().withName(name).withLabels(labels);
    make(volumes, () -> create.exec().getName());
    String folder = engine.client().inspectVolumeCmd(name).exec().getMountpoint();
    return LoopDisk.make(Path.of(folder), node.diskMegabytes());
  }

  private String[] hosts(Map<String, String> addresses) {
    return spec.nodes().stream()
        .flatMap(node ->
            Stream.concat(Stream.of(node.name()), node.settings().hostNames().stream())
                .distinct()
                .map(name -> name + ":" + addresses.get(node.name())))
        .toArray(String[]::new);
  }

  /**
   * Creates one thing and remembers its name or id. A concurrent {@link #remove} (Ctrl-C) waits for
   * it, since it would stay otherwise.
   */
  private String make(Collection<String> things, Supplier<String> creation) throws ClusterFailed {
    underWay.readLock().lock();
    try {
      if (closed) {
        throw new ClusterFailed("the cluster was removed while it was being created");
      }
      String thing = creation.get();
      things.add(thing);
      return thing;
    } finally {
      underWay.readLock().unlock();
    }
  }

  /**
   * Removes everything created so far. Idempotent; may be called while {@link #make()} is running.
   * Returns when everything is removed.
   */
  public void remove() {
    closed = true;
    // An interrupted thread cannot use the engine.
    boolean interrupted = Thread.interrupted();
    underWay.writeLock().lock();
    try {
      if (!removed) {
        removed = true;
        ParallelTasks.each(List.copyOf(containers), RuntimeException.class, removal::container);
        volumes.forEach(removal::volume);
        networks.forEach(removal::network);
      }
    } finally {
      underWay.writeLock().unlock();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
