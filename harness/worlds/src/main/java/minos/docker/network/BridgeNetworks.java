package minos.docker.network;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Network;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;
import minos.docker.engine.EngineErrorExplainer;

/** Creates Docker networks, each with an unused subnet. */
public final class BridgeNetworks {
  private BridgeNetworks() {}

  /** Creates a Docker network with a given subnet. */
  public interface NetworkCreator {
    void createIn(Subnet subnet) throws ClusterFailed;
  }

  /**
   * Creates a network with the first subnet that the engine accepts.
   *
   * @param fixedAddresses the addresses that the subnet must contain
   */
  public static Subnet createInFreeSubnet(
      Engine engine, Collection<String> fixedAddresses, NetworkCreator creator)
      throws ClusterFailed {
    String lastError = "all subnets of Minos are in use; remove unused Docker networks";
    List<Subnet> candidates =
        fixedAddresses.isEmpty()
            ? Subnet.freeSubnets(usedSubnets(engine))
            : List.of(subnetContaining(fixedAddresses, usedSubnets(engine)));
    for (Subnet subnet : candidates) {
      try {
        creator.createIn(subnet);
        return subnet;
      } catch (DockerException e) {
        lastError = Engine.reason(e);
        boolean isTakenByAnotherRun = lastError.contains("overlap");
        if (!isTakenByAnotherRun) {
          throw new ClusterFailed(EngineErrorExplainer.explain(lastError), e);
        }
      }
    }
    throw new ClusterFailed("Docker cannot create a network: " + lastError);
  }

  private static Subnet subnetContaining(
      Collection<String> fixedAddresses, List<Subnet> usedSubnets) throws ClusterFailed {
    Set<String> gateways =
        fixedAddresses.stream().map(Subnet::gatewayOf).collect(Collectors.toSet());
    boolean spansSeveralSubnets = gateways.size() > 1;
    boolean includesGateway = !Collections.disjoint(gateways, fixedAddresses);
    if (spansSeveralSubnets || includesGateway) {
      throw new ClusterFailed(
          "fixed addresses must differ only in their last number, which must not be 1: "
              + String.join(", ", fixedAddresses));
    }
    Subnet subnet = Subnet.containing(fixedAddresses.iterator().next());
    if (usedSubnets.stream().anyMatch(subnet::overlaps)) {
      throw new ClusterFailed(
          "the fixed addresses are in %s, which another network of this machine uses; remove that network, for example with 'docker compose down'"
              .formatted(subnet));
    }
    return subnet;
  }

  public static void create(Engine engine, String name, Subnet subnet, Map<String, String> labels) {
    engine
        .client()
        .createNetworkCmd()
        .withName(name)
        .withDriver("bridge")
        .withCheckDuplicate(true)
        .withLabels(labels)
        .withIpam(
            new Network.Ipam()
                .withConfig(
                    new Network.Ipam.Config()
                        .withSubnet(subnet.toString())
                        .withGateway(subnet.gateway())))
        .exec();
  }

  private static List<Subnet> usedSubnets(Engine engine) throws ClusterFailed {
    try {
      Stream<String> engineSubnets =
          engine.client().listNetworksCmd().exec().stream()
              .map(Network::getIpam)
              .filter(ipam -> ipam != null && ipam.getConfig() != null)
              .flatMap(ipam -> ipam.getConfig().stream())
              .map(config -> String.valueOf(config.getSubnet()));
      Stream<String> localSubnets =
          NetworkInterface.networkInterfaces()
              .flatMap(networkInterface -> networkInterface.getInterfaceAddresses().stream())
              .map(address ->
                  address.getAddress().getHostAddress() + "/" + address.getNetworkPrefixLength());
      return Stream.concat(engineSubnets, localSubnets)
          .map(Subnet::parse)
          .flatMap(Optional::stream)
          .toList();
    } catch (SocketException e) {
      throw new ClusterFailed(
          "cannot read the network interfaces of this machine: " + e.getMessage(), e);
    }
  }
}
