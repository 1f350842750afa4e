package minos.check.anomaly.graph;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The dependencies between transactions as a graph: an edge means that one transaction must come
 * before the other. Auxiliary nodes reduce the number of edges: an edge to such a node represents
 * edges to all its successors.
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
   * Both transactions wrote a key, and a third one saw the first but read the key from the second.
   * Such an edge is labelled with the step of that read instead of a key.
   */
  public static final int SEEN = WW | RW;

  /** Both transactions belong to one process, in this order. */
  public static final int PROCESS = 8;

  /** The first transaction completed before the second began. */
  public static final int REALTIME = 16;

  private static final int KIND_MASK = 31;
  private static final int KEY_SHIFT = 5;

  private final int transactions;
  private final int nodes;
  private final int[] starts;
  private final int[] targets;
  private final int[] labels;

  /** For a subgraph, the number of each node in the original graph; otherwise empty. */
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

  /** The subgraph induced by the given nodes, which are renumbered. */
  public DependencyGraph subgraph(BitSet keptNodes) {
    int[] originals = keptNodes.stream().toArray();
    int[] numbers = new int[nodes];
    for (int number = 0; number < originals.length; number++) {
      numbers[originals[number]] = number;
    }
    Builder subgraph = new Builder(keptNodes.get(0, transactions).cardinality());
    subgraph.nodes = originals.length;
    for (int node : originals) {
      for (int edge = starts[node]; edge < starts[node + 1]; edge++) {
        if (keptNodes.get(targets[edge])) {
          subgraph.addEdge(numbers[node], numbers[targets[edge]], kinds(edge), key(edge));
        }
      }
    }
    return new DependencyGraph(subgraph, originals);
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

  /** The index of the node's first edge; its edges end at {@code start(node + 1)}. */
  public int firstEdge(int node) {
    return starts[node];
  }

  int target(int edge) {
    return targets[edge];
  }

  /** The kinds of dependency that an edge stands for; 0 if it begins at an auxiliary node. */
  int kinds(int edge) {
    return labels[edge] & KIND_MASK;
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

    public int addAuxiliaryNode() {
      return nodes++;
    }

    /** Adds an edge, unless it leads from a node to itself. */
    public void addEdge(int source, int target, int kinds, int key) {
      if (source == target) {
        return;
      }
      if (size == sources.length) {
        int capacity = 2 * size;
        sources = Arrays.copyOf(sources, capacity);
        targets = Arrays.copyOf(targets, capacity);
        labels = Arrays.copyOf(labels, capacity);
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
