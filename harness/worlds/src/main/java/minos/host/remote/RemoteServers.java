package minos.host.remote;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Capabilities;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.NodeClock;
import minos.host.ParallelTasks;
import minos.host.cluster.HostServers;
import minos.host.cluster.ServerLocation;
import minos.host.net.HostNetwork;
import minos.log.MinosLog;
import minos.time.Time;

/**
 * Servers on connected {@link RemoteHost}s. Each world's subclass defines how clients reach them,
 * and removes the resources that it has created. Here, {@link FaultNotInjected} means that a
 * command on a host failed.
 */
public abstract class RemoteServers<N extends RemoteNode> extends HostServers<N> {
  /** The faults that need iproute2 and perl on the hosts. */
  public static final Set<Capability> PACKET_FAULTS =
      Set.of(
          Capability.PACKETS_LOSS,
          Capability.PACKETS_DELAY,
          Capability.PACKETS_DUPLICATE,
          Capability.PACKETS_NETEM,
          Capability.PACKETS_HALF_OPEN,
          Capability.PACKETS_RATE);

  /** The faults that need iptables on the hosts. */
  public static final Set<Capability> NETWORK_FAULTS =
      Stream.concat(
              PACKET_FAULTS.stream(),
              Stream.of(Capability.PARTITION, Capability.REJECT, Capability.PARTITION_CLIENT))
          .collect(Collectors.toUnmodifiableSet());

  /** The faults that need a server that Minos starts itself. */
  private static final Set<Capability> MANAGED_SERVER_FAULTS =
      Set.of(
          Capability.KILL,
          Capability.KILL_FOR_GOOD,
          Capability.STOP,
          Capability.WIPE,
          Capability.WIPE_RESTART,
          Capability.DISK_ROT,
          Capability.LOG_FILES,
          Capability.SNAPSHOT_FILES);

  private static final MinosLog LOG = MinosLog.of(RemoteServers.class);

  private final Map<Capability, String> unavailableReasons = new EnumMap<>(Capability.class);
  private final AtomicBoolean isClosed = new AtomicBoolean();

  protected RemoteServers(List<N> nodes, Time time) {
    super(nodes, time);
  }

  /** The address at which local clients reach a node's port. It stays valid across restarts. */
  public abstract InetSocketAddress address(String node, int port) throws ClusterFailed;

  /** Removes the resources that the world has created; the hosts are already healed. */
  protected abstract void removeHosts();

  /**
   * The faults that are unavailable on all remote hosts, with the reasons.
   *
   * @param isAttached whether somebody other than Minos manages the servers
   * @param hostNoun the word for the hosts in messages, such as {@code pods}
   */
  public static Map<Capability, String> alwaysUnavailableFaults(
      boolean isAttached, String hostNoun) {
    Map<Capability, String> unavailable =
        Capabilities.allMissingExcept(
            List.of(Set.copyOf(NETWORK_FAULTS), Set.of(Capability.PAUSE)),
            "Minos cannot inject it into "
                + hostNoun
                + "; define it in 'faults', or use --in docker");
    if (isAttached) {
      MANAGED_SERVER_FAULTS.forEach(fault ->
          unavailable.put(
              fault,
              "Minos neither ends attached servers nor changes their files; define it in"
                  + " 'faults'"));
    } else {
      unavailable.keySet().removeAll(MANAGED_SERVER_FAULTS);
    }
    return unavailable;
  }

  /** Translates server locations to the addresses that this machine must use. */
  public List<ServerLocation> toClientLocations(List<ServerLocation> internal)
      throws ClusterFailed {
    List<ServerLocation> external = new ArrayList<>();
    for (ServerLocation server : internal) {
      external.add(server.toExternal(this::address));
    }
    return external;
  }

  /**
   * Finds the processes of attached (externally managed) servers, and disables the faults that
   * would not reach them.
   */
  public void attachProcesses(List<ServerLocation> servers) throws ClusterFailed {
    try {
      for (ServerLocation server : servers) {
        RemoteNode node = node(server.node());
        Collection<Integer> ports = server.ports().values();
        AttachedServer attached = node.attach(server.address(), ports.iterator().next());
        Optional<String> whyNoPause = attached.attachForPause();
        whyNoPause.ifPresent(why -> markUnavailable(why, Capability.PAUSE));
        // Network faults can miss a server behind a forwarded port. A pod needs no such check: its
        // containers share one network, so no port is forwarded.
        if (!node.host().access().hasServerContainer()) {
          attached
              .whyNoNetworkFaults(ports)
              .ifPresent(why -> NETWORK_FAULTS.forEach(fault -> markUnavailable(why, fault)));
        }
      }
    } catch (FaultNotInjected e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  /** Disables the faults that need netem, such as reordering, if a host's kernel lacks it. */
  protected final void detectNetem() throws FaultNotInjected {
    List<Boolean> hasNetem =
        ParallelTasks.map(nodes, FaultNotInjected.class, node -> HostNetwork.hasNetem(node.host()));
    if (hasNetem.contains(false)) {
      markUnavailable(
          "the kernel of a host has no netem; load the module sch_netem", Capability.PACKETS_NETEM);
    }
  }

  public final void markUnavailable(String why, Capability... capabilities) {
    Stream.of(capabilities).forEach(capability -> unavailableReasons.putIfAbsent(capability, why));
  }

  @Override
  public Map<Capability, String> lacks() {
    return unavailableReasons;
  }

  /**
   * Probes the ports from the host, since a forwarded port accepts connections even if the server
   * does not.
   */
  @Override
  public List<String> closedPorts(ServerLocation internal, ServerLocation external) {
    RemoteHost host = node(internal.node()).host();
    return internal.closedPorts(port -> host.canConnectTo(internal.address(), port));
  }

  @Override
  public Map<String, String> description() {
    Map<String, String> properties = new TreeMap<>();
    nodes.forEach(node -> properties.put("address-" + node.name(), node.host().address()));
    try {
      ParallelTasks.map(
              nodes,
              FaultNotInjected.class,
              node -> Map.entry(node.name(), node.host().clockOffsetMillis()))
          .forEach(offset ->
              properties.put(
                  NodeClock.OFFSET_FIELD + offset.getKey(), offset.getValue().toString()));
    } catch (FaultNotInjected e) {
      LOG.warn("the offsets of the clocks are unknown: {}", e.getMessage());
    }
    return properties;
  }

  @Override
  public void collectLogs(Path folder) throws IOException {
    ParallelTasks.forEach(
        nodes,
        IOException.class,
        node -> {
          try {
            node.collectLogs(folder.resolve(node.name()));
          } catch (FaultNotInjected e) {
            throw new IOException(e.getMessage(), e);
          }
        });
  }

  @Override
  public void close() {
    super.close();
    if (!isClosed.getAndSet(true)) {
      release(nodes);
      removeHosts();
    }
  }

  /** Heals these hosts and removes their servers; warns about anything left behind. */
  public static void release(List<? extends RemoteNode> nodes) {
    ParallelTasks.forEach(
        nodes,
        RuntimeException.class,
        node -> node.release().ifPresent(leftovers -> LOG.warn("{}: {}", node.name(), leftovers)));
  }
}
