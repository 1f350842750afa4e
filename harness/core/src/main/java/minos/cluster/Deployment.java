package minos.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.cluster.capability.StoreVariants;

/**
 * The system under test, its nodes, and where they run: containers, the simulation or processes.
 *
 * @param flaws ids of planted flaws
 * @param image container image; empty for the system's default image
 * @param program the command line that starts a node, if the user provides the program; otherwise
 *     empty
 * @param latency message latency between nodes, if Minos provides the network; empty for a fast
 *     local network
 * @param swarm whether the simulation's settings are also drawn from the seed
 * @param firstNode number in the name of the first node: 1 for {@code n1}
 * @param roles the nodes' roles; none if all nodes are alike
 * @param variables the store's variables, by name
 * @param hosts the machines of the nodes, as given in {@code --hosts}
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

  /** Creates a deployment without user-provided machines. */
  public Deployment(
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
      Map<String, String> variables) {
    this(
        system, world, nodes, flaws, image, program, latency, swarm, firstNode, roles, variables,
        List.of());
  }

  /** Creates a deployment without roles and variables. */
  public Deployment(
      String system,
      World world,
      int nodes,
      List<String> flaws,
      String image,
      List<String> program,
      Optional<Latency> latency,
      boolean swarm,
      int firstNode) {
    this(
        system,
        world,
        nodes,
        flaws,
        image,
        program,
        latency,
        swarm,
        firstNode,
        Roles.NONE,
        Map.of());
  }

  /** Creates a deployment whose nodes are named {@code n1, n2, ...}. */
  public Deployment(
      String system,
      World world,
      int nodes,
      List<String> flaws,
      String image,
      List<String> program,
      Optional<Latency> latency,
      boolean swarm) {
    this(system, world, nodes, flaws, image, program, latency, swarm, 1);
  }

  /** Creates a deployment with the default network and no user-provided program. */
  public Deployment(String system, World world, int nodes, List<String> flaws, String image) {
    this(system, world, nodes, flaws, image, List.of(), Optional.empty(), false);
  }

  public Deployment in(World other) {
    return new Deployment(
        system, other, nodes, flaws, image, program, latency, swarm, firstNode, roles, variables,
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
  public Deployment running(List<String> words) {
    List<String> copy = List.copyOf(words);
    return new Deployment(
        system, world, nodes, flaws, image, copy, latency, swarm, firstNode, roles, variables,
        hosts);
  }

  /** A copy with this latency between nodes. */
  public Deployment apart(Optional<Latency> between) {
    return new Deployment(
        system, world, nodes, flaws, image, program, between, swarm, firstNode, roles, variables,
        hosts);
  }

  /** A copy with random or with default settings of the simulation. */
  public Deployment inSwarm(boolean drawn) {
    return new Deployment(
        system, world, nodes, flaws, image, program, latency, drawn, firstNode, roles, variables,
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

  public Deployment with(Roles others, Map<String, String> values) {
    int count = others.areNamed() ? others.nodeCount() : nodes;
    return new Deployment(
        system, world, count, flaws, image, program, latency, swarm, firstNode, others, values,
        hosts);
  }

  /** The choices that reproduce the store of this deployment. */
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
