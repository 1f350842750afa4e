package minos.fault.target;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Grudge;
import minos.generate.Seed;

/**
 * The partition shapes that users select by name, such as {@code partition-ring}. Each constant's
 * numbers are the smallest cluster size, and the {@link #weight}: how often it is drawn relative to
 * the others, or 0 if users must request it by name.
 */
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

  @Override
  public boolean canPartition(int nodeCount) {
    return nodeCount >= nodesMin;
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
    List<String> leaderFirst =
        Stream.concat(primaries.stream().limit(1), shuffled.stream())
            .distinct()
            .limit(nodes.size())
            .toList();
    int half = nodes.size() / 2;
    int majority = half + 1;
    return switch (this) {
      case ONE -> split(shuffled, /* firstGroupSize= */ 1);
      case HALVES -> split(shuffled, half);
      case RING -> ring(shuffled, /* radius= */ majority / 2);
      // The node at index half is the bridge: it is in neither group, so it reaches both.
      case BRIDGE ->
          PartitionShape.separateGroups(
              shuffled.subList(0, half), shuffled.subList(half + 1, nodes.size()));
      case ONE_WAY -> {
        List<String> droppingNodes =
            shuffled.subList(0, seed.child("deaf").flip() ? half : nodes.size() - half);
        yield grudgeWhere(
            nodes, (node, other) -> droppingNodes.contains(node) && !droppingNodes.contains(other));
      }
      case LEADER -> {
        int minority = (nodes.size() - 1) / 2;
        int followersOnLeaderSide = primaries.isEmpty() ? 0 : seed.child("company").below(minority);
        yield split(leaderFirst, 1 + followersOnLeaderSide);
      }
      case ALL -> isolate(nodes, nodes);
      case FOLLOWERS -> split(leaderFirst, majority);
      case MINORITY_THIRD -> split(shuffled, (nodes.size() - 1) / 3);
      case RING_BY_CHANCE -> randomMajorities(nodes, seed);
      case NEIGHBOURS -> ring(shuffled, /* radius= */ 1);
      case PRIMARIES -> isolate(primaries.isEmpty() ? shuffled.subList(0, 1) : primaries, nodes);
    };
  }

  /**
   * Links the two least-connected nodes until each node reaches a majority. Links are two-way.
   * Unlike {@link #RING}, majorities may be identical or larger than needed.
   */
  private static Grudge randomMajorities(List<String> nodes, Seed seed) {
    Set<List<String>> links = new HashSet<>();
    BiPredicate<String, String> reaches =
        (node, other) -> node.equals(other) || links.contains(List.of(node, other));
    ToLongFunction<String> reachableCount =
        node -> nodes.stream().filter(other -> reaches.test(node, other)).count();
    // Each iteration uses two seeds, one for each end of the new link.
    for (Seed stepSeed = seed; ; stepSeed = stepSeed.next().next()) {
      String node =
          Collections.min(stepSeed.shuffle(nodes), Comparator.comparingLong(reachableCount));
      if (reachableCount.applyAsLong(node) > nodes.size() / 2) {
        return grudgeWhere(nodes, reaches.negate());
      }
      String other =
          stepSeed.next().shuffle(nodes).stream()
              .filter(it -> !reaches.test(node, it))
              .min(Comparator.comparingLong(reachableCount))
              .orElseThrow();
      links.addAll(List.of(List.of(node, other), List.of(other, node)));
    }
  }

  /** Isolates each of these nodes from all others. */
  private static Grudge isolate(List<String> isolated, List<String> nodes) {
    return grudgeWhere(nodes, (node, other) -> isolated.contains(node) || isolated.contains(other));
  }

  /** Separates the first nodes from the rest. */
  private static Grudge split(List<String> nodes, int firstGroupSize) {
    return PartitionShape.separateGroups(
        nodes.subList(0, firstGroupSize), nodes.subList(firstGroupSize, nodes.size()));
  }

  /**
   * Each node on a ring reaches only its nearest neighbors.
   *
   * @param radius neighbors per side
   */
  private static Grudge ring(List<String> ring, int radius) {
    return grudgeWhere(
        ring,
        (node, other) -> {
          int distance = Math.abs(ring.indexOf(node) - ring.indexOf(other));
          return Math.min(distance, ring.size() - distance) > radius;
        });
  }

  /**
   * @param drops whether the first node drops packets from the second
   */
  private static Grudge grudgeWhere(List<String> nodes, BiPredicate<String, String> drops) {
    Map<String, Set<String>> droppedByNode = new TreeMap<>();
    for (String node : nodes) {
      droppedByNode.put(
          node,
          nodes.stream()
              .filter(other -> !other.equals(node) && drops.test(node, other))
              .collect(Collectors.toSet()));
    }
    return new Grudge(droppedByNode);
  }
}
