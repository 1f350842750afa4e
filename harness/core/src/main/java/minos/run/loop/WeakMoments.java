package minos.run.loop;

import java.util.List;
import minos.cluster.StoreEvent;
import minos.fault.schedule.StoreView;
import minos.history.Op;
import minos.run.OperationEffect;
import minos.sighting.LiveCopies;
import minos.sighting.Marks;

/**
 * Reports the answers that a fault could turn into a contradiction: writes that no majority has
 * synced, and reads that no peer has confirmed. They only aim faults, and never make a verdict.
 * Used on the run's event loop.
 */
final class WeakMoments {
  private final LiveCopies copies;
  private final List<String> nodes;
  private final StoreEvents events;
  private int previousMark;

  WeakMoments(LiveCopies copies, List<String> nodes, StoreEvents events) {
    this.copies = copies;
    this.nodes = nodes;
    this.events = events;
  }

  void onSuccess(Op invocation, String node, long nanos) {
    if (OperationEffect.of(invocation.f(), invocation.value()).mayWrite()) {
      Object value =
          invocation.f().equals("cas") && invocation.value() instanceof List<?> pair
              ? pair.getLast()
              : invocation.value();
      Marks.numberOf(value).ifPresent(mark -> onWrite(mark, nanos));
    } else if (nodes.contains(node) && copies.hasHeardNothingSince(node, invocation.time())) {
      events.add(new StoreEvent(StoreEvent.Kind.LOCAL_READ, node), nanos);
    }
  }

  private void onWrite(int mark, long nanos) {
    List<String> holders = nodes.stream().filter(node -> copies.hasSynced(node, mark)).toList();
    // Not seen is not absent: Minos must have seen a sync of the write before this one.
    if (2 * holders.size() <= nodes.size()
        && nodes.stream().anyMatch(node -> copies.hasSynced(node, previousMark))) {
      String late =
          nodes.stream()
              .filter(node -> !holders.contains(node) && copies.hasWritten(node, mark))
              .findFirst()
              .orElse("");
      copies.noteUnsyncedWrite();
      events.add(
          StoreEvent.Kind.UNSYNCED_WRITE, new StoreView.SeenEvent(late, nanos, nanos, holders));
    }
    previousMark = mark;
  }
}
