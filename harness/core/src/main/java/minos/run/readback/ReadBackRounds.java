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
import minos.run.NodeSwitches;

/**
 * Reads every changed object at each node that answers, in rounds. A node that has failed a whole
 * round gets one read in the next, and none after a while: it may be a follower that refuses all
 * reads, and thousands of refusals would only fill the history.
 */
public final class ReadBackRounds {
  /** Small enough that a node which begins to hang costs only a few timeouts. */
  private static final int READS_PER_NODE = 60;

  /** How long to wait for further nodes of a store in which only one seems to answer. */
  private static final long SHORT_WAIT_NANOS = 500_000_000;

  private final Map<String, NodeReads> nodes = new LinkedHashMap<>();
  private final long takeoverNanos;

  private static final class NodeReads {
    private final Deque<Invocation> left = new ArrayDeque<>();
    private long lastSuccessNanos;
    private boolean hasAnswered;
    private boolean answeredLastRound;
  }

  /**
   * @param answered nodes that have answered one of the workload's own final reads
   */
  public ReadBackRounds(
      Collection<String> names,
      Set<String> answered,
      Function<String, Stream<Invocation>> reads,
      long nanos,
      long takeoverNanos) {
    this.takeoverNanos = takeoverNanos;
    for (String name : names) {
      NodeReads node = new NodeReads();
      reads.apply(name).map(read -> NodeSwitches.at(name, read)).forEach(node.left::add);
      node.lastSuccessNanos = nanos;
      node.hasAnswered = answered.contains(name);
      node.answeredLastRound = node.hasAnswered;
      nodes.put(name, node);
    }
  }

  /** Whether a node is worth asking at once; if not, the next round should follow a pause. */
  public boolean isFlowing() {
    return nodes.values().stream().anyMatch(node -> node.answeredLastRound && !node.left.isEmpty());
  }

  /** The reads of the next round; empty if all are done, or their nodes are given up. */
  public List<Invocation> next(long nanos) {
    boolean severalAnswer = nodes.values().stream().filter(node -> node.hasAnswered).count() > 1;
    long patience = severalAnswer ? takeoverNanos : SHORT_WAIT_NANOS;
    List<Invocation> round = new ArrayList<>();
    for (NodeReads node : nodes.values()) {
      if (!node.answeredLastRound && nanos - node.lastSuccessNanos > patience) {
        node.left.clear();
      }
      for (int left = node.answeredLastRound ? READS_PER_NODE : 1;
          left > 0 && !node.left.isEmpty();
          left--) {
        round.add(node.left.remove());
      }
      node.answeredLastRound = false;
    }
    return round;
  }

  public void ended(Invocation read, Op.Type outcome, long nanos) {
    NodeReads node = Objects.requireNonNull(nodes.get(read.extra().get(Client.CONTINUE_AT)));
    if (outcome == Op.Type.OK) {
      node.lastSuccessNanos = nanos;
      node.hasAnswered = true;
      node.answeredLastRound = true;
    } else {
      node.left.add(read);
    }
  }
}
