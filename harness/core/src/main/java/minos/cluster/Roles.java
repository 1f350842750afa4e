package minos.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The roles of a cluster. Its nodes are numbered through all of them, in their order. */
public record Roles(List<NodeRole> all) {
  /** The roles of a store whose nodes are all alike, as far as its nodes are not known yet. */
  public static final Roles NONE = new Roles(List.of());

  /** One role without a name. */
  public static Roles alike(List<String> nodes) {
    return new Roles(List.of(new NodeRole("", nodes, NodeRole.Use.SERVER, true, true)));
  }

  /** These roles, or if there are none, one for all nodes. */
  public Roles orAlike(List<String> nodes) {
    return all.isEmpty() ? alike(nodes) : this;
  }

  public boolean areNamed() {
    return all.stream().anyMatch(role -> !role.name().isEmpty());
  }

  public Optional<NodeRole> named(String name) {
    return all.stream().filter(role -> role.name().equals(name)).findFirst();
  }

  public NodeRole of(String node) {
    return all.stream()
        .filter(role -> role.nodes().contains(node))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no node " + node));
  }

  /** A copy in which a node has left its role for another. */
  public Roles moving(String node, String to) {
    return new Roles(
        all.stream()
            .map(role -> {
              List<String> nodes = new ArrayList<>(role.nodes());
              nodes.remove(node);
              if (role.name().equals(to)) {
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
  public List<NodeRole> hit() {
    return all.stream().filter(NodeRole::isHit).toList();
  }

  /** The role whose leader a run follows; if possible one that faults hit and clients talk to. */
  public NodeRole main() {
    return all.stream()
        .min(
            Comparator.comparing((NodeRole role) -> !role.isHit())
                .thenComparing(role -> !role.hasLeader())
                .thenComparing(role -> !role.servesClients()))
        .orElseThrow();
  }

  public List<String> nodes(Predicate<NodeRole> wanted) {
    return all.stream().filter(wanted).flatMap(role -> role.nodes().stream()).toList();
  }

  public int nodeCount() {
    return nodes(role -> true).size();
  }

  /** The nodes that clients talk to. */
  public List<String> clientNodes() {
    return nodes(NodeRole::servesClients);
  }

  /** The number of nodes by the name of each role; empty if the roles have no names. */
  public SequencedMap<String, Integer> counts() {
    SequencedMap<String, Integer> counts = new LinkedHashMap<>();
    all.stream()
        .filter(role -> !role.name().isEmpty())
        .forEach(role -> counts.put(role.name(), role.nodes().size()));
    return counts;
  }

  /** Such as {@code etcd n1 n2 n3 · db n4 n5 · proxy n6 (helper)}. */
  public String inWords() {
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
