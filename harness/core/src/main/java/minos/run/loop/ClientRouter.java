package minos.run.loop;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.cluster.Client;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.OperationEffect;

/**
 * Chooses the node of each operation, unless clients route themselves.
 *
 * <ul>
 *   <li>Every third client is sticky: it stays at its home node as long as the node answers. This
 *       catches a deposed leader that still serves.
 *   <li>The home of any other client is the node of its last success.
 *   <li>Non-sticky clients also probe: they send their next operation to a node that has had no
 *       recent read or write. When a fault starts or ends, all nodes are due for a probe. This
 *       retries nodes that refused earlier.
 * </ul>
 *
 * <p>A node gets only one read probe and one write probe at a time, so that a hung node cannot
 * block all clients. Probe intervals are counted in operations, so probes are a constant share of
 * the load.
 */
final class ClientRouter {
  /** A node that takes longer to answer probably hangs. */
  private static final long HANG_THRESHOLD_NANOS = 500_000_000;

  /** A slow node is avoided once 1/3 of the clients wait there for writes, or 1/10 for reads. */
  private static final int WRITE_BACKLOG_DIVISOR = 3;

  private static final int READ_BACKLOG_DIVISOR = 10;

  /** A CAS or transaction can fail on a healthy node, but rarely this often in a row. */
  private static final int FAILURES_UNTIL_UNRESPONSIVE = 5;

  private static final int STICKY_ONE_IN = 3;

  /** The value of {@code nextProbeOp} that makes a node due for a probe at once. */
  private static final long PROBE_NOW = 0;

  /** The operations between two probes of a responsive node, as a multiple of the node count. */
  private static final int DEFAULT_PROBE_GAP = 2;

  private static final int PROBE_GAP_AFTER_FAIL = 6;

  /** Long, since each write of unknown outcome can hide a violation. */
  private static final int PROBE_GAP_AFTER_INFO = 20;

  private final List<String> nodes;
  private final LongSupplier clock;
  private final Optional<AdaptiveRate> rate;
  private final int clientCount;
  private final RouteTable reads;
  private final RouteTable writes;
  private final Map<Integer, Integer> homeNodeByClient = new HashMap<>();

  /**
   * Clients that hold a lock; they stay at their node, since the lock may be tied to their
   * connection.
   */
  private final Set<Integer> lockHolders = new HashSet<>();

  /**
   * Creates a router.
   *
   * @param rate provides the median latency, to detect hangs shorter than the fixed threshold
   * @param clientCount the number of clients
   */
  ClientRouter(
      List<String> nodes, LongSupplier clock, Optional<AdaptiveRate> rate, int clientCount) {
    this.rate = rate;
    this.clientCount = clientCount;
    this.nodes = nodes;
    this.clock = clock;
    this.reads = new RouteTable();
    this.writes = new RouteTable();
  }

  /**
   * Chooses the node of an operation, unless it names one itself.
   *
   * @param client number of the connection, from 0
   */
  RoutedOperation begin(int client, Invocation invocation) {
    OperationEffect effect = OperationEffect.of(invocation.f(), invocation.value());
    RouteTable routes = effect.mayWrite() ? writes : reads;
    int requestedNode = nodes.indexOf(String.valueOf(invocation.extra().get(Client.CONTINUE_AT)));
    int node = requestedNode >= 0 ? requestedNode : choose(client, routes);
    return new RoutedOperation(client, invocation.f(), effect, routes.begin(node));
  }

  /** Makes all nodes due for a probe, because a fault has begun or ended. */
  void probeAllNodes() {
    Stream.of(reads, writes)
        .flatMap(routes -> routes.targets.stream())
        .forEach(target -> target.nextProbeOp = PROBE_NOW);
  }

  /** Forgets the hung requests at a newly elected leader, so that it gets traffic again. */
  void onLeaderElected(String node) {
    int index = nodes.indexOf(node);
    if (index >= 0) {
      Stream.of(reads, writes).forEach(routes -> routes.targets.get(index).pending.clear());
    }
  }

  private int choose(int client, RouteTable routes) {
    Target home = routes.targets.get(homeNode(client));
    if (lockHolders.contains(client)) {
      return home.node;
    }
    Optional<Target> probeTarget = isSticky(client) ? Optional.empty() : routes.dueForProbe();
    return probeTarget.orElseGet(() -> home.isResponsive() ? home : routes.bestTarget()).node;
  }

  /**
   * Every third client is sticky, unless it is the only client so far. A workload with read-only
   * clients picks the same third for them.
   */
  private boolean isSticky(int client) {
    return client % STICKY_ONE_IN == 0 && homeNodeByClient.size() > 1;
  }

  /**
   * The client's home. Sticky clients (0, 3, 6, ...) start at nodes 0, 1, 2, ..., since by their
   * own numbers they would all share one node in a cluster of three.
   */
  private int homeNode(int client) {
    int position = client % STICKY_ONE_IN == 0 ? client / STICKY_ONE_IN : client;
    return homeNodeByClient.computeIfAbsent(client, any -> position % nodes.size());
  }

  /** An operation on its way to a node. */
  final class RoutedOperation {
    private final int client;
    private final String f;
    private final OperationEffect effect;
    private final Target target;
    private final long startNanos = clock.getAsLong();

    private RoutedOperation(int client, String f, OperationEffect effect, Target target) {
      this.client = client;
      this.f = f;
      this.effect = effect;
      this.target = target;
      target.pending.add(this);
    }

    String node() {
      return nodes.get(target.node);
    }

    void end(Op.Type outcome) {
      if (outcome == Op.Type.OK) {
        // This node answers again, so forget its older requests, which may wait for an old leader.
        while (target.pending.contains(this)) {
          target.pending.removeFirst();
        }
      }
      target.pending.remove(this);
      target.recordOutcome(outcome, effect);
      if (f.equals("acquire") && outcome == Op.Type.OK) {
        lockHolders.add(client);
      } else if (f.equals("release") || outcome == Op.Type.INFO) {
        lockHolders.remove(client);
      }
      boolean keepsHome =
          isSticky(client)
              && !f.equals("acquire")
              && reads.targets.get(homeNode(client)).isResponsive();
      if (outcome == Op.Type.OK && !keepsHome) {
        homeNodeByClient.put(client, target.node);
      }
    }
  }

  /** The routing state for either reads or writes. */
  private final class RouteTable {
    private final List<Target> targets =
        IntStream.range(0, nodes.size()).mapToObj(Target::new).toList();
    private long startedOps;

    Target begin(int node) {
      Target target = targets.get(node);
      target.lastStartedOp = ++startedOps;
      target.nextProbeOp = startedOps + (long) DEFAULT_PROBE_GAP * nodes.size();
      return target;
    }

    Optional<Target> dueForProbe() {
      return targets.stream()
          .filter(target -> target.pending.isEmpty() && target.nextProbeOp <= startedOps)
          .min(Comparator.comparingLong(target -> target.lastStartedOp));
    }

    /** The responsive node with the latest success; if no node responds, each node in turn. */
    Target bestTarget() {
      return targets.stream()
          .filter(Target::isResponsive)
          .max(Comparator.comparingLong(target -> target.lastSuccessOp))
          .orElseGet(() ->
              Collections.min(
                  targets,
                  Comparator.<Target>comparingInt(target -> target.pending.size())
                      .thenComparingLong(target -> target.lastStartedOp)));
    }
  }

  /**
   * One node's routing state; the fields that end in {@code Op} are values of its table's {@code
   * startedOps}.
   */
  private final class Target {
    private final int node;
    private final SequencedSet<RoutedOperation> pending = new LinkedHashSet<>();
    private long lastStartedOp;
    private long lastSuccessOp;
    private long nextProbeOp;
    private int failuresInARow;

    Target(int node) {
      this.node = node;
    }

    boolean isResponsive() {
      long oldestWaitNanos =
          pending.isEmpty() ? 0 : clock.getAsLong() - pending.getFirst().startNanos;
      return failuresInARow < FAILURES_UNTIL_UNRESPONSIVE
          && oldestWaitNanos <= HANG_THRESHOLD_NANOS
          && !isBacklogged(oldestWaitNanos);
    }

    /**
     * Limits the requests stuck at a partitioned leader, so that clients remain free for the next
     * leader.
     */
    private boolean isBacklogged(long waitedNanos) {
      if (rate.isEmpty() || !rate.get().latency().isOverdue(waitedNanos)) {
        return false;
      }
      boolean isWrite = pending.getFirst().effect.mayWrite();
      int divisor = isWrite ? WRITE_BACKLOG_DIVISOR : READ_BACKLOG_DIVISOR;
      return pending.size() * divisor >= clientCount;
    }

    void recordOutcome(Op.Type outcome, OperationEffect effect) {
      if (outcome == Op.Type.OK) {
        failuresInARow = 0;
        lastSuccessOp = lastStartedOp;
        return;
      }
      boolean isConditionalFailure = outcome == Op.Type.FAIL && effect.reads() && effect.mayWrite();
      // Any other failure marks the node as unresponsive at once.
      failuresInARow = isConditionalFailure ? failuresInARow + 1 : FAILURES_UNTIL_UNRESPONSIVE;
      if (nextProbeOp != PROBE_NOW && failuresInARow >= FAILURES_UNTIL_UNRESPONSIVE) {
        int gap = outcome == Op.Type.INFO ? PROBE_GAP_AFTER_INFO : PROBE_GAP_AFTER_FAIL;
        nextProbeOp = lastStartedOp + (long) nodes.size() * gap;
      }
    }
  }
}
