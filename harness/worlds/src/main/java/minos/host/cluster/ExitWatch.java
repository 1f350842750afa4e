package minos.host.cluster;

import java.util.List;
import java.util.function.Predicate;
import minos.cluster.FaultNotInjected;
import minos.host.HostNode;
import minos.time.Attempt;
import minos.time.Time;

/**
 * Looks once a second for nodes that have exited without an injected fault, and restarts them if
 * the store has a supervisor that would.
 */
final class ExitWatch {
  private static final long PAUSE_NANOS = 1_000_000_000;

  /** A server that exits more often is broken, and would only fill its log. */
  private static final int RESTARTS_MAX = 100;

  private final List<HostNode> nodes;
  private final Time time;
  private final Predicate<String> restarts;

  private volatile boolean closed;
  private volatile boolean extinct;

  /**
   * @param restarts the nodes to restart if they have exited
   */
  ExitWatch(List<HostNode> nodes, Time time, Predicate<String> restarts) {
    this.nodes = nodes;
    this.time = time;
    this.restarts = restarts;
  }

  /** Looks for the first time in a second, on the event loop. */
  void begin() {
    time.after(PAUSE_NANOS, () -> time.offload(this::look, this::looked));
  }

  /** Whether all nodes have exited and stay down; as of the last look, so that it is quick. */
  boolean areAllGone() {
    return extinct;
  }

  void close() {
    closed = true;
  }

  /** Returns whether all nodes have exited and stay down. */
  private boolean look() {
    boolean areGone = true;
    for (HostNode node : nodes) {
      areGone &= !closed && staysDown(node);
    }
    return areGone;
  }

  private boolean staysDown(HostNode node) {
    try {
      if (!node.hasExited()) {
        return false;
      }
      if (!restarts.test(node.name()) || node.failures() >= RESTARTS_MAX) {
        return true;
      }
      node.restartIfExited();
    } catch (FaultNotInjected e) {
      // It has exited again at once, or the engine is busy; the next look tries again.
    }
    return false;
  }

  private void looked(Attempt<Boolean> answer) {
    extinct |= answer instanceof Attempt.Succeeded<Boolean>(Boolean areGone) && areGone;
    if (!closed && !extinct) {
      begin();
    }
  }
}
