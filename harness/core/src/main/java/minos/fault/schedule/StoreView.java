package minos.fault.schedule;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.Roles;
import minos.cluster.StoreEvent;
import minos.fault.FaultRecord;
import minos.fault.NamedFaults;
import minos.fault.Situation;

/**
 * What a run has seen of its store, for schedules that react to it.
 *
 * @param leader the node that leads, or that led last; empty if the store has never named one
 * @param events the latest of each kind
 * @param active the faults that are not healed yet
 * @param takeoverNanos see {@link minos.cluster.capability.LeaderSource#takeover()}
 */
public record StoreView(
    Roles roles,
    Optional<String> leader,
    Map<StoreEvent.Kind, Seen> events,
    List<FaultRecord> active,
    long takeoverNanos,
    Tested tested) {
  /** A store that may need this long for a takeover gets only a few rounds in each run. */
  public static final long SLOW_TAKEOVER_NANOS = 5_000_000_000L;

  static final StoreView NOTHING =
      new StoreView(
          Roles.singleRole(List.of()), Optional.empty(), Map.of(), List.of(), 0, Tested.NOTHING);

  /**
   * What this run and the other runs of its suite have tested so far.
   *
   * @param missingKinds the selected kinds of faults of which none has been effective and observed
   * @param durability whether all nodes of this run have lost power at once, right after an
   *     acknowledged change
   * @param longOutage whether a node has been away for longer than a takeover
   * @param situations how often each was reached, also in earlier nights
   */
  public record Tested(
      List<NamedFaults> missingKinds,
      boolean durability,
      boolean longOutage,
      Map<Situation, Integer> situations) {
    static final Tested NOTHING = new Tested(List.of(), false, false, Map.of());
  }

  /**
   * Times are by the clock of the schedule.
   *
   * @param beganNanos for writes, the latest time at which a client began one; otherwise the same
   */
  public record Seen(String node, long nanos, long beganNanos) {}

  boolean hasSeen(StoreEvent.Kind event, long sinceNanos) {
    Seen latest = events.get(event);
    return latest != null && latest.nanos() >= sinceNanos;
  }

  /**
   * Whether a write has succeeded that began at this time or later, so that the store serves again.
   */
  boolean hasServed(long sinceNanos) {
    Seen latest = events.get(StoreEvent.Kind.WRITE);
    return latest != null && latest.beganNanos() >= sinceNanos;
  }

  /** The node of the latest event of a kind; empty if that is unknown. */
  Optional<String> nodeOf(StoreEvent.Kind event) {
    return Optional.ofNullable(events.get(event)).map(Seen::node).filter(node -> !node.isEmpty());
  }

  /** The nodes that active faults keep away from the others. */
  Set<String> away() {
    return active.stream()
        .flatMap(fault -> fault.nodesTakenAway(roles.main().nodes()).stream())
        .collect(Collectors.toSet());
  }

  /**
   * Whether most nodes of the main role are not away. With fewer than three, a store may need no
   * majority.
   */
  boolean hasMajority() {
    List<String> nodes = roles.main().nodes();
    long awayCount = nodes.stream().filter(away()::contains).count();
    return nodes.size() < 3 ? awayCount < nodes.size() : 2 * awayCount < nodes.size();
  }

  boolean hasBallast() {
    return events.containsKey(StoreEvent.Kind.BALLAST);
  }
}
