package minos.docker.node;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import minos.docker.ContainerSpec;
import minos.docker.ContainerSpec.NodeSpec;
import minos.docker.network.Subnet;
import minos.host.ServerFile;

/**
 * The containers of a cluster whose commands and files may name one another's addresses.
 *
 * @param spec with the names of the nodes; its containers are not created
 * @param fixedAddresses by node; the others get free ones
 * @param containers creates the container of a node from the addresses of all nodes
 */
public record ContainerLayout(
    ContainerSpec spec,
    Map<String, String> fixedAddresses,
    BiFunction<NodeSpec, Map<String, String>, Container> containers) {

  /** The specification of a container, and the files that it gets. */
  public record Container(NodeSpec spec, List<ServerFile> files) {}

  /** Containers that are as the specification says, at any addresses. */
  public static ContainerLayout of(ContainerSpec spec) {
    return new ContainerLayout(spec, Map.of(), (node, addresses) -> new Container(node, List.of()));
  }

  /** The addresses in the order of the nodes. */
  Map<String, String> addresses(Subnet subnet) {
    Iterator<String> free =
        subnet.nodeAddresses(spec.nodes().size()).stream()
            .filter(address -> !fixedAddresses.containsValue(address))
            .iterator();
    Map<String, String> addresses = new LinkedHashMap<>();
    for (NodeSpec node : spec.nodes()) {
      addresses.put(
          node.name(), Objects.requireNonNullElseGet(fixedAddresses.get(node.name()), free::next));
    }
    return addresses;
  }

  /** The number of published ports to reserve for each node. */
  public int portsPerNode() {
    return spec.nodes().stream().mapToInt(node -> node.ports().size()).max().orElse(0);
  }
}
