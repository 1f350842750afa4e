package minos.run.readback;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import minos.cluster.Client;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.NodeSwitchingGenerator;

/**
 * Reads every changed object at each responsive node, in rounds. A node that fails a whole round
 * gets just one read per round, and is eventually dropped. Otherwise a follower's refusals would
 * bloat the history.
 */
public final class ReadBackRounds {
  /** Small enough that a node which begins to hang costs only a few timeouts. */
  private static final int READS_PER_NODE_AND_ROUND = 60;

  /** How long a node may fail before it is dropped, if at most one node has answered. */
  private static final long SHORT_WAIT_NANOS = 500_000_000;

  private final Map<String, NodeReads> nodes = new LinkedHashMap<>();
  private final long failoverNanos;

  private static final class NodeReads {
    private final Deque<Invocation> pending = new ArrayDeque<>();
    private long lastSuccessNanos;
    private boolean hasAnswered;
    private boolean answeredLastRound;
  }

  /**
   * Queues the reads for each node.
   *
   * @param answeringNodes the nodes that have answered one of the workload's final reads
   * @param nanos the current time
   * @param failoverNanos how long a node may fail before it is dropped, if several nodes answer
   */
  public ReadBackRounds(
      Collection<String> nodeNames,
      Set<String> answeringNodes,
      Function<String, Stream<Invocation>> readsForNode,
      long nanos,
      long failoverNanos) {
    this.failoverNanos = failoverNanos;
    for (String name : nodeNames) {
      NodeReads node = new NodeReads();
      readsForNode
          .apply(name)
          .map(read -> NodeSwitchingGenerator.routeTo(name, read))
          .forEach(node.pending::add);
      node.lastSuccessNanos = nanos;
      node.hasAnswered = answeringNodes.contains(name);
      node.answeredLastRound = node.hasAnswered;
      nodes.put(name, node);
    }
  }

  /** Whether a responsive node still has pending reads; if not, the caller should pause first. */
  public boolean isProgressing() {
    return nodes.values().stream()
        .anyMatch(node -> node.answeredLastRound && !node.pending.isEmpty());
  }

  /**
   * Removes and returns the reads of the next round; empty if all reads are done or their nodes
   * were dropped.
   */
  public List<Invocation> takeNextRound(long nanos) {
    boolean severalAnswered = nodes.values().stream().filter(node -> node.hasAnswered).count() > 1;
    long timeoutNanos = severalAnswered ? failoverNanos : SHORT_WAIT_NANOS;
    List<Invocation> round = new ArrayList<>();
    for (NodeReads node : nodes.values()) {
      if (!node.answeredLastRound && nanos - node.lastSuccessNanos > timeoutNanos) {
        node.pending.clear();
      }
      int quota = node.answeredLastRound ? READS_PER_NODE_AND_ROUND : 1;
      for (int taken = 0; taken < quota && !node.pending.isEmpty(); taken++) {
        round.add(node.pending.remove());
      }
      node.answeredLastRound = false;
    }
    return round;
  }

  public void onCompletion(Invocation read, Op.Type outcome, long nanos) {
    Object nodeName = read.extra().get(Client.CONTINUE_AT); // set by routeTo
    NodeReads node = Objects.requireNonNull(nodes.get(nodeName));
    if (outcome == Op.Type.OK) {
      node.lastSuccessNanos = nanos;
      node.hasAnswered = true;
      node.answeredLastRound = true;
    } else {
      node.pending.add(read);
    }
  }
}
