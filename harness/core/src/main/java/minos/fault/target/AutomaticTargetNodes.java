package minos.fault.target;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import minos.generate.Seed;

/**
 * Nodes chosen by count or leadership when the fault begins. The numbers are the {@link #weight}s.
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
  public boolean appliesToSize(int nodes) {
    return size(nodes) > 0;
  }

  @Override
  public int sizeMax(int nodes) {
    return this == RANDOM || this == PRIMARIES ? nodes : size(nodes);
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
   * The number of nodes that are hit in a cluster of this size; the minimum if that number is
   * random.
   */
  public int size(int nodes) {
    return switch (this) {
      case ONE, LEADER, PRIMARIES, RANDOM -> Math.min(1, nodes);
      case FOLLOWER -> Math.min(1, nodes - 1);
      case MINORITY -> (nodes - 1) / 2;
      case MINORITY_THIRD -> (nodes - 1) / 3;
      case MAJORITY -> nodes / 2 + 1;
      case ALL -> nodes;
    };
  }

  /** Chooses the nodes; if no leader is known, chooses at random and adds a note. */
  @Override
  public Choice choose(List<String> nodes, List<String> primaries, Seed seed) {
    if (this == PRIMARIES && !primaries.isEmpty()) {
      return new Choice(nodes.stream().filter(primaries::contains).toList(), /* notes= */ List.of());
    }
    if (this == LEADER && !primaries.isEmpty()) {
      return new Choice(List.of(primaries.getFirst()), /* notes= */ List.of());
    }
    int size = this == RANDOM ? 1 + seed.child("how many").below(nodes.size()) : size(nodes.size());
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
