package minos.workload.maelstrom;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.text.ClosestMatch;

/** The neighbor layout that a broadcast workload suggests to the nodes. Uses Maelstrom's names. */
public enum BroadcastTopology {
  /** The nodes form a grid with about as many rows as columns. */
  GRID,
  LINE,
  /** An alias for {@link #TREE2}. */
  TREE,
  /** Each node has up to two children. */
  TREE2,
  TREE3,
  TREE4,
  /** A full mesh. */
  TOTAL;

  /** The name of the setting. */
  public static final String SETTING = "topology";

  private static final int NO_NEIGHBOR = -1;

  /**
   * The topology with this name, by default {@link #GRID}.
   *
   * @throws IllegalArgumentException with a one-line message if the name is unknown
   */
  public static BroadcastTopology named(Optional<String> name) {
    String label = name.orElse(GRID.label());
    return Stream.of(values())
        .filter(topology -> topology.label().equals(label))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                ClosestMatch.unknownMessage(
                    SETTING, label, Stream.of(values()).map(BroadcastTopology::label).toList())));
  }

  private String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The neighbors of each node. */
  public Map<String, List<String>> neighbors(List<String> nodes) {
    Map<String, List<String>> neighbors = new LinkedHashMap<>();
    for (int index = 0; index < nodes.size(); index++) {
      neighbors.put(
          nodes.get(index),
          neighborIndexes(index, nodes.size())
              .filter(position -> position >= 0 && position < nodes.size())
              .mapToObj(nodes::get)
              .toList());
    }
    return neighbors;
  }

  /** The neighbors' indexes; some may be out of range. */
  private IntStream neighborIndexes(int index, int nodeCount) {
    return switch (this) {
      case GRID -> grid(index, (int) Math.ceil(Math.sqrt(nodeCount)));
      case LINE -> IntStream.of(index - 1, index + 1);
      case TREE, TREE2 -> tree(index, /* childrenPerNode= */ 2);
      case TREE3 -> tree(index, /* childrenPerNode= */ 3);
      case TREE4 -> tree(index, /* childrenPerNode= */ 4);
      case TOTAL -> IntStream.range(0, nodeCount).filter(other -> other != index);
    };
  }

  private static IntStream grid(int index, int columns) {
    int column = index % columns;
    return IntStream.of(
        column > 0 ? index - 1 : NO_NEIGHBOR,
        column < columns - 1 ? index + 1 : NO_NEIGHBOR,
        index - columns,
        index + columns);
  }

  /** The parent, and the children. */
  private static IntStream tree(int index, int childrenPerNode) {
    int parent = index == 0 ? NO_NEIGHBOR : (index - 1) / childrenPerNode;
    return IntStream.concat(
        IntStream.of(parent),
        IntStream.rangeClosed(index * childrenPerNode + 1, (index + 1) * childrenPerNode));
  }
}
