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
 * Chooses the node of each operation, for all clients that do not find their node themselves.
 *
 * <ul>
 *   <li>Every third client stays at its node as long as that answers. These find a deposed leader
 *       that still serves.
 *   <li>The others follow success: they continue where their last operation succeeded.
 *   <li>Those others also visit each node that has had no read, or no change, for a while, and all
 *       nodes as soon as a fault has begun or ended. So nodes that refused are tried again.
 * </ul>
 *
 * <p>A node gets one visit of each kind at a time, since a node that hangs would otherwise keep all
 * clients waiting. Pauses between visits are counted in operations, so that visits take the same
 * share of any rate.
 */
final class ClientRouter {
  /** A node that takes longer to answer probably hangs. */
  private static final long HANGS_NANOS = 500_000_000;

  private static final int CLIENTS_PER_OPEN_CHANGE = 3;
  private static final int CLIENTS_PER_OPEN_READ = 10;

  /**
   * A compare-and-set or a transaction also fails at a healthy node, but rarely this often in a
   * row.
   */
  private static final int CONDITIONAL_FAILURES_MAX = 5;

  /** Operations between two visits of a node that answers, per node of the cluster. */
  private static final int PAUSE_AFTER_SUCCESS = 2;

  private static final int PAUSE_AFTER_REFUSAL = 6;

  /** Long, since each change of unknown outcome can hide a violation. */
  private static final int PAUSE_AFTER_DOUBT = 20;

  private final List<String> nodes;
  private final LongSupplier clock;
  private final Optional<AdaptiveRate> rate;
  private final int clients;
  private final Traffic reads;
  private final Traffic changes;
  private final Map<Integer, Integer> homes = new HashMap<>();

  /** Clients that hold a lock, which may belong to their connection. */
  private final Set<Integer> holders = new HashSet<>();

  /**
   * @param rate knows the usual latency, if faults come too fast to wait until a node has hung for
   *     long
   * @param clients how many the run has
   */
  ClientRouter(List<String> nodes, LongSupplier clock, Optional<AdaptiveRate> rate, int clients) {
    this.rate = rate;
    this.clients = clients;
    this.nodes = nodes;
    this.clock = clock;
    this.reads = new Traffic();
    this.changes = new Traffic();
  }

  /**
   * Chooses the node of an operation, unless it names one itself.
   *
   * @param client number of the connection, from 0
   */
  Trip begin(int client, Invocation invocation) {
    OperationEffect effect = OperationEffect.of(invocation.f(), invocation.value());
    Traffic traffic = effect.changes() ? changes : reads;
    int named = nodes.indexOf(String.valueOf(invocation.extra().get(Client.CONTINUE_AT)));
    int node = named >= 0 ? named : choose(client, traffic);
    return new Trip(client, invocation.f(), effect, traffic.begin(node));
  }

  /** Makes all nodes due for a visit, because a fault has begun or ended. */
  void visitAll() {
    Stream.of(reads, changes)
        .flatMap(traffic -> traffic.targets.stream())
        .forEach(target -> target.dueAt = 0);
  }

  /** Stops avoiding a node at which requests hang, because it has become the leader. */
  void elected(String node) {
    int index = nodes.indexOf(node);
    if (index >= 0) {
      Stream.of(reads, changes).forEach(traffic -> traffic.targets.get(index).open.clear());
    }
  }

  private int choose(int client, Traffic traffic) {
    Target home = traffic.targets.get(home(client));
    if (holders.contains(client)) {
      return home.node;
    }
    Optional<Target> visited = stays(client) ? Optional.empty() : traffic.due();
    return visited.orElseGet(() -> home.answers() ? home : traffic.mostPromising()).node;
  }

  /** These are the clients that only read, in workloads that have such clients. */
  private boolean stays(int client) {
    return client % 3 == 0 && homes.size() > 1;
  }

  /** The clients that stay begin at different nodes, also if there are three. */
  private int home(int client) {
    return homes.computeIfAbsent(
        client, any -> (client % 3 == 0 ? client / 3 : client) % nodes.size());
  }

  /** An operation on its way to a node. */
  final class Trip {
    private final int client;
    private final String f;
    private final OperationEffect effect;
    private final Target target;
    private final long began = clock.getAsLong();

    private Trip(int client, String f, OperationEffect effect, Target target) {
      this.client = client;
      this.f = f;
      this.effect = effect;
      this.target = target;
      target.open.add(this);
    }

    String node() {
      return nodes.get(target.node);
    }

    void end(Op.Type outcome) {
      if (outcome == Op.Type.OK) {
        // Older requests may still wait for a former leader, but this node answers again.
        while (target.open.contains(this)) {
          target.open.removeFirst();
        }
      }
      target.open.remove(this);
      target.ended(outcome, effect);
      if (f.equals("acquire") && outcome == Op.Type.OK) {
        holders.add(client);
      } else if (f.equals("release") || outcome == Op.Type.INFO) {
        holders.remove(client);
      }
      boolean keepsHome =
          stays(client) && !f.equals("acquire") && reads.targets.get(home(client)).answers();
      if (outcome == Op.Type.OK && !keepsHome) {
        homes.put(client, target.node);
      }
    }
  }

  /** The reads, or the changes, of a run. */
  private final class Traffic {
    private final List<Target> targets =
        IntStream.range(0, nodes.size()).mapToObj(Target::new).toList();
    private long begun;

    Target begin(int node) {
      Target target = targets.get(node);
      target.lastBegun = ++begun;
      target.dueAt = begun + (long) PAUSE_AFTER_SUCCESS * nodes.size();
      return target;
    }

    Optional<Target> due() {
      return targets.stream()
          .filter(target -> target.open.isEmpty() && target.dueAt <= begun)
          .min(Comparator.comparingLong(target -> target.lastBegun));
    }

    /** The node that answered last; while none answers, each in turn. */
    Target mostPromising() {
      return targets.stream()
          .filter(Target::answers)
          .max(Comparator.comparingLong(target -> target.lastSuccess))
          .orElseGet(() ->
              Collections.min(
                  targets,
                  Comparator.<Target>comparingInt(target -> target.open.size())
                      .thenComparingLong(target -> target.lastBegun)));
    }
  }

  /** How one node has answered reads, or changes; points in time are numbers of operations. */
  private final class Target {
    private final int node;
    private final SequencedSet<Trip> open = new LinkedHashSet<>();
    private long lastBegun;
    private long lastSuccess;
    private long dueAt;
    private int failures;

    Target(int node) {
      this.node = node;
    }

    boolean answers() {
      long waited = open.isEmpty() ? 0 : clock.getAsLong() - open.getFirst().began;
      return failures < CONDITIONAL_FAILURES_MAX && waited <= HANGS_NANOS && !isCrowded(waited);
    }

    /**
     * A leader that is cut off gets a backlog of changes, but enough clients remain for the next
     * one.
     */
    private boolean isCrowded(long waitedNanos) {
      return rate.isPresent()
          && rate.get().latency().isOverdue(waitedNanos)
          && open.size()
                  * (open.getFirst().effect.changes()
                      ? CLIENTS_PER_OPEN_CHANGE
                      : CLIENTS_PER_OPEN_READ)
              >= clients;
    }

    void ended(Op.Type outcome, OperationEffect effect) {
      if (outcome == Op.Type.OK) {
        failures = 0;
        lastSuccess = lastBegun;
        return;
      }
      boolean isConditional = outcome == Op.Type.FAIL && effect.reads() && effect.changes();
      failures = isConditional ? failures + 1 : CONDITIONAL_FAILURES_MAX;
      if (dueAt > 0 && failures >= CONDITIONAL_FAILURES_MAX) {
        dueAt =
            lastBegun
                + (long) nodes.size()
                    * (outcome == Op.Type.INFO ? PAUSE_AFTER_DOUBT : PAUSE_AFTER_REFUSAL);
      }
    }
  }
}
