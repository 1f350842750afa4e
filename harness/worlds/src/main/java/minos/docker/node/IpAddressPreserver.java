package minos.docker.node;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Network;
import com.github.dockerjava.api.model.VersionComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.LongStream;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.docker.Engine;
import minos.docker.engine.DockerObjectRemover;
import minos.docker.image.ToolsImage;
import minos.docker.network.Subnet;

/**
 * Preserves container addresses across restarts in a network without fixed addresses. Docker gives
 * a starting container the lowest free address, and Podman the next unused one. A changed address
 * would break its peers and the partition rules.
 */
public final class IpAddressPreserver {
  private static final int PLACEHOLDERS_MAX = 16;

  private final Engine engine;
  private final String network;
  private final Map<String, String> labels;
  private final Map<String, String> originalAddresses = new HashMap<>();

  /** Starts a container. */
  interface Starter {
    void run() throws FaultNotInjected;
  }

  /**
   * Remembers the addresses of running containers in a network that they share.
   *
   * @param labels the labels for the placeholder containers
   */
  public IpAddressPreserver(Engine engine, List<String> containers, Map<String, String> labels)
      throws ClusterFailed {
    this.engine = engine;
    this.labels = labels;
    List<String> sharedNetworks =
        new ArrayList<>(new TreeSet<>(networks(containers.getFirst()).keySet()));
    containers.forEach(id -> sharedNetworks.removeIf(name -> addressIn(name, id).isEmpty()));
    // Docker's default network, "bridge", is the last choice.
    this.network =
        sharedNetworks.stream()
            .min(Comparator.comparing("bridge"::equals)) // false sorts before true
            .orElseThrow(() ->
                new ClusterFailed(
                    "the containers have no network in common; call withNetwork with the same"
                        + " Network on each"));
    containers.forEach(id -> originalAddresses.put(id, addressIn(network, id)));
  }

  public String originalAddress(String container) {
    return Objects.requireNonNull(originalAddresses.get(container));
  }

  /**
   * Starts a container at its original address. Podman can be asked for it. Docker may refuse that
   * in a network without a configured subnet, so placeholder containers occupy all free addresses
   * below it.
   */
  synchronized void restartAtOriginalAddress(String node, String container, Starter starter)
      throws FaultNotInjected {
    List<String> placeholders = new ArrayList<>();
    try {
      long placeholderCount = 0;
      if (isPodman()) {
        reconnectAtOriginalAddress(container);
      } else if (!hasFixedAddress(container)) {
        placeholderCount = countFreeBelow(originalAddress(container));
      }
      for (long i = 0; i < placeholderCount; i++) {
        HostConfig hostConfig = HostConfig.newHostConfig().withNetworkMode(network);
        placeholders.add(
            ToolsImage.idleContainerCommand(engine, labels, hostConfig).exec().getId());
        engine.client().startContainerCmd(placeholders.getLast()).exec();
      }
      starter.run();
      String newAddress = addressIn(network, container);
      if (!newAddress.isEmpty() && !newAddress.equals(originalAddress(container))) {
        throw new FaultNotInjected(
            "%s restarted at %s instead of %s; do not share its network with other tests, or disable kill faults"
                .formatted(node, newAddress, originalAddress(container)));
      }
    } catch (DockerException e) {
      throw new FaultNotInjected(node + " does not start: " + Engine.reason(e), e);
    } finally {
      placeholders.forEach(new DockerObjectRemover(engine)::removeContainer);
    }
  }

  private boolean isPodman() {
    List<VersionComponent> components = engine.client().versionCmd().exec().getComponents();
    return components != null
        && components.stream().anyMatch(it -> String.valueOf(it.getName()).startsWith("Podman"));
  }

  /** Fixes the address of a stopped container, and keeps its names in the network. */
  void reconnectAtOriginalAddress(String container) {
    List<String> aliases =
        Optional.ofNullable(networks(container).get(network))
            .map(ContainerNetwork::getAliases)
            .orElse(List.of());
    ContainerNetwork endpoint =
        new ContainerNetwork()
            .withAliases(aliases)
            .withIpamConfig(
                new ContainerNetwork.Ipam().withIpv4Address(originalAddress(container)));
    engine
        .client()
        .disconnectFromNetworkCmd()
        .withNetworkId(network)
        .withContainerId(container)
        .exec();
    engine
        .client()
        .connectToNetworkCmd()
        .withNetworkId(network)
        .withContainerId(container)
        .withContainerNetwork(endpoint)
        .exec();
  }

  /** Whether the container has a static IP address, for example from a compose file. */
  private boolean hasFixedAddress(String container) {
    return Optional.ofNullable(networks(container).get(network))
        .map(ContainerNetwork::getIpamConfig)
        .map(ContainerNetwork.Ipam::getIpv4Address)
        .filter(address -> !address.isEmpty())
        .isPresent();
  }

  private long countFreeBelow(String address) {
    var networkDetails = engine.client().inspectNetworkCmd().withNetworkId(network).exec();
    List<Long> usedAddresses =
        networkDetails.getContainers().values().stream()
            .map(container -> String.valueOf(container.getIpv4Address()))
            .filter(IpAddressPreserver::isIpv4)
            .map(Subnet::toNumber)
            .toList();
    // The first two addresses belong to the network and its gateway.
    long firstAssignable =
        networkDetails.getIpam().getConfig().stream()
            .map(IpAddressPreserver::assignableRange)
            .filter(IpAddressPreserver::isIpv4)
            .mapToLong(range -> Subnet.toNumber(range) + 2)
            .findFirst()
            .orElse(Subnet.toNumber(address));
    return LongStream.range(firstAssignable, Subnet.toNumber(address))
        .filter(candidate -> !usedAddresses.contains(candidate))
        .limit(PLACEHOLDERS_MAX)
        .count();
  }

  /** Early releases of Docker 29 send an empty range instead of none. */
  static String assignableRange(Network.Ipam.Config pool) {
    String range = pool.getIpRange();
    return range == null || range.isEmpty() ? String.valueOf(pool.getSubnet()) : range;
  }

  private static boolean isIpv4(String address) {
    return address.contains(".");
  }

  /**
   * The container's address in a network; empty if the container is down, or not in that network.
   */
  private String addressIn(String networkName, String container) {
    ContainerNetwork endpoint = networks(container).get(networkName);
    return endpoint == null ? "" : Objects.requireNonNullElse(endpoint.getIpAddress(), "");
  }

  private Map<String, ContainerNetwork> networks(String container) {
    return engine.inspect(container).getNetworkSettings().getNetworks();
  }
}
