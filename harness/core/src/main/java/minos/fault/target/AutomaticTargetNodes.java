package minos.fault.target;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import minos.generate.Seed;

/**
 * Nodes chosen by count or leadership when the fault begins. Each constant's number is its {@link
 * #weight}: how often it is drawn relative to the others, or 0 if users must request it by name.
 */
public enum AutomaticTargetNodes implements TargetNodes {
  ONE(1, "one node"),
  MINORITY(1, "the largest minority"),
  MAJORITY(1, "the smallest majority"),
  /** The leader when the fault begins. */
  LEADER(3, "the current leader"),
  ALL(1, "every node"),
  /** A node that is not the leader when the fault begins. */
  FOLLOWER(0, "a node that is not the leader"),
  MINORITY_THIRD(0, "fewer than a third of the nodes"),
  /** A random number of random nodes, at least one. */
  RANDOM(0, "a random number of nodes"),
  /** Every node that claims to be leader when the fault begins, rightly or not. */
  PRIMARIES(0, "every node that claims to be leader");

  private final int weight;
  private final String summary;
  private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

  AutomaticTargetNodes(int weight, String summary) {
    this.weight = weight;
    this.summary = summary;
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
  public boolean appliesToClusterSize(int nodeCount) {
    return targetCount(nodeCount) > 0;
  }

  @Override
  public int targetCountMax(int nodeCount) {
    return this == RANDOM || this == PRIMARIES ? nodeCount : targetCount(nodeCount);
  }

  @Override
  public int weight() {
    return weight;
  }

  @Override
  public boolean needsLeader() {
    return this == LEADER || this == PRIMARIES || this == FOLLOWER;
  }

  /**
   * The number of nodes that are hit in a cluster of this size; the minimum if that number varies.
   */
  public int targetCount(int nodeCount) {
    return switch (this) {
      case ONE, LEADER, PRIMARIES, RANDOM -> Math.min(1, nodeCount);
      case FOLLOWER -> Math.min(1, nodeCount - 1);
      case MINORITY -> (nodeCount - 1) / 2;
      case MINORITY_THIRD -> (nodeCount - 1) / 3;
      case MAJORITY -> nodeCount / 2 + 1;
      case ALL -> nodeCount;
    };
  }

  /** Chooses the nodes; if no leader is known, chooses at random and adds a note. */
  @Override
  public Choice choose(List<String> nodes, List<String> primaries, Seed seed) {
    if (this == PRIMARIES && !primaries.isEmpty()) {
      return new Choice(
          nodes.stream().filter(primaries::contains).toList(), /* notes= */ List.of());
    }
    if (this == LEADER && !primaries.isEmpty()) {
      return new Choice(List.of(primaries.getFirst()), /* notes= */ List.of());
    }
    int size =
        this == RANDOM ? 1 + seed.child("how many").below(nodes.size()) : targetCount(nodes.size());
    List<String> candidates = new ArrayList<>(seed.shuffle(nodes));
    if (this == FOLLOWER && !primaries.isEmpty()) {
      candidates.remove(primaries.getFirst());
    }
    List<String> chosen = candidates.subList(0, size);
    List<String> notes =
        needsLeader() && primaries.isEmpty()
            ? List.of("no leader was known; " + chosen.getFirst() + " was chosen at random")
            : List.of();
    return new Choice(nodes.stream().filter(chosen::contains).toList(), notes);
  }
}
