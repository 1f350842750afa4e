package minos.check.aggregate;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Which operations must come before which. The first nodes are the operations; {@link #joint
 * joints} come after them, and save edges between whole groups.
 */
public final class OperationGraph {
  private static final int UNSEEN = -2;
  private static final int NONE = -1;

  private final int operations;
  private final List<List<Integer>> sources = new ArrayList<>();
  private final List<List<Integer>> targets = new ArrayList<>();

  public OperationGraph(int operations) {
    this.operations = operations;
    for (int node = 0; node < operations; node++) {
      int unused = joint();
    }
  }

  /** Adds a node that is no operation. */
  public int joint() {
    sources.add(new ArrayList<>(2));
    targets.add(new ArrayList<>(2));
    return targets.size() - 1;
  }

  /** Adds an edge, unless it leads from a node to itself. */
  public void edge(int before, int after) {
    if (before != after) {
      targets.get(before).add(after);
      sources.get(after).add(before);
    }
  }

  /**
   * The operations of a short cycle, each of which must come before the next; empty if there is
   * none.
   */
  public List<Integer> cycle() {
    int[] waiting = sources.stream().mapToInt(List::size).toArray();
    Deque<Integer> ready = new ArrayDeque<>();
    IntStream.range(0, waiting.length).filter(node -> waiting[node] == 0).forEach(ready::add);
    while (!ready.isEmpty()) {
      for (int target : targets.get(ready.remove())) {
        if (--waiting[target] == 0) {
          ready.add(target);
        }
      }
    }
    int node =
        IntStream.range(0, waiting.length).filter(one -> waiting[one] > 0).findFirst().orElse(NONE);
    if (node == NONE) {
      return List.of();
    }
    // Each node that is left waits for another one, so going back leads into a cycle.
    for (BitSet passed = new BitSet(); !passed.get(node); ) {
      passed.set(node);
      node =
          sources.get(node).stream()
              .filter(source -> waiting[source] > 0)
              .findFirst()
              .orElseThrow();
    }
    return shortestThrough(node);
  }

  private List<Integer> shortestThrough(int start) {
    int[] cameFrom = new int[targets.size()];
    Arrays.fill(cameFrom, UNSEEN);
    Deque<Integer> open = new ArrayDeque<>(List.of(start));
    while (cameFrom[start] == UNSEEN) {
      int node = open.remove();
      for (int target : targets.get(node)) {
        if (cameFrom[target] == UNSEEN) {
          cameFrom[target] = node;
          if (target < operations) {
            open.addLast(target);
          } else {
            open.addFirst(target);
          }
        }
      }
    }
    List<Integer> cycle = new ArrayList<>();
    int node = start;
    do {
      node = cameFrom[node];
      cycle.add(node);
    } while (node != start);
    return cycle.reversed().stream().filter(one -> one < operations).toList();
  }
}
