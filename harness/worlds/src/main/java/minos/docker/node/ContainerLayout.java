package minos.docker.node;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import minos.docker.ContainerSpec;
import minos.docker.ContainerSpec.NodeSpec;
import minos.docker.network.Subnet;

/**
 * Describes a cluster's containers, whose commands and files may depend on the nodes' addresses.
 *
 * @param spec holds the spec of each node, which is the input of {@code containerFactory}
 * @param fixedAddresses static addresses by node; other nodes get free addresses
 * @param containerFactory creates a node's container from the addresses of all nodes
 */
public record ContainerLayout(
    ContainerSpec spec,
    Map<String, String> fixedAddresses,
    BiFunction<NodeSpec, Map<String, String>, NodeSpec> containerFactory) {

  /** A layout that uses the node specs unchanged, with no fixed addresses. */
  public static ContainerLayout of(ContainerSpec spec) {
    return new ContainerLayout(spec, /* fixedAddresses= */ Map.of(), (node, addresses) -> node);
  }

  /** The address of each node by its name, in the order of the nodes. */
  Map<String, String> addresses(Subnet subnet) {
    Iterator<String> freeAddresses =
        subnet.nodeAddresses(spec.nodes().size()).stream()
            .filter(address -> !fixedAddresses.containsValue(address))
            .iterator();
    Map<String, String> addresses = new LinkedHashMap<>();
    for (NodeSpec node : spec.nodes()) {
      addresses.put(
          node.name(),
          Objects.requireNonNullElseGet(fixedAddresses.get(node.name()), freeAddresses::next));
    }
    return addresses;
  }

  /** The number of published ports to reserve for each node. */
  public int portsPerNode() {
    return spec.nodes().stream().mapToInt(node -> node.ports().size()).max().orElse(0);
  }
}
