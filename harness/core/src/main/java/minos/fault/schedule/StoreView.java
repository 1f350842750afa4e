package minos.fault.schedule;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.StoreEvent;
import minos.fault.FaultRecord;
import minos.fault.NamedFaults;

/**
 * What a run has seen of its store, for schedules that react to it.
 *
 * @param leader the node that leads, or that led last; empty if the store has never named one
 * @param events the latest of each kind
 * @param active the faults that are not healed yet
 * @param untested the selected kinds of faults of which none has been effective and observed yet
 * @param takeoverNanos see {@link minos.cluster.capability.LeaderSource#takeover()}
 * @param hasTestedDurability whether all nodes have lost power at once, right after an acknowledged
 *     change
 */
public record StoreView(
    Optional<String> leader,
    Map<StoreEvent.Kind, Seen> events,
    List<FaultRecord> active,
    List<NamedFaults> untested,
    long takeoverNanos,
    boolean hasTestedDurability) {
  static final StoreView NOTHING =
      new StoreView(Optional.empty(), Map.of(), List.of(), List.of(), 0, false);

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
}
