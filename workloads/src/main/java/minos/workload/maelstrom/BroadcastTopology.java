package minos.workload.maelstrom;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.text.ClosestMatch;

/** The neighbors that a broadcast workload suggests to each node; the names are Maelstrom's. */
public enum BroadcastTopology {
  /** The nodes form a grid with about as many rows as columns. */
  GRID,
  LINE,
  /** The nodes form the same tree as in {@link #TREE2}. */
  TREE,
  /** Each node has up to two children. */
  TREE2,
  TREE3,
  TREE4,
  /** Every node is a neighbor of every other one. */
  TOTAL;

  /** The name of the setting. */
  public static final String SETTING = "topology";

  /**
   * The topology with this name; {@link #GRID} if none is given.
   *
   * @throws IllegalArgumentException with one clear line if there is none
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
    for (int at = 0; at < nodes.size(); at++) {
      neighbors.put(
          nodes.get(at),
          positions(at, nodes.size())
              .filter(position -> position >= 0 && position < nodes.size())
              .mapToObj(nodes::get)
              .toList());
    }
    return neighbors;
  }

  /** Positions of the neighbors; some may not exist. */
  private IntStream positions(int at, int nodes) {
    return switch (this) {
      case GRID -> grid(at, (int) Math.ceil(Math.sqrt(nodes)));
      case LINE -> IntStream.of(at - 1, at + 1);
      case TREE, TREE2 -> tree(at, 2);
      case TREE3 -> tree(at, 3);
      case TREE4 -> tree(at, 4);
      case TOTAL -> IntStream.range(0, nodes).filter(other -> other != at);
    };
  }

  private static IntStream grid(int at, int side) {
    int column = at % side;
    return IntStream.of(
        column > 0 ? at - 1 : -1, column < side - 1 ? at + 1 : -1, at - side, at + side);
  }

  /** The parent, and the children. */
  private static IntStream tree(int at, int children) {
    int parent = at == 0 ? -1 : (at - 1) / children;
    return IntStream.concat(
        IntStream.of(parent), IntStream.rangeClosed(at * children + 1, (at + 1) * children));
  }
}
