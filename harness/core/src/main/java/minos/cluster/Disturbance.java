package minos.cluster;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A packet fault between some nodes and their peers; client traffic is unaffected. It applies in
 * both directions unless its {@link Trouble#isOneWay() kind is one-way}.
 *
 * @param trouble the kind of packet fault, such as loss
 * @param amounts the fault's strength by node, in {@link Trouble#unit()}
 */
public record Disturbance(Trouble trouble, Map<String, Long> amounts) {
  public Disturbance {
    amounts = Collections.unmodifiableMap(new TreeMap<>(amounts));
  }

  /** Merges two disturbances of the same kind; a node in both gets the larger amount. */
  public Disturbance and(Disturbance other) {
    Map<String, Long> both = new TreeMap<>(amounts);
    other.amounts.forEach((node, amount) -> both.merge(node, amount, Math::max));
    return new Disturbance(trouble, both);
  }

  /**
   * The fault's strength on a link: the larger amount of its two nodes, or the target's amount if
   * one-way. 0 if undisturbed.
   */
  public long on(String source, String target) {
    return trouble.isOneWay()
        ? amounts.getOrDefault(target, 0L)
        : Math.max(amounts.getOrDefault(source, 0L), amounts.getOrDefault(target, 0L));
  }

  /**
   * Describes the disturbance in words: {@code loss of 200 permille between n1, n3 and the others}.
   */
  @Override
  public String toString() {
    return "%s of %s %s between %s and the others"
        .formatted(
            trouble.label(),
            String.join(", ", amounts.values().stream().distinct().map(String::valueOf).toList()),
            trouble.unit(),
            String.join(", ", new TreeSet<>(amounts.keySet())));
  }
}
