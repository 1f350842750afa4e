package minos.run.loop;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import minos.cluster.StoreEvent;
import minos.fault.schedule.StoreView;

/**
 * Collects the events of a run's store, such as writes, votes and snapshots, and tells listeners of
 * them. Used on the run's event loop.
 */
final class StoreEvents {
  private final Map<StoreEvent.Kind, StoreView.SeenEvent> latestByKind =
      new EnumMap<>(StoreEvent.Kind.class);
  private final List<Consumer<StoreEvent.Kind>> listeners = new ArrayList<>();

  private final Map<StoreEvent.Kind, Long> maintenanceCounts = new EnumMap<>(StoreEvent.Kind.class);

  /** The counts of snapshots, compactions and similar events. */
  Map<StoreEvent.Kind, Long> maintenanceCounts() {
    return new EnumMap<>(maintenanceCounts);
  }

  /** The latest event of this kind, which must have occurred. */
  StoreView.SeenEvent latestOf(StoreEvent.Kind kind) {
    return Objects.requireNonNull(latestByKind.get(kind));
  }

  /** The time of the latest event of any of these kinds; 0 if there was none. */
  long latestNanos(StoreEvent.Kind... kinds) {
    // A loop for speed, since this runs after each task of a simulation.
    long nanos = 0;
    for (StoreEvent.Kind kind : kinds) {
      if (latestByKind.containsKey(kind)) {
        nanos = Math.max(nanos, latestOf(kind).nanos());
      }
    }
    return nanos;
  }

  void listen(Consumer<StoreEvent.Kind> listener) {
    listeners.add(listener);
  }

  void add(StoreEvent event, long nanos) {
    add(event, nanos, /* beganNanos= */ nanos);
  }

  /** Adds an event whose operation began at {@code beganNanos}; see {@link StoreView.SeenEvent}. */
  void add(StoreEvent event, long nanos, long beganNanos) {
    if (StoreEvent.Kind.MAINTENANCE.contains(event.kind())) {
      maintenanceCounts.merge(event.kind(), 1L, Long::sum);
    }
    latestByKind.merge(
        event.kind(),
        new StoreView.SeenEvent(event.node(), nanos, beganNanos),
        (old, next) ->
            new StoreView.SeenEvent(next.node(), nanos, Math.max(old.beganNanos(), beganNanos)));
    listeners.forEach(listener -> listener.accept(event.kind()));
  }

  void add(StoreEvent.Kind kind, StoreView.SeenEvent event) {
    latestByKind.put(kind, event);
    listeners.forEach(listener -> listener.accept(kind));
  }

  /** The latest event of each kind, on the fault schedule's clock, which lags by this much. */
  Map<StoreEvent.Kind, StoreView.SeenEvent> latestShiftedBack(long lagNanos) {
    Map<StoreEvent.Kind, StoreView.SeenEvent> shifted = new EnumMap<>(latestByKind);
    shifted.replaceAll((kind, seen) ->
        new StoreView.SeenEvent(
            seen.node(), seen.nanos() - lagNanos, seen.beganNanos() - lagNanos, seen.holders()));
    return shifted;
  }
}
