package minos.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The kinds of nodes in a cluster, such as db and proxy. Nodes are numbered across all roles. */
public record Roles(List<NodeRole> all) {
  /** Placeholder for a store without roles, until its nodes are known. */
  public static final Roles NONE = new Roles(List.of());

  /** Puts all nodes in one unnamed role. */
  public static Roles singleRole(List<String> nodes) {
    return new Roles(
        List.of(
            new NodeRole(
                /* name= */ "",
                nodes,
                NodeRole.Use.SERVER,
                /* servesClients= */ true,
                /* hasLeader= */ true)));
  }

  /** These roles or, if there are none, one unnamed role with all nodes. */
  public Roles orSingleRole(List<String> nodes) {
    return all.isEmpty() ? singleRole(nodes) : this;
  }

  public boolean areNamed() {
    return all.stream().anyMatch(role -> !role.name().isEmpty());
  }

  public Optional<NodeRole> findByName(String name) {
    return all.stream().filter(role -> role.name().equals(name)).findFirst();
  }

  public NodeRole roleOf(String node) {
    return all.stream()
        .filter(role -> role.nodes().contains(node))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no node " + node));
  }

  /** A copy with a node moved to another role. */
  public Roles withNodeMoved(String node, String newRole) {
    return new Roles(
        all.stream()
            .map(role -> {
              List<String> nodes = new ArrayList<>(role.nodes());
              nodes.remove(node);
              if (role.name().equals(newRole)) {
                nodes.add(node);
              }
              return new NodeRole(
                  role.name(),
                  List.copyOf(nodes),
                  role.use(),
                  role.servesClients(),
                  role.hasLeader());
            })
            .toList());
  }

  /** The roles that faults hit. */
  public List<NodeRole> faultTargets() {
    return all.stream().filter(NodeRole::isFaultTarget).toList();
  }

  /**
   * The role whose leader a run tracks. Prefers a role that is a fault target, then one that has a
   * leader, then one that serves clients.
   */
  public NodeRole mainRole() {
    // The sort keys are negated because false sorts first.
    return all.stream()
        .min(
            Comparator.comparing((NodeRole role) -> !role.isFaultTarget())
                .thenComparing(role -> !role.hasLeader())
                .thenComparing(role -> !role.servesClients()))
        .orElseThrow();
  }

  public List<String> nodes(Predicate<NodeRole> filter) {
    return all.stream().filter(filter).flatMap(role -> role.nodes().stream()).toList();
  }

  public int nodeCount() {
    return nodes(role -> true).size();
  }

  /** The nodes that clients talk to. */
  public List<String> clientNodes() {
    return nodes(NodeRole::servesClients);
  }

  /** Node counts by role name; empty if the roles are unnamed. */
  public SequencedMap<String, Integer> counts() {
    SequencedMap<String, Integer> counts = new LinkedHashMap<>();
    all.stream()
        .filter(role -> !role.name().isEmpty())
        .forEach(role -> counts.put(role.name(), role.nodes().size()));
    return counts;
  }

  /** Describes the roles: {@code etcd n1 n2 n3 · db n4 n5 · proxy n6 (helper)}. */
  public String describe() {
    return all.stream()
        .filter(role -> !role.nodes().isEmpty())
        .map(role ->
            role.name()
                + " "
                + String.join(" ", role.nodes())
                + (role.use() == NodeRole.Use.SERVER ? "" : " (" + role.use().label() + ")"))
        .collect(Collectors.joining(" · "));
  }
}
