package minos.host.cluster;

import java.util.List;
import java.util.function.Predicate;
import minos.cluster.FaultNotInjected;
import minos.host.HostNode;
import minos.time.Attempt;
import minos.time.Time;

/**
 * Polls once a second for servers that exited without an injected fault. Restarts them if the store
 * normally runs under a service manager such as systemd.
 */
final class ExitWatch {
  private static final long POLL_INTERVAL_NANOS = 1_000_000_000;

  /** A server that keeps exiting is broken; more restarts would only fill its log. */
  private static final int RESTARTS_MAX = 100;

  private final List<HostNode> nodes;
  private final Time time;
  private final Predicate<String> shouldRestart;

  private volatile boolean closed;
  private volatile boolean allGone;

  /**
   * Creates the watch; {@link #schedulePoll} starts it.
   *
   * @param shouldRestart selects the nodes to restart if they have exited
   */
  ExitWatch(List<HostNode> nodes, Time time, Predicate<String> shouldRestart) {
    this.nodes = nodes;
    this.time = time;
    this.shouldRestart = shouldRestart;
  }

  /** Schedules the next poll on the event loop, one second from now. */
  void schedulePoll() {
    time.after(POLL_INTERVAL_NANOS, () -> time.offload(this::poll, this::onPollResult));
  }

  /** Whether all nodes had exited permanently at the last poll. Does not block. */
  boolean areAllGone() {
    return allGone;
  }

  void close() {
    closed = true;
  }

  /**
   * Restarts exited nodes where allowed, and returns whether all nodes have exited and stay down.
   */
  private boolean poll() {
    boolean allStayDown = true;
    for (HostNode node : nodes) {
      boolean staysDown = !closed && staysDownOrRestart(node);
      allStayDown &= staysDown;
    }
    return allStayDown;
  }

  /** Returns true if the node has exited and may not restart; restarts it if it may. */
  private boolean staysDownOrRestart(HostNode node) {
    try {
      if (!node.hasExitedByItself()) {
        return false;
      }
      if (!shouldRestart.test(node.name()) || node.unexpectedExitCount() >= RESTARTS_MAX) {
        return true;
      }
      node.restartIfExited();
    } catch (FaultNotInjected e) {
      // The server exited again at once, or Docker is busy; the next poll tries again.
    }
    return false;
  }

  private void onPollResult(Attempt<Boolean> result) {
    if (result instanceof Attempt.Succeeded<Boolean>(Boolean allStayDown) && allStayDown) {
      allGone = true;
    }
    if (!closed && !allGone) {
      schedulePoll();
    }
  }
}
