package minos.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.cluster.capability.StoreVariants;

/**
 * The system under test, its nodes, and where they run: containers, the simulation or processes.
 *
 * @param flaws ids of the bugs that are deliberately planted in the system
 * @param image container image; empty for the system's default image
 * @param program the user's command line for starting a node; may be empty
 * @param latency message latency between nodes, if Minos provides the network; empty for a fast
 *     local network
 * @param swarm whether the seed also randomizes the simulation's settings
 * @param firstNode the first node's number: 1 for {@code n1}
 * @param roles the nodes' roles; none if all nodes are alike
 * @param variables the store's variables, by name
 * @param hosts the nodes' machines, from {@code --hosts}
 */
public record Deployment(
    String system,
    World world,
    int nodes,
    List<String> flaws,
    String image,
    List<String> program,
    Optional<Latency> latency,
    boolean swarm,
    int firstNode,
    Roles roles,
    Map<String, String> variables,
    List<String> hosts) {

  /** Creates a deployment with the default network and no user-provided program. */
  public Deployment(String system, World world, int nodes, List<String> flaws, String image) {
    this(
        system,
        world,
        nodes,
        flaws,
        image,
        /* program= */ List.of(),
        /* latency= */ Optional.empty(),
        /* swarm= */ false,
        /* firstNode= */ 1,
        Roles.NONE,
        /* variables= */ Map.of(),
        /* hosts= */ List.of());
  }

  public Deployment in(World newWorld) {
    return new Deployment(
        system, newWorld, nodes, flaws, image, program, latency, swarm, firstNode, roles, variables,
        hosts);
  }

  /** A copy on these machines. */
  public Deployment on(List<String> machines) {
    List<String> copy = List.copyOf(machines);
    return new Deployment(
        system, world, nodes, flaws, image, program, latency, swarm, firstNode, roles, variables,
        copy);
  }

  public Deployment withNodes(int count) {
    return new Deployment(
        system, world, count, flaws, image, program, latency, swarm, firstNode, roles, variables,
        hosts);
  }

  public Deployment withFlaws(List<String> ids) {
    return new Deployment(
        system, world, nodes, ids, image, program, latency, swarm, firstNode, roles, variables,
        hosts);
  }

  /** A copy whose nodes are started by this command. */
  public Deployment running(List<String> command) {
    List<String> copy = List.copyOf(command);
    return new Deployment(
        system, world, nodes, flaws, image, copy, latency, swarm, firstNode, roles, variables,
        hosts);
  }

  /** A copy with this latency between nodes. */
  public Deployment apart(Optional<Latency> newLatency) {
    return new Deployment(
        system,
        world,
        nodes,
        flaws,
        image,
        program,
        newLatency,
        swarm,
        firstNode,
        roles,
        variables,
        hosts);
  }

  /** A copy with randomized simulation settings turned on or off. */
  public Deployment inSwarm(boolean isSwarm) {
    return new Deployment(
        system, world, nodes, flaws, image, program, latency, isSwarm, firstNode, roles, variables,
        hosts);
  }

  /** A copy whose first node has this number. */
  public Deployment numberedFrom(int first) {
    return new Deployment(
        system, world, nodes, flaws, image, program, latency, swarm, first, roles, variables,
        hosts);
  }

  /** A copy with the roles and the variables of a store. */
  public Deployment of(StoreVariants store) {
    return with(store.roles(), store.variables());
  }

  /** A copy with these roles and variable values. Named roles also set the number of nodes. */
  public Deployment with(Roles newRoles, Map<String, String> values) {
    int count = newRoles.areNamed() ? newRoles.nodeCount() : nodes;
    return new Deployment(
        system, world, count, flaws, image, program, latency, swarm, firstNode, newRoles, values,
        hosts);
  }

  /** This deployment's store variables and node counts per role. */
  public StoreChoices choices() {
    return new StoreChoices(variables, roles.counts());
  }

  /** The names of the nodes: {@code n1, n2, ...}, or {@code n0, n1, ...}. */
  public List<String> nodeNames() {
    return nodeNames(firstNode, nodes);
  }

  /** The names of {@code count} nodes, starting at {@code n1}. */
  public static List<String> nodeNames(int count) {
    return nodeNames(1, count);
  }

  /**
   * The names of {@code count} consecutive nodes.
   *
   * @param first number in the name of the first node
   */
  public static List<String> nodeNames(int first, int count) {
    return IntStream.range(first, first + count).mapToObj(n -> "n" + n).toList();
  }
}
