package minos.cluster;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A network partition, or "grudge" in Jepsen: for each node, the nodes whose packets it drops. An
 * asymmetric grudge is a one-way partition.
 *
 * @param drops maps each receiver to the senders whose packets it drops; either may be {@link
 *     #CLIENTS}
 */
public record Grudge(Map<String, Set<String>> drops, Manner manner) {
  /** The pseudo node name for all Minos clients. */
  public static final String CLIENTS = "clients";

  /** The length of each on and off phase of a flapping partition. */
  public static final long FLAP_NANOS = 500_000_000;

  public static final Grudge NONE = new Grudge(Map.of());

  /** What happens to packets that a node drops. */
  public enum Manner {
    /** The packets are dropped silently. */
    DROP,
    /** The packets are dropped, and the sender's connection is reset at once. */
    REJECT,
    /**
     * The packets are dropped silently, and the partition is healed and restored again and again.
     */
    FLAP,
    /**
     * The packets are dropped silently and never retransmitted: their connections are eventually
     * reset.
     */
    DISCARD
  }

  public Grudge {
    Map<String, Set<String>> sorted = new TreeMap<>();
    drops.forEach((node, sources) -> {
      if (!sources.isEmpty()) {
        sorted.put(node, Collections.unmodifiableSet(new TreeSet<>(sources)));
      }
    });
    drops = Collections.unmodifiableMap(sorted);
  }

  /** A grudge that drops packets silently. */
  public Grudge(Map<String, Set<String>> drops) {
    this(drops, Manner.DROP);
  }

  /** A copy that cuts the same links in another manner. */
  public Grudge in(Manner newManner) {
    return new Grudge(drops, newManner);
  }

  /** Merges two partitions, keeping this grudge's {@link Manner}. */
  public Grudge and(Grudge other) {
    Map<String, Set<String>> both = new TreeMap<>();
    drops.forEach((node, sources) -> both.put(node, new TreeSet<>(sources)));
    other.drops.forEach(
        (node, sources) -> both.computeIfAbsent(node, any -> new TreeSet<>()).addAll(sources));
    return new Grudge(both, manner);
  }

  /** Whether packets from {@code source} are dropped at {@code target}. */
  public boolean cuts(String source, String target) {
    return drops.getOrDefault(target, Set.of()).contains(source);
  }

  /** Whether some majority is fully connected and has no one-way link to a node outside it. */
  public boolean leavesMajority(Collection<String> nodes) {
    return nodes.stream().anyMatch(node -> isConnectedMajority(twoWayPeers(node, nodes), nodes));
  }

  private Set<String> twoWayPeers(String node, Collection<String> nodes) {
    Set<String> peers = new TreeSet<>(nodes);
    peers.removeIf(other -> cuts(other, node) || cuts(node, other));
    return peers;
  }

  private boolean isConnectedMajority(Set<String> component, Collection<String> nodes) {
    boolean isMajority = 2 * component.size() > nodes.size();
    return isMajority
        && component.stream()
            .allMatch(node -> isOpenInsideAndSymmetricOutside(node, component, nodes));
  }

  private boolean isOpenInsideAndSymmetricOutside(
      String node, Set<String> component, Collection<String> nodes) {
    return nodes.stream()
        .allMatch(other ->
            component.contains(other) ? isOpenBothWays(node, other) : isSymmetric(node, other));
  }

  private boolean isOpenBothWays(String node, String other) {
    return !cuts(node, other) && !cuts(other, node);
  }

  private boolean isSymmetric(String node, String other) {
    return cuts(node, other) == cuts(other, node);
  }

  /** Whether packets between clients and any node are dropped. */
  public boolean namesClients() {
    return drops.containsKey(CLIENTS)
        || drops.values().stream().anyMatch(dropped -> dropped.contains(CLIENTS));
  }
}
