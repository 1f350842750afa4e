package minos.host.cluster;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * A port on which servers listen.
 *
 * @param optional whether some servers never listen on it, or only later
 * @param number fixed port number; if empty, Minos chooses a free one
 * @param base an earlier port, or {@link #OF_NODE}, to which the number is added; empty for none
 * @param byNode fixed numbers that follow no rule, for the first nodes; empty for none
 */
public record ServerPort(
    String name, boolean optional, OptionalInt number, String base, List<Integer> byNode) {
  /** The base of a port that a server derives from its own number. */
  public static final String OF_NODE = "number";

  public ServerPort(String name, boolean optional, OptionalInt number, String base) {
    this(name, optional, number, base, List.of());
  }

  public ServerPort(String name, boolean optional, OptionalInt number) {
    this(name, optional, number, "");
  }

  /** Creates a port that every server must open; Minos chooses its number. */
  public ServerPort(String name) {
    this(name, false, OptionalInt.empty());
  }

  /**
   * Its number at a node; empty if Minos may choose it.
   *
   * @param earlier the numbers of the node's ports before this one
   */
  public OptionalInt numberAt(int node, Map<String, Integer> earlier) {
    if (node <= byNode.size()) {
      return OptionalInt.of(byNode.get(node - 1));
    }
    int from = base.equals(OF_NODE) ? node : earlier.getOrDefault(base, 0);
    return number.stream().map(offset -> from + offset).findFirst();
  }
}
