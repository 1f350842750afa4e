package minos.check.online;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minos.check.linear.SpecializedAlgorithms;
import minos.check.online.ObjectMonitor.MonitorLimits;
import minos.history.Mismatch;
import minos.history.Op;
import minos.history.Operation;
import minos.model.Elements;
import minos.model.MismatchCalls;
import minos.model.Model;
import minos.model.OneValue;

/**
 * Checks one object while operations arrive. Delegates to {@link RecheckingObjectMonitor} if the
 * model has a specialized algorithm, otherwise to {@link SegmentedObjectMonitor}, which cuts the
 * history into segments. Registers start with segments, and switch if concurrency is so high that
 * some operation is always open.
 *
 * <p>Operations are discarded once they are checked. The elements that they added to a collection
 * are stripped from later reads; see {@link DiscardedOperationEffects}.
 *
 * <p>The inherited fields hold only results that the current delegate lacks, such as a previous
 * delegate's event count. Each getter combines its field with the delegate's result.
 */
final class AdaptiveObjectMonitor extends ObjectMonitor {
  private static final int OPEN_OPERATIONS_MAX_FOR_SEGMENTS = 40;

  /** Estimated memory for an object without its elements. */
  private static final long OBJECT_BYTES = 4_000;

  private final Map<Integer, Op> openInvocations = new HashMap<>();
  private DiscardedOperationEffects discardedEffects;
  private ObjectMonitor delegate;
  private Optional<MismatchMonitor> withMismatches = Optional.empty();
  private boolean maySwitchToRechecking;

  private boolean isEvicted;
  private long lastEventIndex;

  AdaptiveObjectMonitor(Model<?> model, MonitorLimits limits) {
    super(limits);
    discardedEffects = DiscardedOperationEffects.none(model);
    maySwitchToRechecking = model instanceof OneValue; // a register
    boolean isSet = model instanceof Elements;
    delegate =
        isSet || SpecializedAlgorithms.existsFor(model)
            ? new RecheckingObjectMonitor(discardedEffects, limits)
            : new SegmentedObjectMonitor<>(model, limits);
  }

  @Override
  void accept(Op op) {
    Op invocation = trackInvocation(op);
    lastEventIndex = op.index();
    if (isEvicted && uncheckedReason.isEmpty()) {
      String why = "the object had been idle for a long time, so its state was removed from memory";
      uncheckedReason = Optional.of(notCheckedMessage(op.index(), why));
    }
    if (isFinished()) {
      return;
    }
    if (discardedEffects.isRedundantAdd(invocation)) {
      checkedEvents++;
      return;
    }
    Optional<Op> stripped = discardedEffects.stripElements(op);
    if (stripped.isEmpty()) { // The read lacks an element that an earlier read returned.
      reportViolation(new Operation(invocation, Optional.of(op)));
      return;
    }
    if (withMismatches.isEmpty()
        && Mismatch.of(op) != Mismatch.NO
        && MismatchCalls.isKnownTo(discardedEffects.model())
        && !delegate.isFinished()) {
      withMismatches = Optional.of(new MismatchMonitor(delegate, op.index()));
    }
    withMismatches.ifPresent(monitor -> monitor.accept(op));
    delegate.accept(stripped.get());
    if (maySwitchToRechecking
        && openInvocations.size() > OPEN_OPERATIONS_MAX_FOR_SEGMENTS
        && delegate instanceof SegmentedObjectMonitor<?> segmented) {
      maySwitchToRechecking = false;
      segmented
          .eventsIfNoneDiscarded()
          .ifPresent(
              events -> switchTo(new RecheckingObjectMonitor(discardedEffects, limits), events));
    }
    syncWithRechecking();
  }

  /** Updates the open invocations, and returns the invocation that the event belongs to. */
  private Op trackInvocation(Op op) {
    if (op.type() == Op.Type.INVOKE) {
      openInvocations.put(op.process(), op);
      return op;
    }
    return Objects.requireNonNull(
        openInvocations.remove(op.process()), () -> "completion without invocation: " + op);
  }

  /** Reports a read as the violation, unless an earlier violation exists. */
  private void reportViolation(Operation read) {
    close();
    if (violation().isEmpty()) {
      violation = Optional.of(new LinearizabilityViolation(read, /* possibleStates= */ List.of()));
    }
  }

  private void switchTo(ObjectMonitor next, List<Op> events) {
    checkedEvents += delegate.checkedEvents();
    observesState |= delegate.observesState();
    delegate = next;
    events.forEach(delegate::accept);
  }

  /**
   * Copies the delegate's discarded effects, and switches to segments if its algorithm does not
   * apply.
   */
  private void syncWithRechecking() {
    if (delegate instanceof RecheckingObjectMonitor rechecking) {
      discardedEffects = rechecking.discardedEffects();
      rechecking
          .eventsToHandOver()
          .ifPresent(events ->
              switchTo(new SegmentedObjectMonitor<>(discardedEffects.model(), limits), events));
    }
  }

  @Override
  void checkPending() {
    withMismatches.ifPresent(ObjectMonitor::checkPending);
    delegate.checkPending();
    syncWithRechecking();
  }

  @Override
  void close() {
    withMismatches.ifPresent(ObjectMonitor::close);
    delegate.close();
    if (delegate instanceof RecheckingObjectMonitor rechecking
        && rechecking.eventsToHandOver().isPresent()) {
      syncWithRechecking();
      delegate.close(); // the new delegate
    }
  }

  @Override
  boolean isCaughtUp() {
    return delegate.isCaughtUp() && withMismatches.map(ObjectMonitor::isCaughtUp).orElse(true);
  }

  /** The estimated memory of the elements kept from discarded operations. */
  long keptElementBytes() {
    return discardedEffects.estimatedBytes() == 0
        ? 0
        : OBJECT_BYTES + discardedEffects.estimatedBytes();
  }

  /** The estimated memory of a segment postponed as too hard to check; 0 if there is none. */
  long postponedBytes() {
    return delegate instanceof SegmentedObjectMonitor<?> segmented ? segmented.postponedBytes() : 0;
  }

  /** Stops checking the object if it holds a postponed segment, to free that memory. */
  void giveUpIfPostponed() {
    if (delegate instanceof SegmentedObjectMonitor<?> segmented && segmented.postponedBytes() > 0) {
      segmented.giveUp();
    }
  }

  /** Whether all events have been checked and no operation is open. */
  boolean isFullyChecked() {
    return openInvocations.isEmpty()
        && isCaughtUp()
        && violation().isEmpty()
        && uncheckedReason().isEmpty();
  }

  /** Evicts the elements of a fully checked object; its later operations cannot be checked. */
  void evict() {
    isEvicted = true;
    discardedEffects = DiscardedOperationEffects.none(discardedEffects.model());
    switchTo(new RecheckingObjectMonitor(discardedEffects, limits), /* events= */ List.of());
  }

  long lastEventIndex() {
    return lastEventIndex;
  }

  @Override
  Optional<LinearizabilityViolation> violation() {
    return delegate
        .violation()
        .map(this::restoreElements)
        .or(() -> violation)
        .or(() -> withMismatches.flatMap(ObjectMonitor::violation));
  }

  /**
   * Adds the stripped elements back to a violation. Drops the possible states, since they would be
   * incomplete.
   */
  private LinearizabilityViolation restoreElements(LinearizabilityViolation stripped) {
    Operation refused = stripped.refused();
    boolean isNothingStripped = discardedEffects.estimatedBytes() == 0;
    return isNothingStripped
        ? stripped
        : new LinearizabilityViolation(
            new Operation(
                refused.invocation(), refused.completion().map(discardedEffects::restoreElements)),
            /* possibleStates= */ List.of());
  }

  @Override
  Optional<String> uncheckedReason() {
    return uncheckedReason
        .or(delegate::uncheckedReason)
        .or(() -> withMismatches.flatMap(ObjectMonitor::uncheckedReason));
  }

  @Override
  boolean observesState() {
    return observesState || delegate.observesState();
  }

  @Override
  long checkedEvents() {
    return checkedEvents + delegate.checkedEvents();
  }
}
