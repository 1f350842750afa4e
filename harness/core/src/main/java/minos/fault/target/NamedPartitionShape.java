package minos.fault.target;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import minos.cluster.Grudge;
import minos.generate.Seed;

/** The partition shapes that users select by name, such as {@code partition-ring}. */
public enum NamedPartitionShape implements PartitionShape {
  ONE(2, 1, "isolates one node"),
  /** Separates a random minority from the rest; two halves if the number of nodes is even. */
  HALVES(2, 1, "separates a minority from the rest"),
  /** Each node reaches as many neighbours as it needs for a majority. */
  RING(4, 1, "each node reaches a majority, but no two nodes the same majority"),
  BRIDGE(3, 1, "two halves, connected by one node"),
  ONE_WAY(2, 1, "two halves; messages pass in one direction only"),
  /** Separates the current leader, alone or with a few others, from the majority. */
  LEADER(3, 3, "separates the leader, alone or with a few others, from the majority"),
  ALL(2, 1, "isolates every node"),
  /**
   * Separates a minority without the leader, so that the leader can continue without an election.
   */
  FOLLOWERS(3, 0, "separates a minority without the leader from the rest"),
  MINORITY_THIRD(4, 0, "separates fewer than a third from the rest"),
  /**
   * Jepsen's algorithm for many nodes: adds links to the nodes with the fewest, until each reaches
   * a majority.
   */
  RING_BY_CHANCE(4, 0, "each node reaches a majority, over randomly drawn links"),
  NEIGHBOURS(4, 0, "each node reaches only its two neighbours on a ring"),
  PRIMARIES(2, 0, "isolates every node that claims to be leader");

  private final int nodesMin;
  private final int weight;
  private final String summary;
  private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

  NamedPartitionShape(int nodesMin, int weight, String summary) {
    this.nodesMin = nodesMin;
    this.weight = weight;
    this.summary = summary;
  }

  /** The smallest number of nodes for which the shape has an effect. */
  int nodesMin() {
    return nodesMin;
  }

  @Override
  public boolean cuts(int nodes) {
    return nodes >= nodesMin;
  }

  @Override
  public String label() {
    return label;
  }

  @Override
  public String summary() {
    return summary;
  }

  @Override
  public int weight() {
    return weight;
  }

  @Override
  public boolean needsLeader() {
    return this == LEADER || this == PRIMARIES || this == FOLLOWERS;
  }

  /**
   * Returns the partition of these nodes; if no leader is known, {@link #LEADER} chooses a random
   * node.
   */
  @Override
  public Grudge grudge(List<String> nodes, List<String> primaries, Seed seed) {
    if (nodes.size() < nodesMin) {
      throw new IllegalArgumentException(label() + " has no effect on " + nodes.size() + " nodes");
    }
    List<String> shuffled = seed.shuffle(nodes);
    int half = nodes.size() / 2;
    return switch (this) {
      case ONE -> PartitionShape.islands(shuffled.subList(0, 1), shuffled.subList(1, nodes.size()));
      case HALVES ->
          PartitionShape.islands(shuffled.subList(0, half), shuffled.subList(half, nodes.size()));
      case RING -> circle(shuffled, (nodes.size() / 2 + 1) / 2);
      case BRIDGE ->
          PartitionShape.islands(
              shuffled.subList(0, half), shuffled.subList(half + 1, nodes.size()));
      case ONE_WAY -> {
        int receivers = seed.child("deaf").flip() ? half : nodes.size() - half;
        yield withoutIncoming(
            shuffled.subList(0, receivers), shuffled.subList(receivers, nodes.size()));
      }
      case LEADER -> {
        List<String> first =
            primaries.isEmpty() ? shuffled : startingWith(primaries.getFirst(), shuffled);
        int few = primaries.isEmpty() ? 1 : 1 + seed.child("company").below((nodes.size() - 1) / 2);
        yield PartitionShape.islands(first.subList(0, few), first.subList(few, nodes.size()));
      }
      case ALL -> alone(nodes, nodes);
      case FOLLOWERS -> {
        List<String> first =
            primaries.isEmpty() ? shuffled : startingWith(primaries.getFirst(), shuffled);
        int many = nodes.size() / 2 + 1;
        yield PartitionShape.islands(first.subList(many, nodes.size()), first.subList(0, many));
      }
      case MINORITY_THIRD -> {
        int few = (nodes.size() - 1) / 3;
        yield PartitionShape.islands(shuffled.subList(0, few), shuffled.subList(few, nodes.size()));
      }
      case RING_BY_CHANCE -> linkedByChance(nodes, seed);
      case NEIGHBOURS -> circle(shuffled, 1);
      case PRIMARIES -> alone(primaries.isEmpty() ? shuffled.subList(0, 1) : primaries, nodes);
    };
  }

  /**
   * Repeatedly links two of the nodes with the fewest links, until each node reaches a majority.
   * Symmetric; unlike in {@link #RING}, two nodes may reach the same ones, and some may reach more
   * than needed.
   */
  private static Grudge linkedByChance(List<String> nodes, Seed seed) {
    Map<String, Set<String>> heard = new TreeMap<>();
    nodes.forEach(node -> heard.put(node, new TreeSet<>(Set.of(node))));
    Seed draw = seed;
    while (true) {
      String leastConnected = leastConnected(heard, nodes, draw.shuffle(nodes));
      if (size(heard, leastConnected) > nodes.size() / 2) {
        return new Grudge(everyoneBut(heard, nodes));
      }
      draw = draw.next();
      List<String> disconnected = new ArrayList<>(draw.shuffle(nodes));
      disconnected.removeAll(heard.getOrDefault(leastConnected, Set.of()));
      String other = leastConnected(heard, nodes, disconnected);
      Objects.requireNonNull(heard.get(leastConnected)).add(other);
      Objects.requireNonNull(heard.get(other)).add(leastConnected);
      draw = draw.next();
    }
  }

  /** Returns the first of the candidates that reach the fewest nodes. */
  private static String leastConnected(
      Map<String, Set<String>> heard, List<String> nodes, List<String> candidates) {
    return candidates.stream()
        .min(Comparator.comparingInt(node -> size(heard, node)))
        .orElse(nodes.getFirst());
  }

  private static int size(Map<String, Set<String>> heard, String node) {
    return heard.getOrDefault(node, Set.of()).size();
  }

  private static Map<String, Set<String>> everyoneBut(
      Map<String, Set<String>> heard, List<String> nodes) {
    Map<String, Set<String>> drops = new TreeMap<>();
    heard.forEach((node, all) -> {
      Set<String> others = new TreeSet<>(nodes);
      others.removeAll(all);
      drops.put(node, others);
    });
    return drops;
  }

  /** Isolates each of these nodes from all others. */
  private static Grudge alone(List<String> isolated, List<String> nodes) {
    Map<String, Set<String>> heard = new TreeMap<>();
    for (String node : nodes) {
      Set<String> all = new TreeSet<>(isolated.contains(node) ? List.of() : nodes);
      all.removeAll(isolated);
      all.add(node);
      heard.put(node, all);
    }
    return new Grudge(everyoneBut(heard, nodes));
  }

  private static List<String> startingWith(String node, List<String> nodes) {
    return Stream.concat(Stream.of(node), nodes.stream().filter(other -> !other.equals(node)))
        .toList();
  }

  private static Grudge withoutIncoming(List<String> receivers, List<String> unheardSenders) {
    Map<String, Set<String>> drops = new HashMap<>();
    receivers.forEach(node -> drops.put(node, new TreeSet<>(unheardSenders)));
    return new Grudge(drops);
  }

  /**
   * Each node on a ring reaches its nearest neighbours, as many on the left as on the right.
   *
   * @param reach how many on each side
   */
  private static Grudge circle(List<String> circle, int reach) {
    int size = circle.size();
    Map<String, Set<String>> drops = new TreeMap<>();
    for (int i = 0; i < size; i++) {
      Set<String> dropped = new HashSet<>();
      for (int distance = reach + 1; distance < size - reach; distance++) {
        dropped.add(circle.get((i + distance) % size));
      }
      drops.put(circle.get(i), dropped);
    }
    return new Grudge(drops);
  }
}
