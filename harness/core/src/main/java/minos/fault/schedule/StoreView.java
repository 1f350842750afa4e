package minos.fault.schedule;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.FaultBounds;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.cluster.SeenErrorPath;
import minos.cluster.StoreEvent;
import minos.fault.FaultRecord;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.fault.Situation;

/**
 * A run's observations of its store, for fault schedules that react to it.
 *
 * @param roles the store's nodes, grouped by the kind of server that they run
 * @param leader the current or last leader; empty if none was ever reported
 * @param events the latest event of each kind
 * @param activeFaults the unhealed faults
 * @param failoverNanos the time that the store may need to replace its leader; see {@link
 *     minos.cluster.capability.LeaderSource#takeover()}
 */
public record StoreView(
    Roles roles,
    Optional<String> leader,
    Map<StoreEvent.Kind, SeenEvent> events,
    List<FaultRecord> activeFaults,
    long failoverNanos,
    TestCoverage coverage,
    FaultBounds bounds) {
  /** From this failover time on, a store is slow: only a few rounds of faults fit in a run. */
  public static final long SLOW_FAILOVER_NANOS = 5_000_000_000L;

  /**
   * The longest expected gap between two failed writes while the store is stuck. It exceeds the
   * usual timeout of a write, since all clients may hang until then.
   */
  private static final long FAILED_WRITE_GAP_MAX_NANOS = 5_000_000_000L;

  static final StoreView EMPTY =
      new StoreView(
          Roles.singleRole(List.of()),
          /* leader= */ Optional.empty(),
          /* events= */ Map.of(),
          /* activeFaults= */ List.of(),
          /* failoverNanos= */ 0,
          TestCoverage.EMPTY,
          FaultBounds.NONE);

  /**
   * What this run and the other runs of its suite have tested so far.
   *
   * @param untestedKinds the names in {@code --faults} without an effective, observed fault yet
   * @param openingCoverage which of the faults at the start of a run (total power loss, leader
   *     outage) were tested already, and need no repeat
   * @param situations how often each rare cluster state was reached, including earlier nightly runs
   * @param typesTestedInSuite the types that finished runs have tested; empty if the user chose the
   *     faults
   * @param errorPaths those of each node
   */
  public record TestCoverage(
      List<NamedFaults> untestedKinds,
      OpeningCoverage openingCoverage,
      Map<Situation, Integer> situations,
      Set<FaultType> typesTestedInSuite,
      Map<String, List<SeenErrorPath>> errorPaths) {

    static final TestCoverage EMPTY =
        new TestCoverage(List.of(), OpeningCoverage.NONE, Map.of(), Set.of(), Map.of());
  }

  /**
   * An event at a node. Times use the schedule's clock.
   *
   * @param nanos when the event was seen
   * @param beganNanos for writes, the latest invocation time among the events of this kind so far;
   *     otherwise equals {@code nanos}
   * @param holders the nodes that had synced an unsynced write
   */
  public record SeenEvent(String node, long nanos, long beganNanos, List<String> holders) {
    public SeenEvent(String node, long nanos, long beganNanos) {
      this(node, nanos, beganNanos, /* holders= */ List.of());
    }
  }

  boolean hasSeen(StoreEvent.Kind event) {
    return events.containsKey(event);
  }

  boolean hasSeen(StoreEvent.Kind event, long sinceNanos) {
    SeenEvent latest = events.get(event);
    return latest != null && latest.nanos() >= sinceNanos;
  }

  /** Whether a write invoked at or after this time has succeeded, so the store is serving again. */
  boolean hasSuccessfulWriteSince(long sinceNanos) {
    SeenEvent latest = events.get(StoreEvent.Kind.WRITE);
    return latest != null && latest.beganNanos() >= sinceNanos;
  }

  /**
   * The deadline for a successful write after all faults were healed at the given time. Each failed
   * write postpones the deadline. Otherwise the next fault could revive a store that is stuck for
   * good, for example by forcing an election, and the run would pass.
   */
  long recoveryDeadline(long healedNanos) {
    boolean hasEverWritten = events.containsKey(StoreEvent.Kind.WRITE);
    if (!hasEverWritten || activeFaults.stream().anyMatch(fault -> !fault.hitNoNode())) {
      return healedNanos; // No write can be expected, so do not wait for one.
    }
    SeenEvent failure = events.get(StoreEvent.Kind.FAILED_WRITE);
    long waitStartNanos = failure == null ? healedNanos : Math.max(healedNanos, failure.nanos());
    return waitStartNanos + 2 * failoverNanos + FAILED_WRITE_GAP_MAX_NANOS;
  }

  /** The node of the latest event of a kind; empty if that is unknown. */
  Optional<String> nodeOf(StoreEvent.Kind event) {
    return Optional.ofNullable(events.get(event))
        .map(SeenEvent::node)
        .filter(node -> !node.isEmpty());
  }

  /** The nodes that active faults isolate. */
  Set<String> isolatedNodes() {
    return activeFaults.stream()
        .flatMap(fault -> fault.unavailableNodes(roles.nodes(NodeRole::isFaultTarget)).stream())
        .collect(Collectors.toSet());
  }

  /** Whether each role has a connected majority. Roles with one or two nodes need just one node. */
  boolean hasMajority() {
    return roles.faultTargets().stream().map(NodeRole::nodes).allMatch(this::hasMajorityOf);
  }

  boolean hasConnectedLeader() {
    return hasMajority() && leader.filter(node -> !isolatedNodes().contains(node)).isPresent();
  }

  private boolean hasMajorityOf(List<String> nodes) {
    long isolatedCount = nodes.stream().filter(isolatedNodes()::contains).count();
    return nodes.size() < 3 ? isolatedCount < nodes.size() : 2 * isolatedCount < nodes.size();
  }

  /** Whether background writes have begun, which make the store take snapshots. */
  boolean hasBallast() {
    return events.containsKey(StoreEvent.Kind.BALLAST);
  }

  boolean hasSlowFailover() {
    return failoverNanos >= SLOW_FAILOVER_NANOS;
  }
}
