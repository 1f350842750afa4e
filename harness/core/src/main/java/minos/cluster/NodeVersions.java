package minos.cluster;

import java.util.List;
import java.util.stream.Collectors;

/** The versions of a store that its nodes can run, for upgrades. */
public interface NodeVersions {
  /** All versions, in the order of the upgrades. */
  List<String> names();

  /** The version that a node is running, or will run after its next start. */
  String of(String node);

  /** The version of each node: {@code n1=old, n2=new}. */
  default String describe(List<Node> nodes) {
    return nodes.stream()
        .map(node -> node.name() + "=" + of(node.name()))
        .collect(Collectors.joining(", "));
  }

  /** Sets the version for a stopped node's next start; the node keeps its disk. */
  void choose(String node, String version) throws FaultNotInjected;

  /**
   * Waits until a started node serves requests.
   *
   * @throws FaultNotInjected with the node's last output, if it does not serve
   */
  void awaitService(Node node) throws FaultNotInjected;

  /** Whether a node can return to an earlier version. */
  boolean canDowngrade();
}
