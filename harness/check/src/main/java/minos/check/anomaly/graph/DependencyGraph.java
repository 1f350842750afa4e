package minos.check.anomaly.graph;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The dependency graph of transactions: an edge means that its source must precede its target.
 * Auxiliary nodes reduce the number of edges: an edge to such a node represents edges to all its
 * successors.
 *
 * <p>Kinds are bit flags. For example, {@code WW | REALTIME} is a ww edge inferred from real time.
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
   * T1 and T2 wrote the same key, and a reader that saw T1 returned T2's value, so T1 precedes T2.
   * The key field of this edge holds the index of that read among all micro-ops. Not a mask: this
   * exact combination is an edge kind of its own.
   */
  public static final int VISIBILITY = WW | RW;

  /** Both transactions belong to one process, in this order. */
  public static final int PROCESS = 8;

  /** The first transaction completed before the second began. */
  public static final int REALTIME = 16;

  // An edge's label has its kinds in the low bits, and its key in the others.
  private static final int KEY_SHIFT = 5;
  private static final int KIND_MASK = (1 << KEY_SHIFT) - 1;

  private final int transactionCount;
  private final int nodeCount;
  private final int[] edgeStarts;
  private final int[] targets;
  private final int[] labels;

  /** For a subgraph, the number of each node in the original graph; otherwise empty. */
  private final int[] originalNodes;

  private DependencyGraph(Builder builder, int[] originalNodes) {
    this.originalNodes = originalNodes;
    transactionCount = builder.transactionCount;
    nodeCount = builder.nodeCount;
    edgeStarts = new int[nodeCount + 1];
    targets = new int[builder.edgeCount];
    labels = new int[builder.edgeCount];
    // Counting sort of the edges by source.
    for (int edge = 0; edge < builder.edgeCount; edge++) {
      edgeStarts[builder.sources[edge] + 1]++;
    }
    Arrays.parallelPrefix(edgeStarts, Integer::sum);
    int[] nextSlotBySource = edgeStarts.clone();
    for (int edge = 0; edge < builder.edgeCount; edge++) {
      int at = nextSlotBySource[builder.sources[edge]]++;
      targets[at] = builder.targets[edge];
      labels[at] = builder.labels[edge];
    }
  }

  /** The subgraph induced by the given nodes, which are renumbered. */
  public DependencyGraph subgraph(BitSet keptNodes) {
    int[] originalNodes = keptNodes.stream().toArray();
    int[] newNumbers = new int[nodeCount];
    for (int number = 0; number < originalNodes.length; number++) {
      newNumbers[originalNodes[number]] = number;
    }
    Builder subgraph = new Builder(keptNodes.get(0, transactionCount).cardinality());
    subgraph.nodeCount = originalNodes.length;
    for (int node : originalNodes) {
      for (int edge = edgeStarts[node]; edge < edgeStarts[node + 1]; edge++) {
        if (keptNodes.get(targets[edge])) {
          subgraph.addEdge(newNumbers[node], newNumbers[targets[edge]], kinds(edge), key(edge));
        }
      }
    }
    return new DependencyGraph(subgraph, originalNodes);
  }

  /** A copy without the edges that leave these transactions and have any of these kinds. */
  public DependencyGraph withoutEdgesFrom(BitSet transactions, int droppedKinds) {
    Builder copy = new Builder(transactionCount);
    copy.nodeCount = nodeCount;
    for (int node = 0; node < nodeCount; node++) {
      for (int edge = edgeStarts[node]; edge < edgeStarts[node + 1]; edge++) {
        if ((kinds(edge) & droppedKinds) == 0 || !transactions.get(node)) {
          copy.addEdge(node, targets[edge], kinds(edge), key(edge));
        }
      }
    }
    return new DependencyGraph(copy, originalNodes);
  }

  /** The number of the transaction that a node stands for. */
  int transaction(int node) {
    return originalNodes.length == 0 ? node : originalNodes[node];
  }

  public int nodeCount() {
    return nodeCount;
  }

  public int transactionCount() {
    return transactionCount;
  }

  public boolean isTransaction(int node) {
    return node < transactionCount;
  }

  int edgeCount() {
    return targets.length;
  }

  /** The index of the node's first edge. */
  public int firstEdge(int node) {
    return edgeStarts[node];
  }

  /** The index just after the node's last edge. */
  public int endOfEdges(int node) {
    return edgeStarts[node + 1];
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
    private final int transactionCount;
    private int nodeCount;
    private int edgeCount;
    private int[] sources = new int[1024];
    private int[] targets = new int[1024];
    private int[] labels = new int[1024];

    public Builder(int transactionCount) {
      this.transactionCount = transactionCount;
      nodeCount = transactionCount;
    }

    public int addAuxiliaryNode() {
      return nodeCount++;
    }

    /** Adds an edge that begins at an auxiliary node; such an edge has neither kinds nor a key. */
    public void addEdgeFromAuxiliary(int auxiliaryNode, int target) {
      addEdge(auxiliaryNode, target, /* kinds= */ 0, /* key= */ 0);
    }

    /** Adds an edge, unless it leads from a node to itself. */
    public void addEdge(int source, int target, int kinds, int key) {
      if (source == target) {
        return;
      }
      if (edgeCount == sources.length) {
        int capacity = 2 * edgeCount;
        sources = Arrays.copyOf(sources, capacity);
        targets = Arrays.copyOf(targets, capacity);
        labels = Arrays.copyOf(labels, capacity);
      }
      sources[edgeCount] = source;
      targets[edgeCount] = target;
      labels[edgeCount++] = kinds | key << KEY_SHIFT;
    }

    public DependencyGraph build() {
      return new DependencyGraph(this, /* originalNodes= */ new int[0]);
    }
  }
}
