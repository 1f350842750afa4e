package minos.check.anomaly.graph;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import minos.check.anomaly.AnomalyType;
import minos.check.anomaly.Isolation.Order;

/** A cycle of transactions: each of them must come before the next, which is a contradiction. */
public record Cycle(List<Link> links) {

  /**
   * A transaction of the cycle, and the reason why it must come before the next.
   *
   * @param kinds a bit mask of dependency kinds, such as {@link DependencyGraph#RW}
   * @param key the key of the dependency, if any
   */
  public record Link(int transaction, int kinds, int key) {
    public boolean isRw() {
      return (kinds & DependencyGraph.RW) != 0;
    }
  }

  public Cycle {
    links = List.copyOf(links);
  }

  public List<Integer> transactions() {
    return links.stream().map(Link::transaction).toList();
  }

  /** The readers of the cycle's wr and rw edges. */
  public List<Integer> readers() {
    List<Integer> readers = new ArrayList<>();
    for (int at = 0; at < links.size(); at++) {
      if (links.get(at).isRw()) {
        readers.add(links.get(at).transaction());
      }
      if ((links.get(at).kinds() & DependencyGraph.WR) != 0) {
        readers.add(links.get((at + 1) % links.size()).transaction());
      }
    }
    return readers;
  }

  /**
   * Returns a subcycle that contains each transaction only once. Never introduces adjacent rw edges
   * into a cycle that had none.
   */
  Cycle simpleSubcycle() {
    for (int from = 0; from < links.size(); from++) {
      for (int to = from + 1; to < links.size(); to++) {
        if (links.get(from).transaction() == links.get(to).transaction()) {
          Cycle inner = new Cycle(links.subList(from, to));
          List<Link> rest = new ArrayList<>(links.subList(0, from));
          rest.addAll(links.subList(to, links.size()));
          Cycle outer = new Cycle(rest);
          Cycle preferred = inner.hasAdjacentRw() && !outer.hasAdjacentRw() ? outer : inner;
          return preferred.simpleSubcycle();
        }
      }
    }
    return this;
  }

  private boolean hasAdjacentRw() {
    return IntStream.range(0, links.size())
        .anyMatch(at -> links.get(at).isRw() && links.get((at + 1) % links.size()).isRw());
  }

  public AnomalyType anomalyType() {
    int edgeKinds = links.stream().mapToInt(Link::kinds).reduce(0, (a, b) -> a | b);
    return new AnomalyType(anomalyKind(edgeKinds), order(edgeKinds));
  }

  private static Order order(int edgeKinds) {
    if ((edgeKinds & DependencyGraph.REALTIME) != 0) {
      return Order.REALTIME;
    }
    return (edgeKinds & DependencyGraph.PROCESS) != 0 ? Order.SESSION : Order.NONE;
  }

  private AnomalyType.Kind anomalyKind(int edgeKinds) {
    long rwCount = links.stream().filter(Link::isRw).count();
    if (rwCount == 0) {
      return (edgeKinds & DependencyGraph.WR) != 0 ? AnomalyType.Kind.G1C : AnomalyType.Kind.G0;
    }
    if (rwCount == 1) {
      return AnomalyType.Kind.G_SINGLE;
    }
    return hasAdjacentRw() ? AnomalyType.Kind.G2_ITEM : AnomalyType.Kind.G_NONADJACENT;
  }
}
