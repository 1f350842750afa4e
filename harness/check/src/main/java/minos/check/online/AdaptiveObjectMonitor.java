package minos.check.online;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minos.check.linear.SpecializedAlgorithms;
import minos.history.Op;
import minos.history.Operation;
import minos.model.Elements;
import minos.model.Model;
import minos.model.OneValue;

/**
 * Checks one object while operations arrive, with the best method for it: {@link
 * RecheckingObjectMonitor} if there is a specialized algorithm for its model, otherwise {@link
 * SegmentedObjectMonitor}. Registers are also checked in segments, unless concurrency is so high
 * that some operation is always open.
 *
 * <p>The effects of discarded operations are removed from later results, see {@link
 * DiscardedOperationEffects}. The inherited fields hold what the current monitor does not know: the
 * events that were skipped or that an earlier monitor checked, a read that lacks elements which the
 * object certainly contains, and that the object was evicted.
 */
final class AdaptiveObjectMonitor extends ObjectMonitor {
  private static final int HIGH_CONCURRENCY = 40;

  /** Estimated memory for an object without its elements. */
  private static final long OBJECT_BYTES = 4_000;

  private final Map<Integer, Op> open = new HashMap<>();
  private DiscardedOperationEffects discarded;
  private ObjectMonitor current;
  private boolean maySwitchToRechecking;

  private boolean isEvicted;
  private long lastIndex;

  AdaptiveObjectMonitor(Model<?> model, MonitorLimits limits) {
    super(limits);
    discarded = DiscardedOperationEffects.nothing(model);
    maySwitchToRechecking = model instanceof OneValue;
    current =
        model instanceof Elements || SpecializedAlgorithms.existsFor(model)
            ? new RecheckingObjectMonitor(discarded, limits)
            : new SegmentedObjectMonitor<>(model, limits);
  }

  @Override
  void accept(Op op) {
    Op invocation = trackInvocation(op);
    lastIndex = op.index();
    if (isEvicted && uncheckedReason.isEmpty()) {
      String why = "the object had not been used for long, so its state was removed from memory";
      uncheckedReason = Optional.of(notChecked(op.index(), why));
    }
    if (isFinished()) {
      return;
    }
    if (discarded.isRedundantAdd(invocation)) {
      checkedEvents++;
      return;
    }
    Optional<Op> stripped = discarded.stripKnown(op);
    if (stripped.isEmpty()) {
      reportViolation(new Operation(invocation, Optional.of(op)));
      return;
    }
    current.accept(stripped.get());
    if (maySwitchToRechecking
        && open.size() > HIGH_CONCURRENCY
        && current instanceof SegmentedObjectMonitor<?> segmented) {
      maySwitchToRechecking = false;
      segmented
          .eventsIfUncut()
          .ifPresent(events -> switchTo(new RecheckingObjectMonitor(discarded, limits), events));
    }
    syncWithRechecking();
  }

  private Op trackInvocation(Op op) {
    if (op.type() == Op.Type.INVOKE) {
      open.put(op.process(), op);
      return op;
    }
    return Objects.requireNonNull(
        open.remove(op.process()), () -> "completion without invocation: " + op);
  }

  /** Reports a read, unless there was an earlier contradiction. */
  private void reportViolation(Operation read) {
    close();
    if (violation().isEmpty()) {
      violation = Optional.of(new LinearizabilityViolation(read, List.of(), 0));
    }
  }

  private void switchTo(ObjectMonitor next, List<Op> events) {
    checkedEvents += current.checkedEvents();
    observes |= current.observes();
    current = next;
    events.forEach(current::accept);
  }

  /** Continues in segments if the specialized algorithm does not apply. */
  private void syncWithRechecking() {
    if (current instanceof RecheckingObjectMonitor rechecking) {
      discarded = rechecking.discarded();
      rechecking
          .eventsToHandOver()
          .ifPresent(
              events -> switchTo(new SegmentedObjectMonitor<>(discarded.model(), limits), events));
    }
  }

  @Override
  void checkPending() {
    current.checkPending();
    syncWithRechecking();
  }

  @Override
  void close() {
    current.close();
    if (current instanceof RecheckingObjectMonitor rechecking
        && rechecking.eventsToHandOver().isPresent()) {
      syncWithRechecking();
      current.close();
    }
  }

  @Override
  boolean isIdle() {
    return current.isIdle();
  }

  /** The estimated memory of elements that are stored instead of the operations that added them. */
  long discardedEffectBytes() {
    return discarded.bytes() == 0 ? 0 : OBJECT_BYTES + discarded.bytes();
  }

  /** The estimated memory of a segment that was too hard to check; 0 if there is none. */
  long postponedBytes() {
    return current instanceof SegmentedObjectMonitor<?> segmented ? segmented.postponedBytes() : 0;
  }

  /** Stops checking the object, because its events need too much memory. */
  void giveUp() {
    if (current instanceof SegmentedObjectMonitor<?> segmented && segmented.postponedBytes() > 0) {
      segmented.giveUp();
    }
  }

  /** Whether all events have been checked and no operation is open. */
  boolean isFullyChecked() {
    return open.isEmpty() && isIdle() && violation().isEmpty() && uncheckedReason().isEmpty();
  }

  /** Forgets the elements of a fully checked object; further operations on it cannot be checked. */
  void evict() {
    isEvicted = true;
    discarded = DiscardedOperationEffects.nothing(discarded.model());
    switchTo(new RecheckingObjectMonitor(discarded, limits), List.of());
  }

  /** Index of the last event. */
  long lastIndex() {
    return lastIndex;
  }

  @Override
  Optional<LinearizabilityViolation> violation() {
    return current.violation().map(this::asRecorded).or(() -> violation);
  }

  /**
   * Adds the elements of removed operations back to a violation; leaves out the possible states,
   * which lack these elements.
   */
  private LinearizabilityViolation asRecorded(LinearizabilityViolation found) {
    Operation refused = found.refused();
    return discarded.bytes() == 0
        ? found
        : new LinearizabilityViolation(
            new Operation(refused.invocation(), refused.completion().map(discarded::restoreKnown)),
            List.of(),
            found.detectedNanos());
  }

  @Override
  Optional<String> uncheckedReason() {
    return uncheckedReason.or(current::uncheckedReason);
  }

  @Override
  boolean observes() {
    return observes || current.observes();
  }

  @Override
  long checkedEvents() {
    return checkedEvents + current.checkedEvents();
  }
}
