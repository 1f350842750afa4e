package minos.host.cluster;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A port on which servers listen.
 *
 * @param optional whether a server may open the port late or never
 * @param number the fixed port, or the offset from {@code base}; if empty, Minos picks a free port
 * @param base the name of a port declared before this one, or {@link #NODE_NUMBER_BASE}; empty for
 *     no base
 * @param numbersByNode explicit ports in node order, which override {@code number}; may be empty
 */
public record ServerPort(
    String name, boolean optional, OptionalInt number, String base, List<Integer> numbersByNode) {
  /** With this base, port = node number + offset. */
  public static final String NODE_NUMBER_BASE = "number";

  public ServerPort(String name, boolean optional, OptionalInt number, String base) {
    this(name, optional, number, base, /* numbersByNode= */ List.of());
  }

  public ServerPort(String name, boolean optional, OptionalInt number) {
    this(name, optional, number, /* base= */ "");
  }

  /** Creates a port that every server must open; Minos chooses its number. */
  public ServerPort(String name) {
    this(name, /* optional= */ false, OptionalInt.empty());
  }

  /**
   * The port's number on a node; empty if Minos may choose it.
   *
   * @param earlierPorts the numbers of the node's ports declared before this one, by name
   */
  public OptionalInt numberOnNode(int nodeNumber, Map<String, Integer> earlierPorts) {
    if (nodeNumber <= numbersByNode.size()) {
      return OptionalInt.of(numbersByNode.get(nodeNumber - 1));
    }
    int baseNumber =
        base.equals(NODE_NUMBER_BASE) ? nodeNumber : earlierPorts.getOrDefault(base, 0);
    return number.isPresent()
        ? OptionalInt.of(baseNumber + number.getAsInt())
        : OptionalInt.empty();
  }

  public static Set<String> optionalNames(List<ServerPort> ports) {
    return ports.stream()
        .filter(ServerPort::optional)
        .map(ServerPort::name)
        .collect(Collectors.toSet());
  }
}
