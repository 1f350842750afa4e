package minos.cluster;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How often faults have hit each kind of system call. Runs share it, so that together they get to
 * all kinds. Thread-safe.
 */
public final class CallHits {
  private final Map<String, Map<String, Integer>> byStore = new ConcurrentHashMap<>();

  /** Lets the nodes of a run see and add to the hits of the other runs of their store. */
  public void shareWith(List<Node> nodes, Deployment store) {
    Map<String, Integer> hits =
        byStore.computeIfAbsent(store.system() + store.program(), any -> new ConcurrentHashMap<>());
    nodes.forEach(node -> node.systemCalls().ifPresent(calls -> calls.countHitsIn(hits)));
  }
}
