package minos.check.anomaly.graph;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The dependencies between transactions as a graph: an edge means that one transaction must come
 * before the other. Besides transactions there are joints, which save edges: an edge to a joint
 * stands for edges to all that the joint leads to.
 *
 * <p>An edge can be of several kinds if it needs several assumptions.
 */
public final class DependencyGraph {
  /** The second transaction overwrote a write of the first. */
  public static final int WW = 1;

  /** The second transaction read a write of the first. */
  public static final int WR = 2;

  /** The second transaction overwrote a value that the first had read. */
  public static final int RW = 4;

  public static final int DATA = WW | WR | RW;

  /**
   * A third transaction saw the first one, but read a key that it wrote from the second. In place
   * of a key, such an edge has the step of that read.
   */
  public static final int SEEN = WW | RW;

  /** Both transactions belong to one process, in this order. */
  public static final int PROCESS = 8;

  /** The first transaction completed before the second began. */
  public static final int REALTIME = 16;

  private static final int KINDS = 31;
  private static final int KEY_SHIFT = 5;

  private final int transactions;
  private final int nodes;
  private final int[] starts;
  private final int[] targets;
  private final int[] labels;

  /** For a part of another graph, the number of each node there; otherwise empty. */
  private final int[] originals;

  private DependencyGraph(Builder from, int[] originals) {
    this.originals = originals;
    transactions = from.transactions;
    nodes = from.nodes;
    starts = new int[nodes + 1];
    targets = new int[from.size];
    labels = new int[from.size];
    for (int edge = 0; edge < from.size; edge++) {
      starts[from.sources[edge] + 1]++;
    }
    Arrays.parallelPrefix(starts, Integer::sum);
    int[] next = starts.clone();
    for (int edge = 0; edge < from.size; edge++) {
      int at = next[from.sources[edge]]++;
      targets[at] = from.targets[edge];
      labels[at] = from.labels[edge];
    }
  }

  /** The part of this graph between some nodes, with their own numbers. */
  public DependencyGraph part(BitSet some) {
    int[] originals = some.stream().toArray();
    int[] numbers = new int[nodes];
    for (int number = 0; number < originals.length; number++) {
      numbers[originals[number]] = number;
    }
    Builder part = new Builder(some.get(0, transactions).cardinality());
    part.nodes = originals.length;
    for (int node : originals) {
      for (int edge = starts[node]; edge < starts[node + 1]; edge++) {
        if (some.get(targets[edge])) {
          part.edge(numbers[node], numbers[targets[edge]], kinds(edge), key(edge));
        }
      }
    }
    return new DependencyGraph(part, originals);
  }

  /** The number of the transaction that a node stands for. */
  int transaction(int node) {
    return originals.length == 0 ? node : originals[node];
  }

  public int nodes() {
    return nodes;
  }

  public int transactions() {
    return transactions;
  }

  public boolean isTransaction(int node) {
    return node < transactions;
  }

  /** The index of the node's first edge; its last edge is before the first one of the next node. */
  public int start(int node) {
    return starts[node];
  }

  int target(int edge) {
    return targets[edge];
  }

  /** The kinds of dependency that an edge stands for; 0 if it begins at an auxiliary node. */
  int kinds(int edge) {
    return labels[edge] & KINDS;
  }

  /** The key that the edge refers to, if there is one. */
  int key(int edge) {
    return labels[edge] >>> KEY_SHIFT;
  }

  public static final class Builder {
    private final int transactions;
    private int nodes;
    private int size;
    private int[] sources = new int[1024];
    private int[] targets = new int[1024];
    private int[] labels = new int[1024];

    public Builder(int transactions) {
      this.transactions = transactions;
      nodes = transactions;
    }

    public int joint() {
      return nodes++;
    }

    /** Adds an edge, unless it leads from a node to itself. */
    public void edge(int source, int target, int kinds, int key) {
      if (source == target) {
        return;
      }
      if (size == sources.length) {
        int longer = 2 * size;
        sources = Arrays.copyOf(sources, longer);
        targets = Arrays.copyOf(targets, longer);
        labels = Arrays.copyOf(labels, longer);
      }
      sources[size] = source;
      targets[size] = target;
      labels[size++] = kinds | key << KEY_SHIFT;
    }

    public DependencyGraph build() {
      return new DependencyGraph(this, new int[0]);
    }
  }
}
